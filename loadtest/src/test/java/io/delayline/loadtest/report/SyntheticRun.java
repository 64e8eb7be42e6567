package io.delayline.loadtest.report;

import io.delayline.loadtest.result.RunResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Generates a run result by simulating a single-server queue.
 *
 * @param dueWithin the range of due times in seconds; 0 for a burst
 * @param perSecond the maximum delivery rate
 * @param isParked whether the records take the parked path
 */
record SyntheticRun(
    String name, int records, int dueWithin, double perSecond, boolean isParked, int replicas) {
  private static final long START = 1_782_000_000;
  private static final int DELAY = 12;
  private static final double INTAKE = 9_000;
  private static final int RECORDS_IN_BUNDLE = 55;
  private static final int BUCKETS = 33;

  /** A record's times, milliseconds after the start. */
  private record SyntheticDelivery(long due, long at) {
    long late() {
      return at - due;
    }
  }

  RunResult generate(SplittableRandom random) {
    List<SyntheticDelivery> deliveries = deliveries(random);
    List<RunResult.TierLateness> tiers = new ArrayList<>();
    if (dueWithin > 0) {
      int half = records / 2;
      tiers.add(tier("up to %d s".formatted(DELAY + dueWithin / 2), deliveries.subList(0, half)));
      tiers.add(tier("up to %d s".formatted(DELAY + dueWithin), deliveries.subList(half, records)));
    }
    tiers.add(tier("all", deliveries));
    List<RunResult.TimelineSecond> seconds = seconds(deliveries);
    double drain = records * 1_000.0 / (deliveries.getLast().at() - deliveries.getFirst().due());
    long peak = seconds.stream().mapToLong(RunResult.TimelineSecond::delivered).max().orElse(0);
    return new RunResult(
        name,
        "%,d records of 1,024 bytes, due after %d s".formatted(records, DELAY),
        replicas,
        new RunResult.DeliveryTotals(records, records, 0, 0, 0, 0, INTAKE, peak, drain),
        tiers,
        seconds,
        samples(deliveries, random),
        cost());
  }

  private List<SyntheticDelivery> deliveries(SplittableRandom random) {
    long[] due = random.longs(records, 0, Math.max(1, dueWithin * 1_000L)).sorted().toArray();
    List<SyntheticDelivery> deliveries = new ArrayList<>();
    double free = 0;
    for (long offset : due) {
      long at = DELAY * 1_000 + offset;
      double pause = random.nextInt(400) == 0 ? 25 : 2;
      free = Math.max(at + random.nextExponential() * pause, free + 1_000 / perSecond);
      deliveries.add(new SyntheticDelivery(at, (long) free));
    }
    return deliveries;
  }

  private static RunResult.TierLateness tier(String name, List<SyntheticDelivery> deliveries) {
    long[] late = deliveries.stream().mapToLong(SyntheticDelivery::late).sorted().toArray();
    Long[] buckets = new Long[BUCKETS];
    Arrays.fill(buckets, 0L);
    Arrays.stream(late).forEach(millis -> buckets[bucketOf(millis)]++);
    int last = bucketOf(late[late.length - 1]);
    return new RunResult.TierLateness(
        name,
        late.length,
        quantile(late, 0.5),
        quantile(late, 0.95),
        quantile(late, 0.99),
        quantile(late, 0.999),
        late[late.length - 1],
        within(late, 100),
        within(late, 2_000),
        List.of(buckets).subList(0, last + 1));
  }

  private static int bucketOf(long millis) {
    return IntStream.range(0, BUCKETS)
        .filter(i -> millis < RunResult.TierLateness.upperMillis(i))
        .findFirst()
        .orElseThrow();
  }

  private static long quantile(long[] sorted, double share) {
    return sorted[(int) Math.min(sorted.length - 1, sorted.length * share)];
  }

  private static double within(long[] late, long limit) {
    return (double) Arrays.stream(late).filter(millis -> millis <= limit).count() / late.length;
  }

  private static List<RunResult.TimelineSecond> seconds(List<SyntheticDelivery> deliveries) {
    TreeMap<Long, Long> due = new TreeMap<>();
    TreeMap<Long, List<Long>> late = new TreeMap<>();
    for (SyntheticDelivery delivery : deliveries) {
      due.merge(delivery.due() / 1_000, 1L, Long::sum);
      late.computeIfAbsent(delivery.at() / 1_000, _ -> new ArrayList<>()).add(delivery.late());
    }
    return LongStream.rangeClosed(due.firstKey(), late.lastKey())
        .mapToObj(second -> {
          long[] sorted =
              late.getOrDefault(second, List.of()).stream()
                  .mapToLong(each -> each)
                  .sorted()
                  .toArray();
          boolean isEmpty = sorted.length == 0;
          return new RunResult.TimelineSecond(
              START + second,
              due.getOrDefault(second, 0L),
              sorted.length,
              isEmpty ? 0 : quantile(sorted, 0.5),
              isEmpty ? 0 : quantile(sorted, 0.99),
              isEmpty ? 0 : quantile(sorted, 1));
        })
        .toList();
  }

  private List<RunResult.ResourceSample> samples(
      List<SyntheticDelivery> deliveries, SplittableRandom random) {
    long end = deliveries.getLast().at() / 1_000 + 2;
    List<RunResult.ResourceSample> samples = new ArrayList<>();
    for (long second = 0; second <= end; second++) {
      long now = second * 1_000;
      long intake = (long) Math.max(0, records - INTAKE * second);
      long left = deliveries.stream().filter(delivery -> delivery.at() > now).count() - intake;
      boolean isInTable = isParked && second < DELAY / 2;
      long held =
          deliveries.stream().anyMatch(delivery -> delivery.due() < now + 2_000)
              ? Math.min(left, 10_000)
              : 0;
      long queued = isInTable ? 0 : (left - held) / RECORDS_IN_BUNDLE;
      double busy = left > 0 ? 0.3 + random.nextDouble(0.5) : 0.02;
      List<RunResult.ReplicaUsage> processes =
          IntStream.rangeClosed(1, replicas)
              .mapToObj(
                  n -> new RunResult.ReplicaUsage("relay-" + n, 210 + 140 * busy + 9 * n, busy / n))
              .toList();
      samples.add(
          new RunResult.ResourceSample(
              START * 1_000 + now + 137,
              Math.min(intake, 50_000),
              Math.max(0, queued),
              isInTable ? left : 0,
              Math.max(0, held),
              processes));
    }
    return samples;
  }

  private RunResult.CostByPath cost() {
    double bundles = dueWithin > 0 ? 0.031 : 0.019;
    RunResult.CostPerRecord none = new RunResult.CostPerRecord(0, 0, 0, 0, 0, 0, 0);
    return isParked
        ? new RunResult.CostByPath(
            none, new RunResult.CostPerRecord(records, bundles, 0.05, 0.021, 1.04, 0.13, 0.69))
        : new RunResult.CostByPath(
            new RunResult.CostPerRecord(records, bundles, 0.052, 0, 0, 0, 0.0208), none);
  }
}
