package io.delayline.feature.burst;

import io.delayline.relay.queue.ScheduledBundle;
import io.delayline.relay.queue.ScheduledBundle.Intent;
import io.delayline.runtime.Tuning;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Recognizes the bundles of a burst by counting the records that this replica enqueues for each due
 * second and target. Each intent has its own counts, so that records that overflow or are requeued
 * do not make their burst look larger. A wrong answer affects only lateness. Thread-safe.
 */
final class BurstDetector {
  /** A replica delivers this many records in a fraction of a second. */
  static final int RECORDS_PER_SECOND = 2_000;

  /** A target with no more records in a busy second is not part of the burst. */
  private static final int RECORDS_PER_TARGET = 200;

  /** The least recently used counts are dropped first, so those of a burst stay. */
  private static final int MAX_COUNTS = 10_000;

  /** No topic has this name. */
  private static final String ALL_TARGETS = "*";

  /** The key for the memory that the second's bundles need. No topic has this name either. */
  private static final String PREFETCH_BYTES = "#";

  /**
   * Where a bundle goes.
   *
   * @param prefetchSeconds how much earlier than the rest of its burst it should be received
   */
  record Verdict(boolean isBurst, int prefetchSeconds) {
    static final Verdict ORDINARY = new Verdict(false, 0);
  }

  private record CountKey(long dueSecond, Intent intent, String target) {}

  private final SequencedMap<CountKey, Long> counts = new LinkedHashMap<>();

  private final int recordsPerStep;
  private final long prefetchBytes;

  /** Takes the drain's limits, which all replicas are assumed to share. */
  BurstDetector(int drainRecords, long drainBytes) {
    this.recordsPerStep = Math.min(drainRecords, Tuning.PREFETCH_RECORDS_PER_SECOND);
    this.prefetchBytes = Tuning.prefetchBytes(drainBytes);
  }

  /** Counts the records of one bundle, which is part of a burst only if all of them are. */
  synchronized Verdict count(ScheduledBundle bundle) {
    if (bundle.counts().records() == 0) {
      return Verdict.ORDINARY;
    }
    long records = add(bundle, ALL_TARGETS, bundle.counts().records());
    boolean burst = records > RECORDS_PER_SECOND;
    for (var target : bundle.counts().recordsByTarget().entrySet()) {
      burst &= add(bundle, target.getKey(), target.getValue()) > RECORDS_PER_TARGET;
    }
    return burst ? new Verdict(true, prefetchSeconds(bundle, records)) : Verdict.ORDINARY;
  }

  /** Reverses {@link #count} for a bundle that its queue did not acknowledge. */
  synchronized void uncount(ScheduledBundle bundle, Verdict verdict) {
    add(bundle, ALL_TARGETS, -bundle.counts().records());
    bundle.counts().recordsByTarget().forEach((target, records) -> add(bundle, target, -records));
    if (verdict.prefetchSeconds() > 0) {
      add(bundle, PREFETCH_BYTES, -Tuning.prefetchFootprint(bundle.bundle().size()));
    }
  }

  /**
   * Spreads the receives of a large burst over the seconds before it is due. Its first records fit
   * the drain without prefetching. Only as many bundles are early as fit one replica, so the fleet
   * has room for them however many replicas send.
   */
  private int prefetchSeconds(ScheduledBundle bundle, long records) {
    long seconds = (records - 1) / recordsPerStep;
    if (bundle.intent() != Intent.WAIT || seconds == 0 || seconds > Tuning.MAX_PREFETCH_SECONDS) {
      return 0;
    }
    long bytes = Tuning.prefetchFootprint(bundle.bundle().size());
    if (add(bundle, PREFETCH_BYTES, bytes) > prefetchBytes) {
      add(bundle, PREFETCH_BYTES, -bytes);
      return 0;
    }
    return (int) seconds;
  }

  private long add(ScheduledBundle bundle, String target, long amount) {
    var key = new CountKey(bundle.dueSecond(), bundle.intent(), target);
    long count = counts.getOrDefault(key, 0L) + amount;
    counts.putLast(key, count);
    if (counts.size() > MAX_COUNTS) {
      counts.pollFirstEntry();
    }
    return count;
  }
}
