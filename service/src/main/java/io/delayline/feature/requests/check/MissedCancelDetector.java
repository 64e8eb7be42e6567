package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Detects cancels that missed their message because they name the right due second but the wrong
 * millisecond. The marker of such a cancel can be in any shard of that second. Uncached shards are
 * read one at a time in the background, so no delivery waits for them. A message is skipped if that
 * read fails, if too many messages wait for it, or if its target has a large group of markers that
 * is not cached. Thread-safe.
 */
final class MissedCancelDetector {

  private static final int MAX_WAITING = 10_000;

  /**
   * @param shards those of the message's second, in the lane that it was delivered in
   */
  private record Delivery(CancelKey subject, RecordPosition position, List<CachedShard> shards) {}

  private final ShardCache shards;
  private final MarkerReadScheduler reads;
  private final MissedCancelReporter reporter;

  /** The delivered messages that wait for a read, by their due epoch second. */
  private final NavigableMap<Long, List<Delivery>> waiting = new TreeMap<>();

  private int waitingCount;
  private boolean isReading;

  MissedCancelDetector(
      ShardCache shards, MarkerReadScheduler reads, MissedCancelReporter reporter) {
    this.shards = shards;
    this.reads = reads;
    this.reporter = reporter;
  }

  /** Examines a message that no marker cancels. Does not block. */
  void onDelivery(CancelKey subject, RecordPosition position) {
    var delivery = new Delivery(subject, position, shards.allOf(subject));
    if (delivery.shards().stream().allMatch(shard -> shard.nextRead(subject).isEmpty())) {
      examine(delivery);
    } else if (enqueue(delivery)) {
      readNext();
    }
  }

  /** Returns whether the caller must start a read. */
  private synchronized boolean enqueue(Delivery delivery) {
    if (waitingCount < MAX_WAITING) {
      waitingCount++;
      long second = delivery.subject().due().getEpochSecond();
      waiting.computeIfAbsent(second, _ -> new ArrayList<>()).add(delivery);
    }
    boolean starts = !isReading;
    isReading = true;
    return starts;
  }

  private synchronized List<Delivery> takeEarliestSecond() {
    var earliest = waiting.pollFirstEntry();
    isReading = earliest != null;
    List<Delivery> deliveries = earliest == null ? List.of() : earliest.getValue();
    waitingCount -= deliveries.size();
    return deliveries;
  }

  private void readNext() {
    List<Delivery> deliveries = takeEarliestSecond();
    if (!deliveries.isEmpty()) {
      Instant due = deliveries.getFirst().subject().due();
      reads.readAlone(
          due,
          () -> {
            for (Delivery delivery : deliveries) {
              delivery.shards().forEach(shard -> shard.readUpToGroup(delivery.subject()));
            }
            return deliveries;
          },
          read -> {
            read.forEach(this::examine);
            readNext();
          },
          _ -> dropWaiting());
    }
  }

  /**
   * Discards the waiting messages unexamined. Further reads from a failing table would only compete
   * with the reads that deliveries need.
   */
  private synchronized void dropWaiting() {
    waiting.clear();
    waitingCount = 0;
    isReading = false;
  }

  private void examine(Delivery delivery) {
    for (CachedShard shard : delivery.shards()) {
      for (CancelMarker marker : cachedMarkers(shard, delivery.subject())) {
        if (marker.isByDueTime()
            && !marker.subject().equals(delivery.subject())
            && shard.order().isAfter(marker.position(), delivery.position())) {
          reporter.reportMissed(delivery.subject(), marker);
          return;
        }
      }
    }
  }

  private static List<CancelMarker> cachedMarkers(CachedShard shard, CancelKey subject) {
    List<CancelMarker> markers = new ArrayList<>();
    if (shard.nextRead(subject).isEmpty()) {
      shard
          .cached(subject)
          .orElse(List.of())
          .forEach(index -> markers.addAll(index.markersInSecondOf(subject)));
    }
    return markers;
  }
}
