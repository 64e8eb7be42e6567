package io.delayline.loadtest.run;

import io.delayline.loadtest.result.RunResult;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Accounts for every occurrence of series whose spread is at most their interval. It takes the
 * spread offset of a series from its first delivery, and so shares no arithmetic with the relay.
 * Times are epoch milliseconds. Thread-safe.
 */
public final class SeriesLedger {
  /** A relay picks the successor's due time once it has the acknowledgement of a delivery. */
  private static final long SUCCESSOR_MILLIS = 2_000;

  private static final long ON_TIME_MILLIS = 2_000;

  private final long intervalMillis;
  private final Map<String, Series> series = new HashMap<>();
  private long altered;

  /**
   * The phases of a run.
   *
   * @param defined when the relay had stored the last definition
   * @param recovered when the new replica was ready and the killed one's leases had run out
   * @param end an occurrence is expected if its whole interval lies before this time
   */
  record Phases(long defined, long killed, long recovered, long end) {}

  /**
   * The fate of all expected occurrences. Each is delivered, skipped or lost.
   *
   * @param skipped missing, and due before its predecessor was last delivered
   * @param skippedOutsideOutage the skipped occurrences that were not due during the outage
   * @param altered deliveries with a wrong id, due time, key or value
   * @param setUp lateness of the occurrences that were due while series were being defined
   * @param outage lateness of those that were due before the recovery, and not delivered before the
   *     kill
   * @param lastLateMillis the time from the kill to the last due time that was missed by over 2 s
   */
  public record Totals(
      long expected,
      long delivered,
      long duplicates,
      long skipped,
      long skippedOutsideOutage,
      long lost,
      long early,
      long altered,
      RunResult.TierLateness setUp,
      RunResult.TierLateness outage,
      RunResult.TierLateness others,
      RunResult.TierLateness all,
      long lastLateMillis,
      List<RunResult.TimelineSecond> seconds) {}

  /**
   * The fate of the series themselves.
   *
   * @param silent the ids of the series that have not reached their last expected occurrence
   * @param gaps missing occurrences that a later one followed. The relay must count each as missed.
   * @param lateSecond the series whose second occurrence was missing or over 2 s late
   */
  record Survival(List<String> silent, long gaps, long lateSecond) {}

  private static final class Series {
    final long start;
    final long fingerprint;

    /** The append times by occurrence number. */
    final NavigableMap<Long, LongSummaryStatistics> deliveries = new TreeMap<>();

    long offset;

    Series(long start, long fingerprint) {
      this.start = start;
      this.fingerprint = fingerprint;
    }
  }

  SeriesLedger(Duration interval) {
    this.intervalMillis = interval.toMillis();
  }

  synchronized void recordDefinition(String id, long start, long fingerprint) {
    series.put(id, new Series(start, fingerprint));
  }

  synchronized void recordDelivery(String delayedId, long due, long appended, long fingerprint) {
    String suffix = "@" + due;
    Series owner =
        delayedId.endsWith(suffix)
            ? series.get(delayedId.substring(0, delayedId.length() - suffix.length()))
            : null;
    if (owner == null || owner.fingerprint != fingerprint || due < owner.start) {
      altered++;
      return;
    }
    long offset = (due - owner.start) % intervalMillis;
    if (!owner.deliveries.isEmpty() && offset != owner.offset) {
      altered++;
      return;
    }
    owner.offset = offset;
    owner
        .deliveries
        .computeIfAbsent((due - owner.start) / intervalMillis, _ -> new LongSummaryStatistics())
        .accept(appended);
  }

  /** Whether every series has reached its last expected occurrence. */
  synchronized boolean isComplete(long end) {
    return series.values().stream().allMatch(each -> isComplete(each, end));
  }

  private boolean isComplete(Series owner, long end) {
    return owner.deliveries.ceilingKey(expected(owner, end) - 1) != null;
  }

  synchronized Survival survival(long end) {
    return new Survival(
        series.entrySet().stream()
            .filter(each -> !isComplete(each.getValue(), end))
            .map(Map.Entry::getKey)
            .sorted()
            .toList(),
        series.values().stream()
            .filter(each -> !each.deliveries.isEmpty())
            .mapToLong(each -> each.deliveries.lastKey() + 1 - each.deliveries.size())
            .sum(),
        series.values().stream().filter(this::isSecondLate).count());
  }

  private boolean isSecondLate(Series owner) {
    LongSummaryStatistics second = owner.deliveries.get(1L);
    return second == null
        || second.getMin() > owner.start + owner.offset + intervalMillis + ON_TIME_MILLIS;
  }

  private long expected(Series owner, long end) {
    return (end - owner.start) / intervalMillis;
  }

  synchronized Totals totals(Phases phases) {
    var tally = new Tally(phases);
    for (Series owner : series.values()) {
      for (long number = 0; number < expected(owner, phases.end()); number++) {
        long due = owner.start + owner.offset + number * intervalMillis;
        tally.timeline.due(due);
        LongSummaryStatistics appended = owner.deliveries.get(number);
        if (appended == null) {
          tally.addMissing(due, isSkipped(owner, number, due));
        } else {
          tally.addDelivered(due, appended);
        }
      }
    }
    return tally.totals(altered);
  }

  private static boolean isSkipped(Series owner, long number, long due) {
    Map.Entry<Long, LongSummaryStatistics> before = owner.deliveries.lowerEntry(number);
    return before != null && before.getValue().getMax() + SUCCESSOR_MILLIS >= due;
  }

  private static final class Tally {
    final Phases phases;
    final DeliveryTimeline timeline = new DeliveryTimeline();
    final DelayTierLateness setUp = new DelayTierLateness();
    final DelayTierLateness outage = new DelayTierLateness();
    final DelayTierLateness others = new DelayTierLateness();
    final DelayTierLateness all = new DelayTierLateness();
    long delivered;
    long duplicates;
    long skipped;
    long skippedOutsideOutage;
    long lost;
    long early;
    long lastLateMillis;

    Tally(Phases phases) {
      this.phases = phases;
    }

    void addMissing(long due, boolean isSkipped) {
      if (!isSkipped) {
        lost++;
        return;
      }
      skipped++;
      if (due < phases.killed() || due > phases.recovered() + SUCCESSOR_MILLIS) {
        skippedOutsideOutage++;
      }
    }

    void addDelivered(long due, LongSummaryStatistics appended) {
      long first = appended.getMin();
      delivered++;
      duplicates += appended.getCount() - 1;
      early += first < due ? 1 : 0;
      long late = Math.max(0, first - due);
      timeline.delivered(due, first);
      all.add(late);
      if (first >= phases.killed() && due <= phases.recovered()) {
        outage.add(late);
      } else {
        (due < phases.defined() ? setUp : others).add(late);
      }
      if (late > ON_TIME_MILLIS) {
        lastLateMillis = Math.max(lastLateMillis, due - phases.killed());
      }
    }

    Totals totals(long altered) {
      return new Totals(
          delivered + skipped + lost,
          delivered,
          duplicates,
          skipped,
          skippedOutsideOutage,
          lost,
          early,
          altered,
          setUp.tier("during set-up"),
          outage.tier("during outage"),
          others.tier("all others"),
          all.tier("all"),
          lastLateMillis,
          timeline.seconds());
    }
  }
}
