package io.delayline.loadtest.sizing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The consumer lag and the CPU time of a replica during a steady load. Thread-safe. */
final class LagHistory {
  /** The trend needs a few samples in each half of a run. */
  static final int MIN_SECONDS = 10;

  private static final int ROWS = 20;

  /**
   * The totals since the load began.
   *
   * @param sent the records that were sent to the delay topic, including cancels
   * @param committed those below the consumer group's offsets
   * @param slowestMillis the latency of the slowest result since the previous sample
   */
  record Sample(double second, long sent, long committed, Duration cpu, long slowestMillis) {
    long lag() {
      return sent - committed;
    }
  }

  private final List<Sample> samples = new ArrayList<>();

  synchronized void add(Sample sample) {
    samples.add(sample);
  }

  /** The slope of the lag in the second half of the run, in records per second. */
  synchronized double growthPerSecond() {
    List<Sample> half = secondHalf();
    double middle = half.stream().mapToDouble(Sample::second).average().orElseThrow();
    return half.stream().mapToDouble(each -> (each.second() - middle) * each.lag()).sum()
        / half.stream().mapToDouble(each -> Math.pow(each.second() - middle, 2)).sum();
  }

  /**
   * Whether the second half of the run added more than one second of traffic to the lag. Batching
   * and the commit interval alone move the lag by about that much.
   */
  synchronized boolean isGrowing() {
    Sample last = samples.getLast();
    double seconds = last.second() - secondHalf().getFirst().second();
    return growthPerSecond() * seconds > last.sent() / last.second();
  }

  /** The share of the traffic that the replica kept up with in the second half of the run. */
  synchronized double sustainedShare() {
    Sample last = samples.getLast();
    return 1 - growthPerSecond() * last.second() / last.sent();
  }

  /** The CPU time per record that was committed in the second half of the run. */
  synchronized Duration lateCpuPerRecord() {
    Sample first = secondHalf().getFirst();
    Sample last = samples.getLast();
    return last.cpu()
        .minus(first.cpu())
        .dividedBy(Math.max(1, last.committed() - first.committed()));
  }

  private List<Sample> secondHalf() {
    return samples.subList(samples.size() / 2, samples.size());
  }

  /** Returns a table with a row for each part of the run. */
  synchronized List<String> lines() {
    List<String> lines =
        new ArrayList<>(List.of("  Second  Committed/s      Lag    CPU  Slowest result"));
    int step = Math.max(2, samples.size() / ROWS);
    for (int end = step; end < samples.size(); end += step) {
      Sample from = samples.get(end - step);
      Sample to = samples.get(end);
      double seconds = to.second() - from.second();
      lines.add(
          "  %6.0f %,12.0f %,8d %4.0f %% %,12d ms"
              .formatted(
                  to.second(),
                  (to.committed() - from.committed()) / seconds,
                  to.lag(),
                  to.cpu().minus(from.cpu()).toMillis() / 10.0 / seconds,
                  samples.subList(end - step + 1, end + 1).stream()
                      .mapToLong(Sample::slowestMillis)
                      .max()
                      .orElseThrow()));
    }
    return lines;
  }
}
