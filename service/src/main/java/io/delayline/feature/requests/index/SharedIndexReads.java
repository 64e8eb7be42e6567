package io.delayline.feature.requests.index;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.BoundedExecutor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Reads the entries of several ids in one call, because a call takes more CPU time than all other
 * work for a record. A batch that gets no complete result here queries its id on its own, with the
 * usual retries. Thread-safe.
 */
final class SharedIndexReads {
  private static final int MIN_IDS = 2;

  /**
   * The number of entries that one call is planned to return. DynamoDB returns up to ten items in a
   * page, and a full page can need a further call.
   */
  private static final int EXPECTED_ENTRIES = 9;

  /**
   * The maximum number of entries in a shared read. For more, separate queries take fewer calls,
   * because they read only the latest entries.
   */
  static final int MAX_ENTRIES = 30;

  /**
   * The number of shared reads that are skipped after one gave no result. This limits the wasted
   * read units.
   */
  static final int SKIPPED_AFTER_MISS = 20;

  private static final int MAX_LONG_HISTORIES = 1_000;

  private final IdIndexStore store;
  private final BoundedExecutor executor;
  private final InstantSource wall;
  private final AtomicInteger readsToSkip = new AtomicInteger();

  /**
   * The ids whose entries have filled a page. They are queried separately, so that they do not push
   * shared reads over the limit.
   */
  private final SequencedSet<IndexKey> longHistories = new LinkedHashSet<>();

  SharedIndexReads(IdIndexStore store, BoundedExecutor executor, InstantSource wall) {
    this.store = store;
    this.executor = executor;
    this.wall = wall;
  }

  /**
   * Starts the batches without blocking. Call it after their shared writes.
   *
   * @param batches the most urgent first
   */
  void start(List<IndexOperationBatch> batches) {
    List<IndexOperationBatch> group = new ArrayList<>();
    int entries = 0;
    for (IndexOperationBatch batch : batches) {
      int expected = batch.expectedEntries();
      if (!batch.isReadyForLookup() || expected > EXPECTED_ENTRIES || hasLongHistory(batch.key())) {
        batch.start();
        continue;
      }
      if (entries + expected > EXPECTED_ENTRIES) {
        submit(group);
        group = new ArrayList<>();
        entries = 0;
      }
      group.add(batch);
      entries += expected;
    }
    submit(group);
  }

  private void submit(List<IndexOperationBatch> group) {
    if (!isWorthSharing(group.size())) {
      group.forEach(IndexOperationBatch::start);
      return;
    }
    Map<String, Instant> deadlines = new HashMap<>();
    group.forEach(batch -> deadlines.putIfAbsent(batch.key().topic(), batch.deadline()));
    try {
      executor.dueAt(deadlines, wall.instant()).execute(() -> readAndStart(group));
    } catch (RejectedExecutionException e) {
      group.forEach(IndexOperationBatch::start); // Each batch reports that the replica is stopping.
    }
  }

  private boolean isWorthSharing(int ids) {
    return ids >= MIN_IDS && readsToSkip.getAndUpdate(n -> Math.max(0, n - 1)) == 0;
  }

  private void readAndStart(List<IndexOperationBatch> group) {
    Map<IndexKey, List<IndexEntry>> found = Map.of();
    try {
      found = tryRead(group.stream().map(IndexOperationBatch::key).distinct().toList());
    } finally { // A batch that never ends would block its id.
      startEach(group, found);
    }
  }

  /** A batch can run on this thread, and its failure must not keep the others from starting. */
  private static void startEach(
      List<IndexOperationBatch> group, Map<IndexKey, List<IndexEntry>> found) {
    if (!group.isEmpty()) {
      try {
        group.getFirst().start(found.getOrDefault(group.getFirst().key(), List.of()));
      } finally {
        startEach(group.subList(1, group.size()), found);
      }
    }
  }

  /** Reads all entries of some of these ids on the calling thread, if that saves calls. */
  Map<IndexKey, List<IndexEntry>> readShared(List<IndexKey> keys) {
    List<IndexKey> shortOnes =
        keys.stream().distinct().filter(key -> !hasLongHistory(key)).toList();
    return isWorthSharing(shortOnes.size()) ? tryRead(shortOnes) : Map.of();
  }

  private Map<IndexKey, List<IndexEntry>> tryRead(List<IndexKey> keys) {
    Map<IndexKey, List<IndexEntry>> found = Map.of();
    try {
      found = read(keys);
    } catch (ServiceUnavailableException e) {
      // The call monitor reports a persistent failure.
    }
    if (found.isEmpty()) {
      readsToSkip.set(SKIPPED_AFTER_MISS);
    }
    return found;
  }

  /** Returns all entries of the ids, or none if there are too many. */
  private Map<IndexKey, List<IndexEntry>> read(List<IndexKey> keys) {
    List<IndexEntry> entries = store.entriesOfAll(keys, MAX_ENTRIES).orElse(List.of());
    Map<IndexKey, List<IndexEntry>> byId = new LinkedHashMap<>();
    for (IndexEntry entry : entries) {
      List<IndexEntry> history = byId.computeIfAbsent(entry.key(), _ -> new ArrayList<>());
      history.add(entry);
      if (history.size() > EXPECTED_ENTRIES) {
        noteLongHistory(entry.key());
      }
    }
    return entries.size() < MAX_ENTRIES ? byId : Map.of();
  }

  private synchronized boolean hasLongHistory(IndexKey key) {
    return longHistories.contains(key);
  }

  private synchronized void noteLongHistory(IndexKey key) {
    longHistories.addLast(key);
    if (longHistories.size() > MAX_LONG_HISTORIES) {
      longHistories.removeFirst();
    }
  }
}
