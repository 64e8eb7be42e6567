package io.delayline.feature.requests.log;

import io.delayline.feature.requests.check.CancelMarkerResolver;
import io.delayline.feature.requests.check.PageReader;
import io.delayline.feature.requests.marker.MarkerGroup;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.UnreadablePackException;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves packed markers from the log to the keys of their due seconds, on each tick. No delivery
 * waits for a move: a replica reads whatever the ticks have left where it is. A window that has
 * ended is not moved any more, and expires. Thread-safe.
 */
public final class CancelLog {
  private static final Logger log = LoggerFactory.getLogger(CancelLog.class);

  /** Ticks move the windows that start within this many tick periods. */
  public static final int NEAR_TICKS = 10;

  /** An unreadable pack is reported for this many tick periods after it was last found. */
  private static final int REPORTED_TICKS = 5;

  private static final int MAX_UNDECIDED_KEYS = 10_000;
  private static final int MAX_FAILED_READS = 3;

  private record Problem(String message, Instant until) {}

  private final MarkerStore store;
  private final InstantSource wall;
  private final Supplier<Sleeper> sleepers;
  private final Executor threads;
  private final CancelPolicy policy;
  private final AtomicBoolean isTicking = new AtomicBoolean();

  /** The sort keys of the undecided packs that this replica's last move found. */
  private Set<String> undecided = Set.of();

  private volatile boolean stopping;
  private volatile @Nullable Problem problem;

  public CancelLog(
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
   * Moves the packs of the near windows and of the log. Stops reading shortly before the next tick,
   * so that the replica that receives that tick does not move the same packs.
   */
  private void moveAhead() {
    Instant now = wall.instant();
    Instant deadline = now.plus(policy.tickPeriod().multipliedBy(9).dividedBy(10));
    long nearSecond = now.plus(policy.tickPeriod().multipliedBy(NEAR_TICKS)).getEpochSecond();
    var reader = new PageReader(rangesToMove(now, nearSecond), store::read, threads, sleepers);
    var writer = new PackWriter(wall, sleepers, () -> stopping);
    var mover = new PackMover(store, policy, writer, sleepers, nearSecond);
    Set<String> abandoned = undecided;
    undecided = new HashSet<>();
    try {
      int failedReads = 0;
      while (!reader.isDone()
          && failedReads < MAX_FAILED_READS
          && !stopping
          && wall.instant().isBefore(deadline)) {
        List<MarkerPack> packs = new ArrayList<>();
        failedReads = tryReadRound(reader, packs) ? 0 : failedReads + 1;
        // This order spreads the deletes of each flush over the partition keys.
        packs.sort(Comparator.comparingInt(pack -> pack.sortKey().hashCode()));
        packs.forEach(pack -> move(pack, abandoned, mover));
      }
      mover.flush();
    } catch (ServiceUnavailableException e) { // The store's decorator reports a failed call.
      log.debug("Cancel markers remain to be moved: {}", e.getMessage());
    } finally {
      isTicking.set(false);
    }
  }

  private static List<MarkerRange> rangesToMove(Instant now, long nearSecond) {
    List<MarkerPlace> places = new ArrayList<>();
    for (long start = MarkerPlace.Window.startOf(now.getEpochSecond());
        start < nearSecond;
        start += MarkerPlace.Window.SECONDS) {
      places.addAll(MarkerPlace.Window.allOf(start));
    }
    places.addAll(MarkerPlace.Log.all());
    return places.stream().map(MarkerRange::all).toList();
  }

  private boolean tryReadRound(PageReader reader, List<MarkerPack> found) {
    try {
      reader.readRound(page -> {
        page.packs().stream().filter(pack -> dueGroupOf(pack).isEmpty()).forEach(found::add);
        Optional<MarkerGroup> skipped =
            page.packs().isEmpty() ? Optional.empty() : dueGroupOf(page.packs().getLast());
        return skipped.isEmpty()
            ? page.next()
            : page.next().flatMap(rest -> rest.skipTo(skipped.get().end()));
      });
      return true;
    } catch (ServiceUnavailableException e) {
      log.debug("Reading cancel markers for a move failed: {}", e.getMessage());
      return false;
    }
  }

  /**
   * Returns the group of a pack that has recently become due, and so is not moved yet. The replicas
   * can take minutes to read a group, and would then read and cache its markers twice.
   */
  private Optional<MarkerGroup> dueGroupOf(MarkerPack pack) {
    long now = wall.instant().getEpochSecond();
    long since = now - policy.tickPeriod().multipliedBy(NEAR_TICKS).toSeconds();
    return MarkerGroup.of(pack.place(), pack.sortKey())
        .filter(group -> since < group.firstSecond() && group.firstSecond() <= now);
  }

  /**
   * Leaves an undecided pack to its writer, unless the last move has found it too. Deciding it is
   * always safe, because the cancels of a pack that does not take effect are repeated.
   */
  private void move(MarkerPack pack, Set<String> abandoned, PackMover mover) {
    try {
      if (pack.state() != MarkerState.ASKED || abandoned.contains(pack.sortKey())) {
        mover.add(new CancelMarkerResolver(store).decide(pack));
      } else if (undecided.size() < MAX_UNDECIDED_KEYS) {
        undecided.add(pack.sortKey());
      }
    } catch (UnreadablePackException e) {
      report(e);
    }
  }

  /** Ends the move of a tick at its next call. */
  public void stop() {
    stopping = true;
  }

  /** Lists a pack that a reader or a move cannot read as a problem. */
  public void report(UnreadablePackException unreadable) {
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
