package io.delayline.queue;

import io.delayline.model.DelayedMessage;
import io.delayline.runtime.Tuning;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Recognizes the bundles of a burst by counting the records that this replica enqueues for each due
 * second and target. A wrong answer affects only lateness. Thread-safe.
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

  private record CountKey(long dueSecond, String target) {}

  private final SequencedMap<CountKey, Long> counts = new LinkedHashMap<>();

  private final int recordsPerStep;
  private final long prefetchBytes;

  /** Takes the drain's limits, which all replicas are assumed to share. */
  BurstDetector(int drainRecords, long drainBytes) {
    this.recordsPerStep = Math.min(drainRecords, Tuning.PREFETCH_RECORDS_PER_SECOND);
    this.prefetchBytes = Tuning.prefetchBytes(drainBytes);
  }

  /**
   * Counts the records of one bundle, which is part of a burst only if all of them are.
   *
   * @param mayPrefetch false if the bundle must not be received early
   */
  synchronized Verdict countAndCheck(
      List<DelayedMessage> bundle, int encodedBytes, boolean mayPrefetch) {
    if (bundle.isEmpty()) {
      return Verdict.ORDINARY;
    }
    long second = bundle.getFirst().dueSecond();
    Map<String, Integer> byTarget = new HashMap<>();
    bundle.forEach(message -> byTarget.merge(message.target().topic(), 1, Integer::sum));
    long records = add(new CountKey(second, ALL_TARGETS), bundle.size());
    boolean burst = records > RECORDS_PER_SECOND;
    for (var target : byTarget.entrySet()) {
      burst &= add(new CountKey(second, target.getKey()), target.getValue()) > RECORDS_PER_TARGET;
    }
    if (!burst) {
      return Verdict.ORDINARY;
    }
    return new Verdict(true, mayPrefetch ? prefetchSeconds(second, records, encodedBytes) : 0);
  }

  /**
   * Spreads the receives of a large burst over the seconds before it is due. Its first records fit
   * the drain without prefetching. Only as many bundles are early as fit one replica, so the fleet
   * has room for them however many replicas send.
   */
  private int prefetchSeconds(long second, long records, int encodedBytes) {
    long seconds = (records - 1) / recordsPerStep;
    if (seconds == 0 || seconds > Tuning.MAX_PREFETCH_SECONDS) {
      return 0;
    }
    long bytes = Tuning.prefetchFootprint(encodedBytes);
    return add(new CountKey(second, PREFETCH_BYTES), bytes) <= prefetchBytes ? (int) seconds : 0;
  }

  private long add(CountKey key, long amount) {
    long count = counts.getOrDefault(key, 0L) + amount;
    counts.putLast(key, count);
    if (counts.size() > MAX_COUNTS) {
      counts.pollFirstEntry();
    }
    return count;
  }
}
