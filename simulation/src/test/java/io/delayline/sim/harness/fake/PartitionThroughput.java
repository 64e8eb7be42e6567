package io.delayline.sim.harness.fake;

import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * DynamoDB's throughput limits for one partition. They apply to each partition key, and so to each
 * item, because DynamoDB does not promise to split a busy key.
 */
public final class PartitionThroughput {
  /** The partition key of the frontier, the cursors and the cancel watermark. */
  public static final String CONTROL = "control";

  private static final int READ_UNITS_PER_SECOND = 3_000;
  private static final int WRITE_UNITS_PER_SECOND = 1_000;

  /** The capacity of each key for reads or for writes. A key saves up at most one second of it. */
  public final class Capacity {
    private final Map<String, Long> usedUntil = new HashMap<>();
    private final Map<String, Integer> throttled = new HashMap<>();
    private final int unitsPerSecond;
    private double consumed;

    private Capacity(int unitsPerSecond) {
      this.unitsPerSecond = unitsPerSecond;
    }

    /** Whether the key has capacity left. Otherwise counts a throttled request. */
    boolean admits(String key) {
      boolean admitted = usedUntil.getOrDefault(key, Long.MIN_VALUE) <= scheduler.now();
      if (!admitted) {
        throttled.merge(key, 1, Integer::sum);
      }
      return admitted;
    }

    /** Charges an admitted request. */
    public void consume(String key, double units) {
      consumed += units;
      long oldest = scheduler.now() - SimEnvironment.nanos(1);
      long from = Math.max(oldest, usedUntil.getOrDefault(key, oldest));
      usedUntil.put(key, from + SimEnvironment.nanos(units / unitsPerSecond));
    }

    /** The units that all keys have been charged. */
    public double consumedUnits() {
      return consumed;
    }

    public int throttledRequests(String key) {
      return throttled.getOrDefault(key, 0);
    }
  }

  private final EventScheduler scheduler;
  private final Capacity reads = new Capacity(READ_UNITS_PER_SECOND);
  private final Capacity writes = new Capacity(WRITE_UNITS_PER_SECOND);

  PartitionThroughput(EventScheduler scheduler) {
    this.scheduler = scheduler;
  }

  public Capacity reads() {
    return reads;
  }

  public Capacity writes() {
    return writes;
  }
}
