package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.headers.DecodedRecord;
import io.delayline.index.IndexEntry;
import io.delayline.index.IndexKey;
import java.time.Instant;
import java.util.BitSet;

/**
 * The ids that have a waiting message without a cancel marker, or a running series. Only a request
 * for such an id can have lost its effect, which saves repeating nearly all requests on an intact
 * table. The set has a fixed size, and may also contain other ids. Thread-safe.
 */
final class CancellableIds {

  private static final int BITS = 1 << 27;

  private final BitSet hashes = new BitSet();
  private final TableInventory inventory;
  private final Instant waitingFrom;

  /**
   * @param waitingFrom settled messages that were due earlier are no longer waiting
   */
  CancellableIds(TableInventory inventory, Instant waitingFrom) {
    this.inventory = inventory;
    this.waitingFrom = waitingFrom;
  }

  void onItem(ScannedItem item) {
    if (item instanceof ScannedItem.Entry(IndexEntry entry, var series)
        && series
            .map(state -> !state.endsAt().isBefore(waitingFrom))
            .orElseGet(() -> isWaiting(entry) && !isMarked(entry))) {
      add(entry.key());
    }
  }

  /**
   * A replacement by due time has a marker at its own position, for the message that it replaces.
   */
  void onRecord(SourceReader.TopicRecord record) {
    if (record.decoded() instanceof DecodedRecord.Indexed(IndexEntry entry, var next)
        && entry.scheduled().isPresent()
        && (isWaiting(entry) || entry.isSeries() || !record.settled())
        && (!isMarked(entry)
            || entry.isSeries()
            || next.orElse(null) instanceof DecodedRecord.Cancellation)) {
      add(entry.key());
    }
  }

  private boolean isWaiting(IndexEntry entry) {
    return entry.scheduled().filter(id -> !id.due().isBefore(waitingFrom)).isPresent();
  }

  private boolean isMarked(IndexEntry entry) {
    return inventory.markers.contains(entry.position());
  }

  private synchronized void add(IndexKey key) {
    hashes.set(Math.floorMod(key.hashCode(), BITS));
  }

  synchronized boolean mayContain(IndexKey key) {
    return hashes.get(Math.floorMod(key.hashCode(), BITS));
  }
}
