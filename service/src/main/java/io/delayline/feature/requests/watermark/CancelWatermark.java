package io.delayline.feature.requests.watermark;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ClockSkewMonitor;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Raises the shared watermarks below which due seconds are closed to cancellation. It raises a
 * watermark slightly further than required, so that it writes only every few seconds. Thread-safe.
 */
public final class CancelWatermark {
  private final MarkerStore store;
  private final InstantSource wall;
  private final ClockSkewMonitor clock;
  private final CancelPolicy policy;
  private final WatermarkLimit limit;
  private final AtomicReference<Watermarks> known = new AtomicReference<>(Watermarks.NONE);

  public CancelWatermark(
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

  public WatermarkLimit limit() {
    return limit;
  }

  /**
   * Blocks until the epoch second is closed in the lane. Returns a later value that the lane has
   * reached.
   *
   * @throws ServiceUnavailableException if the table is unavailable or the second must stay open
   */
  public long close(Lane lane, long second) {
    if (second >= known.get().of(lane)) {
      Optional<String> reason = reasonToStayOpen(lane, second);
      if (reason.isPresent()) {
        throw new ServiceUnavailableException(reason.get());
      }
      long lookahead = wall.instant().getEpochSecond() + policy.watermarkLookahead().toSeconds();
      long watermark = Math.max(second + 1, Math.min(lookahead, limit.of(lane)));
      noteSkipped();
      store.raiseWatermark(lane, watermark);
      known.updateAndGet(before -> before.raise(lane, watermark));
    }
    return known.get().of(lane);
  }

  /** A reader of a watermark must also see that a partition was skipped. */
  private void noteSkipped() {
    long skippedBefore = limit.skippedBefore();
    if (skippedBefore > known.get().skippedBefore()) {
      store.raiseSkipped(skippedBefore);
      known.updateAndGet(before -> before.skipUpTo(skippedBefore));
    }
  }

  /** Returns the lane in which the subject's second is closed, and its markers are read. */
  public Lane laneFor(CancelKey subject) {
    return limit.laneFor(subject.topic(), subject.due().getEpochSecond());
  }

  /** Returns whether all messages in the window of this epoch second are overdue. */
  public boolean hasWindowEnded(long second) {
    return second < MarkerPlace.Window.startOf(wall.instant().getEpochSecond());
  }

  /**
   * Reads and remembers the watermarks, so that this replica neither raises them nor waits for a
   * second that another replica has already closed.
   */
  public Watermarks read() {
    Watermarks stored = store.readWatermarks();
    known.accumulateAndGet(stored, Watermarks::max);
    limit.follow(stored);
    return stored;
  }

  /** Returns whether this replica knows that the subject's second is closed for all partitions. */
  public boolean isClosed(CancelKey subject) {
    Watermarks stored = known.get();
    return stored.isClosedFor(subject) && subject.due().getEpochSecond() >= stored.skippedBefore();
  }

  /** Returns whether {@link #removePassedLanes} has work to do. */
  public boolean hasPassedLanes() {
    Watermarks stored = known.get();
    Watermarks closable = stored.raise(Lane.ALL, limit.of(Lane.ALL));
    return stored.lanes().keySet().stream().anyMatch(closable::isPassed);
  }

  /**
   * Removes the lanes from the table that a wider one has passed. After the lag, it first closes
   * their seconds for all targets, because a lane can only be removed once it is passed. Blocks.
   */
  public void removePassedLanes() {
    known
        .get()
        .lanes()
        .forEach((lane, second) -> {
          if (second <= limit.of(Lane.ALL)) {
            close(Lane.ALL, second - 1);
          }
          Watermarks stored = known.get();
          if (stored.isPassed(lane)) {
            store.removeLane(lane, stored.of(lane));
            known.updateAndGet(before -> before.without(lane, second));
          }
        });
  }

  /**
   * Returns why the second must not be closed yet, since the watermark is never lowered. This is
   * not an exception, because every message of a waiting second asks.
   */
  public Optional<String> reasonToStayOpen(Lane lane, long second) {
    if (!clock.isTrusted()) {
      return Optional.of(
          "the cancel watermark cannot be raised while the local clock is skewed; check NTP");
    }
    if (Instant.ofEpochSecond(second).isAfter(wall.instant().plus(policy.window()))) {
      return Optional.of(
          "messages due at "
              + Instant.ofEpochSecond(second)
              + " can still be cancelled; this normal wait ends when their cancel window begins");
    }
    return second >= limit.of(lane)
        ? Optional.of("intake has not yet read all cancels for " + Instant.ofEpochSecond(second))
        : Optional.empty();
  }
}
