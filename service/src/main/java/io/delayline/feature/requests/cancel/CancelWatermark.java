package io.delayline.feature.requests.cancel;

import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ClockSkewMonitor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Raises the shared watermark below which due seconds are closed to cancellation. It raises the
 * watermark slightly further than required, so that it writes only every few seconds. Thread-safe.
 */
final class CancelWatermark {
  private final MarkerStore store;
  private final InstantSource wall;
  private final ClockSkewMonitor clock;
  private final CancelPolicy policy;
  private final WatermarkLimit limit;
  private final AtomicLong known = new AtomicLong(Long.MIN_VALUE);

  CancelWatermark(
      MarkerStore store,
      InstantSource wall,
      ClockSkewMonitor clock,
      CancelPolicy policy,
      WatermarkLimit limit) {
    this.limit = limit;
    this.store = store;
    this.wall = wall;
    this.clock = clock;
    this.policy = policy;
  }

  /**
   * Blocks until the epoch second is closed. Returns a later value that the watermark has reached.
   *
   * @throws ServiceUnavailableException if the table is unavailable or the second must stay open
   */
  long close(long second) {
    if (second >= known.get()) {
      Optional<String> reason = reasonToStayOpen(second);
      if (reason.isPresent()) {
        throw new ServiceUnavailableException(reason.get());
      }
      long lookahead = wall.instant().getEpochSecond() + policy.watermarkLookahead().toSeconds();
      long watermark = Math.max(second + 1, Math.min(lookahead, limit.second()));
      store.raiseWatermark(watermark);
      known.accumulateAndGet(watermark, Math::max);
    }
    return known.get();
  }

  /** Returns whether all messages in the window of this epoch second are overdue. */
  boolean hasWindowEnded(long second) {
    return second < MarkerPlace.Window.startOf(wall.instant().getEpochSecond());
  }

  /**
   * Reads and remembers the watermark, so that this replica does not raise it for a second that
   * another replica has already closed.
   */
  long read() {
    long watermark = store.readWatermark();
    known.accumulateAndGet(watermark, Math::max);
    limit.raiseTo(watermark);
    return watermark;
  }

  /** Returns whether this replica knows that the epoch second is closed. */
  boolean isClosed(long second) {
    return second < known.get();
  }

  /**
   * Returns why the second must not be closed yet, since the watermark is never lowered. This is
   * not an exception, because every message of a waiting second asks.
   */
  Optional<String> reasonToStayOpen(long second) {
    if (!clock.isTrusted()) {
      return Optional.of(
          "the cancel watermark cannot be raised while the local clock is skewed; check NTP");
    }
    if (Instant.ofEpochSecond(second).isAfter(wall.instant().plus(policy.window()))) {
      return Optional.of(
          "messages due in epoch second "
              + second
              + " can still be cancelled; this normal wait ends when their cancel window begins");
    }
    return limit.keepsOpen(second)
        ? Optional.of("intake has not yet read all cancels for epoch second " + second)
        : Optional.empty();
  }
}
