package io.delayline.local;

import java.time.Duration;

/**
 * Separates assertions that hold on any machine from those that need an idle one.
 *
 * <p>{@code mvn verify -Pdrills} checks lateness and what depends on it: the path that a record
 * takes, and the absence of duplicates, which a timeout may cause. {@code mvn verify} runs a test
 * that is tagged {@link #TAG} only if it is also tagged "contract", and without those assertions.
 */
public final class Timing {
  /** The tag of every test that limits real time, with or without {@link #assertInDrills}. */
  public static final String TAG = "timing";

  /** How long to wait for something that must happen eventually. It only detects a hang. */
  public static final Duration TIMEOUT = Duration.ofMinutes(2);

  private Timing() {}

  /** Runs the assertions if {@code timing.enforced} is true, as it is in the drills profile. */
  public static void assertInDrills(Runnable assertions) {
    if (Boolean.getBoolean("timing.enforced")) {
      assertions.run();
    }
  }
}
