package io.delayline.ops.query.overview;

import io.delayline.ops.query.overview.ReplicaSample.Lateness;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Turns successive samples of the replicas into rates for the last 15 minutes. Each replica is
 * compared with its own previous sample, so one that joins or leaves causes no spike. Thread-safe.
 */
final class ReplicaRateHistory {
  static final Duration RETENTION = Duration.ofMinutes(15);

  /** Events per second, summed over the replicas. */
  record Rates(
      double accepted,
      double parked,
      double promoted,
      double dequeued,
      double delivered,
      double rejected,
      double sqsThrottles,
      double dynamodbThrottles) {}

  /** One point of the plots. The rates are null if no replica responded. */
  record Point(Instant time, Lateness latenessMillis, @Nullable Rates rates) {}

  /** The increase of the counters during the seconds in which any replica responded. */
  record Activity(double seconds, CounterValues increase) {
    @Nullable Rates rates() {
      if (seconds <= 0) {
        return null;
      }
      return new Rates(
          perSecond(MeterNames.ACCEPTED),
          perSecond(MeterNames.PARKED),
          perSecond(MeterNames.RECORDS_PROMOTED),
          perSecond(MeterNames.DELIVERED) - perSecond(MeterNames.DELIVERED, "way", "held"),
          perSecond(MeterNames.DELIVERED),
          perSecond(MeterNames.REJECTED),
          perSecond(MeterNames.SQS_THROTTLES),
          perSecond(MeterNames.DYNAMODB_THROTTLES));
    }

    double perSecond(String meter, String... tag) {
      return increase.of(meter, tag) / seconds;
    }
  }

  private record Interval(Point end, Activity activity) {}

  private final Deque<Interval> intervals = new ArrayDeque<>();
  private Map<String, CounterValues> previous = Map.of();
  private Instant previousTime = Instant.EPOCH;

  synchronized void add(Instant now, List<ReplicaSample> replicas) {
    Map<String, CounterValues> current = new HashMap<>();
    List<CounterValues> increases = new ArrayList<>();
    for (ReplicaSample replica : replicas.stream().filter(ReplicaSample::responded).toList()) {
      current.put(replica.address(), replica.counters());
      CounterValues before = previous.get(replica.address());
      if (before != null) {
        increases.add(replica.counters().since(before));
      }
    }
    double seconds = increases.isEmpty() ? 0 : Duration.between(previousTime, now).toMillis() / 1e3;
    var activity = new Activity(seconds, CounterValues.sum(increases.stream()));
    intervals.add(
        new Interval(new Point(now, Lateness.worstOf(replicas), activity.rates()), activity));
    intervals.removeIf(interval -> !interval.end().time().isAfter(now.minus(RETENTION)));
    previous = current;
    previousTime = now;
  }

  synchronized List<Point> points() {
    return intervals.stream().map(Interval::end).toList();
  }

  synchronized Activity last(Duration window) {
    Instant start = previousTime.minus(window);
    List<Activity> recent =
        intervals.stream()
            .filter(each -> each.end().time().isAfter(start))
            .map(Interval::activity)
            .toList();
    return new Activity(
        recent.stream().mapToDouble(Activity::seconds).sum(),
        CounterValues.sum(recent.stream().map(Activity::increase)));
  }
}
