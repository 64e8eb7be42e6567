package io.delayline.ops.action.resend;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.RecordDecoder;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A message in a dead letter, with the names by which a request or a purge can mean it. Those are
 * the names of the original and of the copy, because a resend can correct a target or an id.
 *
 * @param ids empty if the copy has no {@code delay-id}, which makes it a new message
 * @param dueTimes the names for a request by due time
 * @param written the position of the record, with the time of the rejection if that is unknown
 */
record RejectedMessage(
    DeadLetterMetadata letter,
    Set<String> targets,
    Set<IndexKey> ids,
    Set<CancelKey> dueTimes,
    RecordPosition written,
    boolean hasTimestamp) {

  /** Describes the record of a dead letter, which can have invalid headers. */
  static RejectedMessage ofRecord(
      DeadLetterMetadata letter,
      List<Header> own,
      Optional<RecordPosition> position,
      HeaderOverrides overrides,
      RecordDecoder decoder) {
    RecordPosition written =
        position.orElseGet(() ->
            new RecordPosition(letter.time(), RecordOrigin.parse(letter.origin()).orElseThrow()));
    List<Header> copy = overrides.applyTo(own);
    List<List<Header>> forms = List.of(HeaderNormalizer.effective(own), copy);
    Set<String> targets = valuesOf(HeaderNames.TOPIC, forms);
    Set<IndexKey> ids = new LinkedHashSet<>();
    Set<CancelKey> dueTimes = new LinkedHashSet<>();
    for (String target :
        HeaderNormalizer.contains(copy, HeaderNames.ID) ? targets : Set.<String>of()) {
      for (List<Header> form : forms) {
        List<Header> headers = new ArrayList<>(form);
        headers.removeIf(header -> !decidesDueTime(header.name(), form));
        headers.add(Header.of(HeaderNames.TOPIC, target));
        IdRecords.keyOf(headers).ifPresent(ids::add);
        var record = new SourceRecord(written.origin(), written.timestamp(), null, null, headers);
        decoder
            .decode(record, written.timestamp())
            .messageToDeliver()
            .ifPresent(message -> dueTimes.add(CancelKey.of(message)));
      }
    }
    return new RejectedMessage(letter, targets, ids, dueTimes, written, position.isPresent());
  }

  /** Describes a message of a bundle. */
  static RejectedMessage ofStored(
      DeadLetterMetadata letter, DelayedMessage message, HeaderOverrides overrides) {
    String target = message.target().topic();
    Optional<ApplicationId> id =
        ApplicationId.of(message.source()).filter(_ -> !overrides.unset().contains(HeaderNames.ID));
    return new RejectedMessage(
        letter,
        Set.of(target),
        id.map(each -> Set.of(new IndexKey(target, each))).orElse(Set.of()),
        id.isPresent() ? Set.of(CancelKey.of(message)) : Set.of(),
        RecordPosition.of(message.source()),
        true);
  }

  private static Set<String> valuesOf(String name, List<List<Header>> forms) {
    return forms.stream()
        .flatMap(headers -> Header.lastText(headers, name).stream())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  /** A retry needs the headers of its last delivery, and a moved one {@code delay-replaces}. */
  private static boolean decidesDueTime(String name, List<Header> all) {
    return !name.startsWith(HeaderNames.CONTROL_PREFIX)
        || HeaderNames.TIMES.contains(name)
        || name.equals(HeaderNames.SPREAD)
        || name.equals(HeaderNames.ID)
        || (name.equals(HeaderNames.REPLACES) && HeaderNormalizer.contains(all, HeaderNames.RETRY));
  }

  /** Returns the ids and the due times, as {@link WrittenRequest#name} has them. */
  Stream<Object> names() {
    return Stream.concat(ids.stream(), dueTimes.stream());
  }
}
