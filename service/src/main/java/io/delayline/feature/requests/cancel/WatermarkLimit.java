package io.delayline.feature.requests.cancel;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The highest value to which this replica may raise the cancel watermark. A request for a later
 * second may have been written in time and still be unread, so the messages of that second wait.
 * The limit only rises. Thread-safe.
 */
public final class WatermarkLimit {
  private final InstantSource wall;
  private final Duration window;
  private final long startSecond;
  private final AtomicLong limit = new AtomicLong();

  /** Creates a limit that holds back every second until it is raised. */
  public WatermarkLimit(InstantSource wall, Duration cancelWindow) {
    this.wall = wall;
    this.window = cancelWindow;
    this.startSecond = wall.instant().getEpochSecond();
  }

  /** Returns a limit that holds nothing back, so that the clock alone closes seconds. */
  public static WatermarkLimit none() {
    var none = new WatermarkLimit(InstantSource.fixed(Instant.EPOCH), Duration.ZERO);
    none.raiseTo(Long.MAX_VALUE);
    return none;
  }

  /** Allows all earlier epoch seconds to be closed. */
  public void raiseTo(long second) {
    limit.accumulateAndGet(second, Math::max);
  }

  long second() {
    return limit.get();
  }

  /** Returns whether intake may not have read all requests for an epoch second. */
  boolean keepsOpen(long second) {
    return second >= limit.get();
  }

  /** Returns whether an epoch second must stay open although its cancel window has begun. */
  public boolean holdsBack(long second) {
    return keepsOpen(second) && second <= wall.instant().plus(window).getEpochSecond();
  }

  public boolean holdsBackAnySecond() {
    return holdsBack(limit.get());
  }

  /** Returns how long the earliest open second has been overdue while this replica has run. */
  public Duration waited() {
    long since = Math.max(startSecond, limit.get());
    return Duration.ofSeconds(Math.max(0, wall.instant().getEpochSecond() - since));
  }
}
