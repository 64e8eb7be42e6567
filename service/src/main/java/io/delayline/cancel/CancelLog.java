package io.delayline.cancel;

import io.delayline.marker.MarkerPlace;
import io.delayline.marker.MarkerRange;
import io.delayline.marker.MarkerStore;
import io.delayline.marker.UnreadablePackException;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings packed markers from the log to the keys of their due seconds. Ticks do that ahead of time.
 * Whatever they leave is moved by each replica that closes a second. Thread-safe.
 */
public final class CancelLog {
  private static final Logger log = LoggerFactory.getLogger(CancelLog.class);

  /** Ticks move the windows that start within this many tick periods. */
  private static final int NEAR_TICKS = 10;

  /** An unreadable pack is reported for this many tick periods after it was last found. */
  private static final int REPORTED_TICKS = 5;

  private static final int MAX_KNOWN_WINDOWS = 10_000;

  private record Problem(String message, Instant until) {}

  private final MarkerStore store;
  private final InstantSource wall;
  private final Supplier<Sleeper> sleepers;
  private final Executor threads;
  private final CancelPolicy policy;
  private final SingleFlight closing;
  private final AtomicBoolean isTicking = new AtomicBoolean();

  /**
   * Maps the start of a window to an epoch second. The window's seconds before that second have all
   * their markers under their own keys.
   */
  private final NavigableMap<Long, Long> completeBefore = new ConcurrentSkipListMap<>();

  private volatile long logEmptyBefore = Long.MIN_VALUE;
  private volatile boolean stopping;
  private volatile @Nullable Problem problem;

  CancelLog(
      MarkerStore store,
      InstantSource wall,
      Supplier<Sleeper> sleepers,
      Executor threads,
      CancelPolicy policy) {
    this.store = store;
    this.wall = wall;
    this.sleepers = sleepers;
    this.threads = threads;
    this.policy = policy;
    this.closing = new SingleFlight(sleepers);
  }

  /**
   * Blocks until all effective markers of a closed second are stored under that second's keys.
   * Reads the log first and then the window, which is the direction in which markers move, so it
   * misses no marker that another replica is moving.
   *
   * @param watermark a value above the second that the table is known to have reached
   */
  void completeClosing(long second, long watermark) {
    long window = MarkerPlace.Window.startOf(second);
    closing.runUntil(
        () -> second < completeBefore.getOrDefault(window, Long.MIN_VALUE),
        () -> {
          if (second >= logEmptyBefore) {
            move(
                MarkerPlace.Log.all().stream()
                    .map(shard -> MarkerRange.dueBefore(shard, watermark))
                    .toList(),
                true,
                () -> {});
            logEmptyBefore = watermark;
          }
          move(all(MarkerPlace.Window.allOf(second)), true, () -> {});
          if (completeBefore.size() >= MAX_KNOWN_WINDOWS) {
            completeBefore.pollFirstEntry();
          }
          completeBefore.put(window, logEmptyBefore);
        });
  }

  /** Starts to move the near windows and the log, unless the last tick's move still runs. */
  public void onTick() {
    if (isTicking.compareAndSet(false, true)) {
      try {
        threads.execute(this::moveAhead);
      } catch (RejectedExecutionException e) {
        isTicking.set(false);
      }
    }
  }

  /**
   * Moves the packs of the near windows and of the log. Stops after one tick period, because
   * another replica may receive the next tick.
   */
  private void moveAhead() {
    Instant now = wall.instant();
    Runnable checkMayContinue =
        () -> {
          if (stopping || wall.instant().isAfter(now.plus(policy.tickPeriod()))) {
            throw new ServiceUnavailableException("The next tick continues the move.");
          }
        };
    List<MarkerPlace> places = new ArrayList<>();
    for (long start = MarkerPlace.Window.startOf(now.getEpochSecond());
        start < nearSecond();
        start += MarkerPlace.Window.SECONDS) {
      places.addAll(MarkerPlace.Window.allOf(start));
    }
    places.addAll(MarkerPlace.Log.all());
    try {
      move(all(places), false, checkMayContinue);
    } catch (ServiceUnavailableException e) { // The store's decorator reports a failed call.
      log.debug("Cancel markers remain to be moved: {}", e.getMessage());
    } finally {
      isTicking.set(false);
    }
  }

  private void move(List<MarkerRange> ranges, boolean isClosed, Runnable checkMayContinue) {
    try {
      new PackMover(
              store, policy.markerRetention(), threads, sleepers, nearSecond(), checkMayContinue)
          .move(ranges, isClosed);
    } catch (UnreadablePackException e) {
      report(e);
      throw e;
    }
  }

  private static List<MarkerRange> all(List<MarkerPlace> places) {
    return places.stream().map(MarkerRange::all).toList();
  }

  private long nearSecond() {
    return wall.instant().plus(policy.tickPeriod().multipliedBy(NEAR_TICKS)).getEpochSecond();
  }

  /** Ends the move of a tick at its next call. */
  public void stop() {
    stopping = true;
  }

  void report(UnreadablePackException unreadable) {
    if (problem().isEmpty()) {
      log.error("{}", unreadable.getMessage());
    }
    problem =
        new Problem(
            String.valueOf(unreadable.getMessage()),
            wall.instant().plus(policy.tickPeriod().multipliedBy(REPORTED_TICKS)));
  }

  /** Describes a pack that this replica recently could not read. */
  public Optional<String> problem() {
    return Optional.ofNullable(problem)
        .filter(last -> wall.instant().isBefore(last.until()))
        .map(Problem::message);
  }
}
