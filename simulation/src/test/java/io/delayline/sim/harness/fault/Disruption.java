package io.delayline.sim.harness.fault;

/**
 * Something for which docs/developer/guarantees.md and docs/operator/limits.md allows lateness,
 * between two times in seconds. A run's disruptions are what was done to the relay, never what the
 * relay made of it.
 */
public record Disruption(Cause cause, double from, double to) {
  /** The rows of the manual's table of failures. */
  public enum Cause {
    HANDOVER,
    CRASH,
    LOST_RESPONSE,
    SLOW_CALLS,
    NO_REPLICA,
    TABLE_OUTAGE,
    BUCKET_OUTAGE,
    QUEUE_OUTAGE,
    BROKER_OUTAGE,
    TARGET_OUTAGE,
    /** Reaches only some partitions and targets, so the oracle derives it for each record. */
    INTAKE_LAG;

    public static Cause outageOf(RemoteOperation.RemoteService service) {
      return switch (service) {
        case QUEUE, TICKS -> QUEUE_OUTAGE;
        case TABLE -> TABLE_OUTAGE;
        case BUCKET -> BUCKET_OUTAGE;
        case KAFKA -> BROKER_OUTAGE;
      };
    }
  }

  public boolean overlaps(double start, double end) {
    return from <= end && start <= to;
  }

  @Override
  public String toString() {
    return "%s %.1f..%.1f".formatted(cause, from, to);
  }
}
