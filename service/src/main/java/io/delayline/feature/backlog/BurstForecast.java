package io.delayline.feature.backlog;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The minutes in which the replicas cannot deliver every record within 2 s. The forecast spreads a
 * minute's count evenly over its due seconds and drains it at a constant rate.
 *
 * @param recordsPerSecond the assumed delivery rate of all replicas together
 * @param bursts the first 100, earliest first; empty if no replica runs
 */
public record BurstForecast(int replicas, long recordsPerSecond, List<Burst> bursts) {
  static final int MAX_LATENESS_SECONDS = 2;
  private static final int MAX_BURSTS = 100;

  /** One minute, with the lateness of its slowest record. */
  public record Burst(Instant minute, long records, long latenessMillis) {}

  /**
   * Computes the forecast.
   *
   * @param minutes in ascending order; those that ended before {@code now} are not reported
   * @param replicaRate the records per second that one replica delivers
   */
  public static BurstForecast of(
      List<BacklogMinute> minutes, Instant now, int replicas, int replicaRate) {
    long rate = (long) replicas * replicaRate;
    List<Burst> late = rate == 0 ? List.of() : lateMinutes(minutes, rate);
    Stream<Burst> coming = late.stream().filter(it -> it.minute().plusSeconds(60).isAfter(now));
    return new BurstForecast(replicas, rate, coming.limit(MAX_BURSTS).toList());
  }

  /** The fewest replicas, at least one, that deliver every minute on time. */
  static int replicasNeeded(List<BacklogMinute> minutes, int replicaRate) {
    int tooFew = 0;
    for (int step = 1 << 23; step > 0; step /= 2) {
      if (!lateMinutes(minutes, (long) (tooFew + step) * replicaRate).isEmpty()) {
        tooFew += step;
      }
    }
    return tooFew + 1;
  }

  static List<Burst> lateMinutes(List<BacklogMinute> minutes, long rate) {
    List<Burst> bursts = new ArrayList<>();
    double busyUntil = 0;
    for (BacklogMinute minute : minutes) {
      long[] seconds = minute.dueSeconds().toArray();
      double lateness = 0;
      for (long second : seconds) {
        busyUntil =
            Math.max(busyUntil, (double) second)
                + (double) minute.records() / seconds.length / rate;
        lateness = Math.max(lateness, busyUntil - second);
      }
      if (lateness > MAX_LATENESS_SECONDS) {
        Instant start = Instant.ofEpochSecond(minute.start());
        bursts.add(new Burst(start, minute.records(), Math.round(lateness * 1000)));
      }
    }
    return bursts;
  }
}
