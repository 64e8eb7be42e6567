package io.delayline.sim.harness.fake;

import io.delayline.adapter.aws.dynamodb.ItemSizes;
import io.delayline.feature.backlog.FakeBacklogStore;
import io.delayline.feature.journal.FakeJournalStore;
import io.delayline.feature.purge.FakePurgeStore;
import io.delayline.feature.requests.index.FakeIdIndexStore;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.FakeMarkerStore;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.FakeCheckpointStore;
import io.delayline.relay.park.FakeParkedStore;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.RowKey;
import io.delayline.relay.payload.FakeChunkStore;
import io.delayline.relay.queue.FaultScript;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The DynamoDB table that all replicas share, with the limits of its partitions and an optional
 * write rate limit.
 */
public final class SimDynamoTable {
  private static final Duration STALE = Duration.ofSeconds(2);

  private final EventScheduler scheduler;
  private final FakeBacklogStore backlog = new FakeBacklogStore();
  private final FakePurgeStore purges = new FakePurgeStore();
  private final FakeJournalStore journal = new FakeJournalStore();
  private final FakeParkedStore rows;
  private final FakeCheckpointStore checkpoints = new FakeCheckpointStore();
  private final FakeChunkStore chunks = new FakeChunkStore();
  private final FakeMarkerStore markers = new FakeMarkerStore();
  private final FakeIdIndexStore idIndex = new FakeIdIndexStore();
  private final Map<RowKey, Integer> records = new HashMap<>();
  private final Map<RowKey, Long> writtenAt = new HashMap<>();
  private final Map<RowKey, Integer> itemBytes = new HashMap<>();
  private final Map<String, IndexEntry> strayListings = new HashMap<>();
  private final Set<Long> denseBacklogHours = new HashSet<>();
  private final PartitionThroughput throughput;
  private double rate = Double.MAX_VALUE;
  private double tokens;
  private boolean rejectsRows;
  private int cursorRegressions;
  private long filledAt;

  public SimDynamoTable(EventScheduler scheduler) {
    this.scheduler = scheduler;
    this.throughput = new PartitionThroughput(scheduler);
    this.rows = new FakeParkedStore(scheduler::instant);
  }

  public PartitionThroughput throughput() {
    return throughput;
  }

  public FakeParkedStore rows() {
    return rows;
  }

  public FakeChunkStore chunks() {
    return chunks;
  }

  public FakeBacklogStore backlog() {
    return backlog;
  }

  public FakePurgeStore purges() {
    return purges;
  }

  public FakeJournalStore journal() {
    return journal;
  }

  public FakeIdIndexStore idIndex() {
    return idIndex;
  }

  /**
   * The items in the list of series that {@link #idIndex} may not show, because their entries are
   * missing or have ended. A failure between two calls of the adapter leaves them behind.
   */
  Map<String, IndexEntry> strayListings() {
    return strayListings;
  }

  /** The hours whose backlog items have dropped their lists of due seconds. */
  Set<Long> denseBacklogHours() {
    return denseBacklogHours;
  }

  public FakeMarkerStore markers() {
    return markers;
  }

  public FakeCheckpointStore checkpoints() {
    return checkpoints;
  }

  /** Throttles row writes above this rate. */
  public void limitWriteRate(double rowsPerSecond) {
    rate = rowsPerSecond;
    tokens = 0;
    filledAt = scheduler.now();
  }

  /** Makes every row write fail permanently. */
  public void rejectRows() {
    rejectsRows = true;
  }

  public void acceptRows() {
    rejectsRows = false;
  }

