package io.delayline.ops.action.change;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.CallRefusedException;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.source.Scan;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.util.Optional;

/**
 * What the delay topics hold for an id after one of its messages. The table shows such a record
 * only once a replica has processed it. A record that is written between this search and the copy
 * of a reschedule is not found.
 */
final class LaterRecords {
  private static final int RECENT_OFFSETS = 10_000;
  private static final Duration RECENT_SCAN_TIME = Duration.ofSeconds(3);
  private static final Duration LAG_SCAN_TIME = Duration.ofSeconds(30);

  private final IdRecords records;
  private final IndexKey key;
  private final IndexedMessage latest;
  private final IndexedMessage moved;
  private final WriteOrder order;
  private boolean mayExist;
  private boolean isLagTooLong;
  private Optional<RecordOrigin> unprocessedRequest = Optional.empty();

  private LaterRecords(
      IdStateReader ids, IndexKey key, IndexedMessage latest, IndexedMessage moved) {
    this.records = ids.records();
    this.key = key;
    this.latest = latest;
    this.moved = moved;
    this.order = ids.withdrawals().writeOrder();
  }

  /**
   * Searches the recent records, and then all that the replicas have not committed.
   *
   * @param latest the id's latest message
   * @param moved the message that is copied
   */
  static LaterRecords after(
      IndexedMessage latest, IndexedMessage moved, IndexKey key, IdStateReader ids) {
    var later = new LaterRecords(ids, key, latest, moved);
    later.search();
    return later;
  }

  /** Returns false if the search was complete and found no record after the latest message. */
  boolean mayExist() {
    return mayExist;
  }

  /**
   * Returns a request that will cancel the moved message when a replica reads it. A committed one
   * shows in the markers that are read after this search.
   */
  Optional<RecordOrigin> unprocessedRequest() {
    return unprocessedRequest;
  }

  /** Whether the search has ended before it could rule out an unprocessed request. */
  boolean isLagTooLong() {
    return isLagTooLong;
  }

  private void search() {
    Scan recent =
        records
            .all()
            .since(latest.position().timestamp())
            .newest(RECENT_OFFSETS)
            .within(RECENT_SCAN_TIME);
    try {
      mayExist = !records.scan(key::equals, recent, record -> !follows(record, latest));
    } catch (CallRefusedException _) {
      mayExist = true;
      return;
    }
    boolean isComplete = records.scanUnread(key::equals, LAG_SCAN_TIME, this::noteUnread);
    isLagTooLong = !isComplete && unprocessedRequest.isEmpty();
  }

  private boolean noteUnread(SourceRecord record) {
    mayExist |= follows(record, latest);
    if (follows(record, moved) && cancels(records.decode(record), moved, key)) {
      unprocessedRequest = Optional.of(record.origin());
    }
    return unprocessedRequest.isEmpty();
  }

  private boolean follows(SourceRecord record, IndexedMessage message) {
    return order.isAfter(RecordPosition.of(record), message.position());
  }

  private static boolean cancels(DecodedRecord record, IndexedMessage message, IndexKey key) {
    return switch (record) {
      case IndexedRecord(var entry, var next) ->
          (entry.kind() == IndexEntry.EntryKind.REQUEST && entry.key().equals(key))
              || next.filter(rest -> cancels(rest, message, key)).isPresent();
      case CancelRecord(var cancel, _) -> cancel.subject().equals(message.subject());
      default -> false;
    };
  }
}
