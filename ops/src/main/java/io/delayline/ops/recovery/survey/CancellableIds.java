package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.recovery.context.SourceReader;
import java.time.Instant;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The ids that have a waiting message without a cancel marker, or a running series. Only a request
 * for such an id can have lost its effect, which saves repeating nearly all requests on an intact
 * table. The set may also contain other ids. Thread-safe.
 */
final class CancellableIds {
  private static final int BITS = 1 << 27;

  private final BitSet hashes = new BitSet();

  /** For the messages that had no marker yet: the bit in the page, and the hash of the id. */
  private final Map<PositionSet.Page, LongStream.Builder> unmarked = new HashMap<>();

  private final TableInventory inventory;
  private final Instant waitingFrom;

  /**
   * @param waitingFrom settled messages that were due earlier are no longer waiting
   */
  CancellableIds(TableInventory inventory, Instant waitingFrom) {
    this.inventory = inventory;
    this.waitingFrom = waitingFrom;
  }

  /** A scan can reach a message's marker after its entry, so call {@link #endScan} afterwards. */
  synchronized void onItem(ScannedItem item) {
    if (item instanceof ScannedItem.Entry(IndexEntry entry, var series)) {
      if (series.filter(state -> !state.endsAt().isBefore(waitingFrom)).isPresent()) {
        hashes.set(hash(entry.key()));
      } else if (series.isEmpty() && isWaiting(entry) && entry.movedFrom().isPresent()) {
        // The marker at this entry's position belongs to the message that the entry replaced.
        hashes.set(hash(entry.key()));
      } else if (series.isEmpty() && isWaiting(entry) && !isMarked(entry)) {
        unmarked
            .computeIfAbsent(PositionSet.page(entry.position()), _ -> LongStream.builder())
            .add((long) PositionSet.bit(entry.position()) * BITS + hash(entry.key()));
      }
    }
  }

  synchronized void endScan() {
    unmarked.forEach((page, entries) ->
        entries
            .build()
            .filter(entry -> !inventory.markers.contains(page, (int) (entry / BITS)))
            .forEach(entry -> hashes.set((int) (entry % BITS))));
    unmarked.clear();
  }

  /**
   * A replacement by due time has a marker at its own position, for the message that it replaces.
   */
  synchronized void onRecord(SourceReader.TopicRecord record) {
    if (record.decoded() instanceof IndexedRecord(IndexEntry entry, var next)
        && entry.scheduled().isPresent()
        && (isWaiting(entry) || entry.isSeries() || !record.settled())
        && (!isMarked(entry) || entry.isSeries() || next.orElse(null) instanceof CancelRecord)) {
      hashes.set(hash(entry.key()));
    }
  }

  private boolean isWaiting(IndexEntry entry) {
    return entry.scheduled().filter(id -> !id.due().isBefore(waitingFrom)).isPresent();
  }

  private boolean isMarked(IndexEntry entry) {
    return inventory.markers.contains(entry.position());
  }

  private static int hash(IndexKey key) {
    return Math.floorMod(key.hashCode(), BITS);
  }

  synchronized boolean mayContain(IndexKey key) {
    return hashes.get(hash(key));
  }
}
