package io.delayline.sim.harness.engine;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/**
 * Chooses the seeds of a test. A build uses fixed seeds, so that it is repeatable. {@code
 * simulation/explore} replaces them by one seed, which it changes between tests, so a test must not
 * keep a seed in a static field.
 */
public final class Seeds {
  /** The system property that holds the explored seed. */
  public static final String PROPERTY = "simulation.seed";

  private static final AtomicLong requests = new AtomicLong();

  private Seeds() {}

  /** Returns a count that grows whenever a test asks for the explored seed. */
  public static long requests() {
    return requests.get();
  }

  /** Returns the explored seed, or the given one in a build. */
  public static long exploredOr(long fixed) {
    requests.incrementAndGet();
    return Long.getLong(PROPERTY, fixed);
  }

  /** Returns the explored seed, or the given ones in a build. */
  public static LongStream exploredOr(LongStream fixed) {
    return isExploring() ? LongStream.of(exploredOr(0)) : fixed;
  }

  /** Returns the explored seed, or the seeds from 0 to {@code count - 1} in a build. */
  public static LongStream exploredOrFirst(int count) {
    return exploredOr(LongStream.range(0, count));
  }

  /**
   * Like {@link #exploredOrFirst}, for runs that take long. Only the check {@code simulation} uses
   * all seeds, and any other build uses the first third.
   */
  public static LongStream exploredOrSample(int count) {
    return exploredOrFirst(
        Boolean.getBoolean("simulation.complete") ? count : Math.ceilDiv(count, 3));
  }

  public static boolean isExploring() {
    return System.getProperty(PROPERTY) != null;
  }
}
