package io.delayline.testkit;

import java.time.Duration;
import java.time.Instant;

/** Sleeps in real time, for scenarios that involve real processes. */
public final class Sleep {
  private Sleep() {}

  public static void forDuration(Duration time) {
    try {
      Thread.sleep(time);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while sleeping", e);
    }
  }

  public static void until(Instant end) {
    Duration left = Duration.between(Instant.now(), end);
    if (left.isPositive()) {
      forDuration(left);
    }
  }
}
