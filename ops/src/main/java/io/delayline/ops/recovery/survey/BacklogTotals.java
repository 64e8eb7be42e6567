package io.delayline.ops.recovery.survey;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.model.DelayedMessage;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Counts the messages in the table, to repair the backlog counts. Scaling for bursts and the
 * searches of the commands rely on those. Thread-safe.
 */
public final class BacklogTotals {

  private final Map<Long, BacklogMinute> minutes = new TreeMap<>();
  private final Map<Long, BacklogMinute> stored = new HashMap<>();

  public synchronized void add(DelayedMessage message) {
    long bytes =
        message.chunks().map(chunks -> (long) chunks.footprint()).orElse(message.source().size());
    BacklogMinute count = BacklogMinute.of(message.due(), bytes);
    minutes.merge(count.start(), count, BacklogMinute::plus);
  }

  /** Reads the stored counts. Call it before the replicas start to add their own. */
  public synchronized void readStored(BacklogStore store, Instant now) {
    store
        .read(now.getEpochSecond(), Long.MAX_VALUE)
        .forEach(minute -> stored.put(minute.start(), minute));
  }

  /**
   * Raises the stored counts of future minutes to these totals. Adds only the difference, so a
   * repeated recovery changes nothing.
   */
  public synchronized void raise(BacklogStore store, Instant now) {
    minutes.values().stream()
        .filter(minute -> minute.start() > now.getEpochSecond())
        .map(minute ->
            difference(
                minute,
                stored.getOrDefault(minute.start(), new BacklogMinute(minute.start(), 0, 0))))
        .filter(lacking -> lacking.records() > 0)
        .collect(Collectors.groupingBy(minute -> BacklogMinute.hour(minute.start())))
        .values()
        .forEach(store::add);
  }

  private static BacklogMinute difference(BacklogMinute counted, BacklogMinute stored) {
    return new BacklogMinute(
        counted.start(),
        counted.records() - stored.records(),
        Math.max(0, counted.bytes() - stored.bytes()),
        counted.secondMask());
  }
}
