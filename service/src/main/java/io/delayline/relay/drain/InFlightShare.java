package io.delayline.relay.drain;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;

/**
 * The number of failed and postponed bundles that this replica may keep invisible in one queue. At
 * its quota of in-flight messages, SQS returns no message to anyone, so the share shrinks as the
 * consumer group grows. Thread-safe.
 */
public final class InFlightShare {
  /** The highest value of {@code DELAYLINE_MAX_REPLICAS}. */
  private static final int LARGEST_FLEET = 1_000;

  private static final Duration COUNT_INTERVAL = Duration.ofSeconds(5);

  private final int quota;
  private final IntSupplier groupSize;
  private final Executor executor;
  private final LongSupplier nanos;
  private final AtomicBoolean isCounting = new AtomicBoolean();
  private volatile long countedAtNanos;
  private volatile int replicas;

  /**
   * @param quota the queue's limit on in-flight messages
   * @param maxReplicas is assumed to run until the members of the group are counted
   * @param groupSize blocks, and returns 0 if the number of members is unknown
   */
  public InFlightShare(
      int quota,
      Optional<Integer> maxReplicas,
      IntSupplier groupSize,
      Executor executor,
      LongSupplier nanos) {
    this.quota = quota;
    this.groupSize = groupSize;
    this.executor = executor;
    this.nanos = nanos;
    this.replicas = maxReplicas.orElse(1);
    this.countedAtNanos = nanos.getAsLong() - COUNT_INTERVAL.toNanos();
  }

  /**
   * Returns the share without blocking. The members are counted in the background, and only while
   * their number can matter.
   *
   * @param used the bundles that this replica keeps invisible now
   */
  int limit(int used) {
    if (used >= shareAmong(LARGEST_FLEET)
        && nanos.getAsLong() - countedAtNanos >= COUNT_INTERVAL.toNanos()
        && !isCounting.getAndSet(true)) {
      executor.execute(this::countReplicas);
    }
    return shareAmong(replicas);
  }

  /**
   * A sixth of the quota is left for deliveries. Half of the rest is for replicas outside the
   * group, and for the bundles that crashed ones have left invisible. With the quota of 120,000,
   * the share is 50,000 divided by the replicas, and at most 10,000.
   */
  private int shareAmong(int fleet) {
    return Math.clamp(quota / 12 * 5L / fleet, 1, quota / 12);
  }

  private void countReplicas() {
    try {
      int members = groupSize.getAsInt();
      if (members > 0) {
        replicas = members;
      }
    } finally {
      countedAtNanos = nanos.getAsLong();
      isCounting.set(false);
    }
  }
}
