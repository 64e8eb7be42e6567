package io.delayline.ops.action.resend;

import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.text.QuotedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cancel, a replacement or a definition, whatever result the relay has reported for it.
 *
 * @param name the {@link IndexKey} of a request by id, or the {@link CancelKey} of one by due time
 * @param origin the record
 * @param position the record's position, or that of its original if it is a copy
 * @param hasMessage whether the request is more than a cancel
 * @param definition its entry, if it defines a series
 */
record WrittenRequest(
    Object name,
    RecordOrigin origin,
    RecordPosition position,
    boolean hasMessage,
    Optional<IndexEntry> definition) {

  static WrittenRequest of(IndexEntry entry) {
    return new WrittenRequest(
        entry.key(),
        entry.position().origin(),
        entry.tombstone().position(),
        entry.scheduled().isPresent(),
        Optional.of(entry).filter(IndexEntry::isDefinition));
  }

  /** Returns the requests of a record: none for a message, and two for an id in JSON quotes. */
  static List<WrittenRequest> in(SourceRecord record, RecordDecoder decoder) {
    if (HeaderNormalizer.effective(record.headers()).stream()
        .map(Header::name)
        .noneMatch(
            name -> HeaderNames.CANCELLING.contains(name) || HeaderNames.SERIES.contains(name))) {
      return List.of();
    }
    List<WrittenRequest> found = new ArrayList<>();
    DecodedRecord rest = decoder.decode(record, record.timestamp());
    while (rest instanceof IndexedRecord(IndexEntry entry, var next)) {
      if (entry.kind() == IndexEntry.EntryKind.REQUEST) {
        found.add(of(entry));
      }
      rest = next.orElse(null);
    }
    if (rest instanceof CancelRecord(CancelRequest cancel, var replacement)) {
      CancelKey named = cancel.subject();
      Stream.concat(
              Stream.of(named.id().delayId()), QuotedText.parseJson(named.id().delayId()).stream())
          .map(id -> new CancelKey(named.topic(), new MessageId(id, named.due())))
          .map(key ->
              new WrittenRequest(
                  key,
                  record.origin(),
                  cancel.position(),
                  replacement.isPresent(),
                  Optional.empty()))
          .forEach(found::add);
    }
    return found;
  }

  String target() {
    return name instanceof IndexKey id ? id.topic() : ((CancelKey) name).topic();
  }

  String describe() {
    String kind = definition.isPresent() ? "definition" : hasMessage ? "replacement" : "cancel";
    return "the %s %s of %s".formatted(kind, origin, position.timestamp());
  }
}
