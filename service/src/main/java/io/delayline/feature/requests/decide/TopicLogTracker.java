package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceLog;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the stored {@link DelayTopicLog}s in step with the logs that this replica reads.
 * Thread-safe.
 */
public final class TopicLogTracker {
  private record Sighting(SourceLog log, Instant at) {}

  private record Snapshot(List<Sighting> sightings, WriteOrder order) {}

  private final MarkerStore store;
  private final InstantSource wall;
  private final Map<String, Sighting> byTopic = new TreeMap<>();
  private volatile List<Sighting> sightings = List.of();
  private volatile boolean hasCreateTime;
  private volatile @Nullable Snapshot stored;

  TopicLogTracker(MarkerStore store, InstantSource wall) {
    this.store = store;
    this.wall = wall;
  }

  /** Notes a log without blocking. Call it before any record of the log is processed. */
  public synchronized void observe(SourceLog log) {
    hasCreateTime |= log.hasCreateTime();
    byTopic.merge(
        log.topic(),
        new Sighting(log, wall.instant()),
        (first, next) -> first.log().id().equals(log.id()) ? first : next);
    sightings = List.copyOf(byTopic.values());
  }

  /**
   * Stores the observed logs, and retries on the timer after a failure. They are stored even if no
   * request needs them yet, so that a later change of log is recognized.
   */
  public void storeOrRetry(Executor retryTimer) {
    try {
      var _ = current();
    } catch (ServiceUnavailableException e) { // The store's decorator reports the failure.
      retryTimer.execute(() -> storeOrRetry(retryTimer));
    }
  }

  /**
   * Returns whether timestamps may come from the clocks of producers. Returns false if brokers have
   * set all the timestamps that this replica has read.
   */
  public boolean mayBeSkewed() {
    return hasCreateTime || sightings.isEmpty();
  }

  /**
   * Returns the write order. Calls the table only on first use, and after a log was observed.
   *
   * @throws ServiceUnavailableException if the table is unavailable
   */
  public WriteOrder current() {
    List<Sighting> seen = sightings;
    Snapshot snapshot = stored;
    if (snapshot == null || !snapshot.sightings().equals(seen)) {
      List<DelayTopicLog> logs = store.readTopicLogs();
      List<Sighting> done = snapshot == null ? List.of() : snapshot.sightings();
      seen.stream().filter(each -> !done.contains(each)).forEach(each -> storeIfNew(each, logs));
      snapshot = new Snapshot(seen, new WriteOrder(seen.isEmpty() ? logs : store.readTopicLogs()));
      stored = snapshot;
    }
    return snapshot.order();
  }

  /** Returns whether {@link #current} needs no call. */
  public boolean isKnown() {
    return stored != null && isStored();
  }

  /** Returns whether the table has every log that this replica has observed. Does not block. */
  boolean isStored() {
    List<Sighting> seen = sightings;
    Snapshot snapshot = stored;
    return seen.isEmpty() || (snapshot != null && snapshot.sightings().equals(seen));
  }

  /**
   * Call this before writing a marker. A reader that finds no log orders the marker and its
   * messages by their timestamps, and can then drop a message that followed the cancel.
   *
   * @throws ServiceUnavailableException if the table is unavailable
   */
  void storeObserved() {
    if (!isStored()) {
      var _ = current();
    }
  }

  private void storeIfNew(Sighting sighting, List<DelayTopicLog> logs) {
    SourceLog log = sighting.log();
    Optional<DelayTopicLog> last =
        logs.stream().filter(each -> each.topic().equals(log.topic())).findAny();
    Instant since;
    if (last.isEmpty()) {
      since = Instant.EPOCH; // Replicas that start together thus write the same item.
    } else if (last.get().id().equals(log.id())) {
      return;
    } else {
      since = last.get().id().equals(DelayTopicLog.UNKNOWN_ID) ? last.get().since() : sighting.at();
    }
    store.putTopicLog(new DelayTopicLog(log.topic(), log.id(), since));
  }
}
