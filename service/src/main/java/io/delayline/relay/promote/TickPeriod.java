package io.delayline.relay.promote;

import java.time.Duration;
import java.time.Instant;

/** Divides time into tick periods of equal length, aligned to the epoch. */
public record TickPeriod(Duration length) {
  public TickPeriod {
    if (!length.isPositive()) {
      throw new IllegalArgumentException("The tick period must be positive, but is " + length);
    }
  }

  /** The start of the period that contains the instant. */
  Instant startOf(Instant time) {
    return Instant.ofEpochMilli(
        Math.floorDiv(time.toEpochMilli(), length.toMillis()) * length.toMillis());
  }

  /** The start of the next period. */
  Instant nextStart(Instant time) {
    return startOf(time).plus(length);
  }
}