  List<SendOutcome> put(List<ParkedRow> batch, SimEnvironment env) {
    List<SendOutcome> outcomes = new ArrayList<>();
    for (ParkedRow row : batch) {
      int bytes = ItemSizes.row(row);
      int charged = Math.max(bytes, itemBytes.getOrDefault(row.rowKey(), 0));
      if (rejectsRows) {
        outcomes.add(FaultScript.permanentFailure("ValidationException"));
      } else if (!tryAcquireWrite()
          || !throughput.writes().tryConsume(row.key().toString(), charged)) {
        outcomes.add(SendOutcome.notApplied("throttled"));
      } else {
        records.put(row.rowKey(), row.count());
        itemBytes.put(row.rowKey(), bytes);
        writtenAt.put(row.rowKey(), scheduler.now());
        outcomes.addAll(
            env.dropsWrite(Safeguard.DURABLE_WRITES)
                ? List.of(SendOutcome.ACKNOWLEDGED)
                : rows.put(
                    List.of(
                        env.isDisabled(Safeguard.TTL_AFTER_GRACE) ? expiringWhenDue(row) : row)));
      }
    }
    return outcomes;
  }

  /** A delete costs as much as the write of its row. */
  SendOutcome delete(RowKey key, Supplier<SendOutcome> delete) {
    return throughput.writes().tryConsume(key.key().toString(), itemBytes.getOrDefault(key, 0))
        ? delete.get()
        : SendOutcome.notApplied("throttled");
  }

  long bytes(RowPartitionKey key, RowPage page) {
    return page.rows().stream()
        .mapToLong(row -> itemBytes.getOrDefault(new RowKey(key, row.sortKey()), 0))
        .sum();
  }

  private boolean tryAcquireWrite() {
    if (rate == Double.MAX_VALUE) {
      return true;
    }
    tokens = Math.min(rate, tokens + rate * (scheduler.now() - filledAt) / 1e9);
    filledAt = scheduler.now();
    boolean takes = tokens >= 1;
    tokens -= takes ? 1 : 0;
    return takes;
  }

  private static ParkedRow expiringWhenDue(ParkedRow row) {
    return new ParkedRow(
        row.key(), row.sortKey(), row.due(), row.count(), row.bundle(), row.due(), row.stamp());
  }

  RowPage read(RowPartitionKey key, Optional<String> after, SimEnvironment env) {
    return visibleRows(key, env.behavior().page(rows.read(key, after), after), env);
  }

  RowPage readFirst(RowPartitionKey key, SimEnvironment env) {
    return visibleRows(key, env.behavior().page(rows.readFirst(key), Optional.empty()), env);
  }

  private RowPage visibleRows(RowPartitionKey key, RowPage page, SimEnvironment env) {
    return env.isDisabled(Safeguard.CONSISTENT_READS)
        ? new RowPage(page.rows().stream().filter(row -> isOld(key, row)).toList(), page.next())
        : page;
  }

  private boolean isOld(RowPartitionKey key, StoredItem row) {
    Long at = writtenAt.get(new RowKey(key, row.sortKey()));
    return at == null || scheduler.now() - at > STALE.toNanos();
  }

  /** Conditionally updates a cursor. */
  boolean move(int shard, Cursor from, Cursor to) {
    boolean moved = checkpoints.moveCursor(shard, from, to);
    cursorRegressions += moved && to.compareTo(from) < 0 ? 1 : 0;
    return moved;
  }

  /** How often a cursor moved back, which duplicates the rows that it passes again. */
  public int cursorRegressions() {
    return cursorRegressions;
  }

  /** How many records were written into rows, each row counted once. */
  public int parked() {
    return records.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** How many rows were written, each counted once. */
  public int written() {
    return records.size();
  }

  /** The number of rows ahead of their shard's cursor. */
  public List<StoredItem> unpromoted() {
    Map<Integer, Cursor> cursors = checkpoints.cursors();
    List<StoredItem> waiting = new ArrayList<>();
    for (RowPartitionKey key : rows.keys()) {
      Cursor cursor = cursors.getOrDefault(key.shard(), Cursor.at(0));
      rows.rows(key).stream()
          .filter(stored -> new Cursor(key.second(), stored.sortKey()).compareTo(cursor) > 0)
          .forEach(waiting::add);
    }
    return waiting;
  }

  public int unpromotedRows() {
    return unpromoted().size();
  }
}
