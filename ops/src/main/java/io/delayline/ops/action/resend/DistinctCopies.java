package io.delayline.ops.action.resend;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.DelayedMessage;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Gives the copies of one resend different due times if they have the same id. Otherwise they would
 * share a {@code delayed-id}, and a consumer that drops duplicates would handle only one.
 */
final class DistinctCopies {
  private record Copy(RecordOrigin letter, int index) {}

  private final RecordDecoder decoder;
  private final Set<IndexKey> repeatedIds;
  private final boolean setsId;
  private final boolean setsTime;

  /** Maps each due time that a copy has got to a later one, below which none is free. */
  private final Map<CancelKey, Instant> taken = new HashMap<>();

  /** A copy keeps its time if its transaction is repeated. */
  private final Map<Copy, Instant> given = new HashMap<>();

  DistinctCopies(List<PlannedResend> letters, ResendRecordBuilder builder) {
    this.decoder = builder.decoder();
    this.setsId = builder.overrides().set().containsKey(HeaderNames.ID);
    this.setsTime = builder.overrides().setsTime();
    Map<IndexKey, Long> counts =
        letters.stream()
            .flatMap(each -> each.letter().record().key().stream())
            .collect(Collectors.groupingBy(key -> key, Collectors.counting()));
    counts.values().removeIf(count -> count == 1);
    this.repeatedIds = counts.keySet();
  }

  /** Returns the copies of a dead letter, each with a fixed due time if it needs one. */
  List<SourceRecord> of(DeadLetterMetadata letter, List<SourceRecord> copies) {
    boolean keepsOwnTime =
        letter.due().isPresent() && !setsTime; // Then equal copies are duplicates.
    boolean isRepeated =
        copies.size() > 1 || letter.record().key().filter(repeatedIds::contains).isPresent();
    if (!setsId && (keepsOwnTime || !isRepeated)) {
      return copies;
    }
    List<SourceRecord> distinct = new ArrayList<>();
    for (SourceRecord copy : copies) {
      var key = new Copy(letter.position(), distinct.size());
      distinct.add(
          messageOf(copy)
              .map(message -> given.computeIfAbsent(key, _ -> take(CancelKey.of(message))))
              .map(due -> withDue(copy, due))
              .orElse(copy));
    }
    return distinct;
  }

  /** A fixed time would change what a series or a retry means. */
  private Optional<DelayedMessage> messageOf(SourceRecord copy) {
    return decoder
        .decode(copy, copy.timestamp())
        .messageToDeliver()
        .filter(DelayedMessage::hasProducerId)
        .filter(_ ->
            !SeriesHeaderParser.isSeries(copy.headers())
                && !HeaderNormalizer.contains(copy.headers(), HeaderNames.RETRY));
  }

  private Instant take(CancelKey wanted) {
    List<CancelKey> passed = new ArrayList<>(List.of(wanted));
    for (Instant next = taken.get(wanted); next != null; next = taken.get(passed.getLast())) {
      passed.add(new CancelKey(wanted.topic(), new MessageId(wanted.id().delayId(), next)));
    }
    Instant free = passed.getLast().due();
    passed.forEach(each -> taken.put(each, free.plusMillis(1)));
    return free;
  }

  private static SourceRecord withDue(SourceRecord copy, Instant due) {
    return new SourceRecord(
        copy.origin(),
        copy.timestamp(),
        copy.key(),
        copy.value(),
        new HeaderOverrides(Map.of(), Set.of()).withDue(due).applyTo(copy.headers()));
  }
}
