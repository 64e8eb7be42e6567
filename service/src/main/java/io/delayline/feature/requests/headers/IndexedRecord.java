package io.delayline.feature.requests.headers;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import java.util.Optional;

/**
 * A record that must update the id index first.
 *
 * @param next what the record is after that; empty for a cancel by id, unless it has a {@link
 *     QuotedId}
 */
public record IndexedRecord(IndexEntry entry, Optional<DecodedRecord> next)
    implements DecodedRecord.NeedsStep {
  @Override
  public IndexedRecord withSource(SourceRecord record) {
    return new IndexedRecord(entry, next.map(decoded -> decoded.withSource(record)));
  }

  @Override
  public Optional<String> delayId() {
    return Optional.of(entry.key().delayId());
  }

  @Override
  public Optional<DelayedMessage> messageToDeliver() {
    return entry.isDefinition() && !entry.isSeries()
        ? Optional.empty()
        : next.flatMap(DecodedRecord::messageToDeliver);
  }
}
