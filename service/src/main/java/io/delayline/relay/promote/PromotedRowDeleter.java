package io.delayline.relay.promote;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.runtime.LoopStep;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Deletes promoted rows after their retention, best effort and rate-limited. Until then, a recovery
 * finds in them what a lost queue held. A row that is not deleted is never promoted again, because
 * the cursor has passed it, and expires by TTL.
 *
 * <p>The keys of several hours would not fit into memory, so the deleter remembers ranges of rows
 * and queries them again. Thread-safe.
 */
public final class PromotedRowDeleter implements LoopStep {
  /** About 20 MB, or 4 hours of 7 shards with a row in every second. Further rows expire. */
  static final int MAX_RANGES = 100_000;

  /**
   * The rows of one partition that one page has promoted.
   *
   * @param after the exclusive start sort key; empty at the start of the partition
   * @param deleteAt on the monotonic clock, so that a step of the wall clock deletes nothing early
   */
  private record PromotedRange(Optional<String> after, RowKey last, int rows, long deleteAt) {
    boolean endsAfter(String sortKey) {
      return last.sortKey().compareTo(sortKey) > 0;
    }

    boolean endsBefore(String sortKey) {
      return last.sortKey().compareTo(sortKey) < 0;
    }
  }

  private record PendingRowDelete(RowKey key, int units) {}

  private final ParkedStore store;
  private final AdaptiveRateLimiter rateLimiter;
  private final PromoteMetrics metrics;
  private final LongSupplier nanos;
  private final Duration retention;
  private final boolean enabled;
  private final Queue<PromotedRange> retained = new ArrayDeque<>();
  private final SequencedSet<PendingRowDelete> pending =
      new LinkedHashSet<>(); // a batch must not repeat a key

  /**
   * @param enabled false to leave all rows to the table's TTL
   */
  public PromotedRowDeleter(
      ParkedStore store,
      AdaptiveRateLimiter rateLimiter,
      PromoteMetrics metrics,
      LongSupplier nanos,
      Duration retention,
      boolean enabled) {
    this.store = store;
    this.rateLimiter = rateLimiter;
    this.metrics = metrics;
    this.nanos = nanos;
    this.retention = retention;
    this.enabled = enabled;
  }

  /**
   * Schedules rows that the cursor has just passed for deletion. Rows of a newer bundle version are
   * kept for newer replicas. References are left to TTL, because storing them costs less than
   * deleting them.
   *
   * @param from where the cursor was before
   * @param promoted in the order of their keys
   * @param deadLettered rows after those, which were moved to the dead-letter topic
   */
  synchronized void schedule(Cursor from, List<DecodedRow> promoted, List<RowKey> deadLettered) {
    if (!enabled) {
      return;
    }
    Stream<RowKey> keys =
        promoted.stream().filter(row -> !row.bundle().isNewer()).map(DecodedRow::key);
    Stream.concat(keys, deadLettered.stream())
        .collect(groupingBy(RowKey::key, LinkedHashMap::new, toList()))
        .forEach((partition, rows) -> retain(from, partition, rows));
  }

  private void retain(Cursor from, RowPartitionKey partition, List<RowKey> rows) {
    if (retained.size() >= MAX_RANGES) {
      metrics.deleted(0, rows.size());
      return;
    }
    Optional<String> after =
        Optional.of(from.after())
            .filter(sortKey -> from.second() == partition.second() && !sortKey.isEmpty());
    long deleteAt = nanos.getAsLong() + retention.toNanos();
    retained.add(new PromotedRange(after, rows.getLast(), rows.size(), deleteAt));
  }

  @Override
  public boolean runOnce() {
    Optional<PromotedRange> range = nextRange();
    range.ifPresent(this::findRows);
    return range.isPresent() || deleteBatch();
  }

  /**
   * Returns the oldest range if its retention has ended and less than one batch of deletes is
   * pending. Queries thus stay one batch ahead of the deletes, and the rate limit paces both.
   */
  private synchronized Optional<PromotedRange> nextRange() {
    PromotedRange oldest = retained.peek();
    boolean ready = oldest != null && nanos.getAsLong() - oldest.deleteAt() >= 0;
    return ready && pending.size() < ParkedStore.MAX_BATCH
        ? Optional.of(retained.remove())
        : Optional.empty();
  }

  /** The rows of a range that cannot be read are left to expire. */
  private void findRows(PromotedRange range) {
    List<ParkedStore.StoredItem> items = new ArrayList<>();
    Optional<String> after = range.after();
    try {
      do {
        ParkedStore.RowPage page = store.read(range.last().key(), after);
        items.addAll(page.rows());
        after = page.next().filter(range::endsAfter);
      } while (after.isPresent());
    } catch (ServiceUnavailableException e) {
      metrics.deleted(0, range.rows());
      return;
    }
    items.stream()
        .filter(item -> !range.endsBefore(item.sortKey()))
        .forEach(item -> add(new RowKey(range.last().key(), item.sortKey()), item));
  }

  private synchronized void add(RowKey key, ParkedStore.StoredItem item) {
    if (!(item instanceof ParkedStore.StoredRow row)) {
      pending.add(new PendingRowDelete(key, 1));
    } else if (!row.bundle().isNewer()) {
      pending.add(new PendingRowDelete(key, AdaptiveRateLimiter.writeUnits(row.bundle())));
    }
  }

  private boolean deleteBatch() {
    List<PendingRowDelete> batch = nextBatch();
    if (batch.isEmpty()) {
      return false;
    }
    List<SendOutcome> outcomes = store.delete(batch.stream().map(PendingRowDelete::key).toList());
    int deleted =
        (int) outcomes.stream().filter(SendOutcome.Acknowledged.class::isInstance).count();
    metrics.deleted(deleted, batch.size() - deleted);
    if (deleted < batch.size()) {
      rateLimiter.recordFailure();
    } else {
      rateLimiter.recordSuccess();
    }
    return true;
  }

  /** Removes the next batch for good: rows whose delete fails are left to expire. */
  private synchronized List<PendingRowDelete> nextBatch() {
    List<PendingRowDelete> batch = new ArrayList<>();
    while (!pending.isEmpty()
        && batch.size() < ParkedStore.MAX_BATCH
        && rateLimiter.tryAcquire(pending.getFirst().units())) {
      batch.add(pending.removeFirst());
    }
    return batch;
  }
}
