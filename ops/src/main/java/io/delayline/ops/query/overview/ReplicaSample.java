package io.delayline.ops.query.overview;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one replica reported at one moment.
 *
 * @param address {@code host:port}
 */
record ReplicaSample(
    String address, ValueOrError<Status> status, @JsonIgnore CounterValues counters) {

  /** The fields of {@code /api/status} that the console shows. */
  record Status(
      String state,
      List<String> whyNotReady,
      List<String> problems,
      long held,
      Partitions partitions,
      Lateness latenessMillis,
      Records records,
      double clockSkewSeconds,
      long cancelWaitSeconds) {}

  record Partitions(long assigned, long paused) {}

  record Records(long accepted, long delivered) {}

  /** Milliseconds over the last minute; null if it had no deliveries. */
  record Lateness(@Nullable Double p50, @Nullable Double p99, @Nullable Double max) {
    static final Lateness NONE = new Lateness(null, null, null);

    /** Percentiles cannot be merged, but the highest of any replica is an upper bound. */
    static Lateness worstOf(List<ReplicaSample> replicas) {
      return replicas.stream()
          .flatMap(replica -> replica.status().optional().stream())
          .map(Status::latenessMillis)
          .reduce(
              NONE,
              (a, b) ->
                  new Lateness(higher(a.p50, b.p50), higher(a.p99, b.p99), higher(a.max, b.max)));
    }

    private static @Nullable Double higher(@Nullable Double a, @Nullable Double b) {
      return a == null || (b != null && b > a) ? b : a;
    }
  }

  boolean responded() {
    return status.value() != null;
  }
}
