package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.SeriesContinuer.Result;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.ParallelCalls;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Reads the list of series, and passes those that can be overdue to {@link SeriesContinuer}. The
 * replica that has handled a tick sweeps, so one replica does per period. Thread-safe.
 *
 * <p>An occurrence that waits for its target repeats its claim, which shows that it is not lost. If
 * the sweep sends a later one anyway, the first of the two to be claimed skips the other: a claim
 * also refuses the sweep's copy if it was due before the latest claim was made.
 */
public final class SeriesSweep {
  /** Outlasts the drain's backoff, so that it first takes up what an outage has left in SQS. */
  private static final Duration START_DELAY = Duration.ofSeconds(35);

  /** Bounds one sweep, after which the next goes on, and the remembered times: about 10 MB. */
  private static final int MAX_SERIES = 50_000;

  private static final int PAGE_SIZE = 500;
  private static final int CONCURRENCY = 128;

  /** Removes the remembered times of stopped series. */
  private static final Duration MAX_CHECK_INTERVAL = Duration.ofDays(1);

  /** Finds the series of 0.3.0, which stores no definitions. */
  private static final Duration EMPTY_LIST_INTERVAL = Duration.ofHours(1);

  /** Another replica may make the next sweep, and then reports the problem if it remains. */
  private static final Duration PROBLEM_DURATION = Duration.ofMinutes(3);

  private record Problem(String text, long foundNanos) {}

  private final SeriesContinuer continuer;
  private final BooleanSupplier isDraining;
  private final Supplier<BiPredicate<String, SourcePartition>> waitingTargets;
  private final Host host;
  private final Sleeper sleeper;
  private final Executor oneAtATime;
  private final AtomicBoolean waiting = new AtomicBoolean();
  private volatile boolean stopping;
  private volatile Optional<Problem> problem = Optional.empty();

  // Only the running sweep uses the other fields.
  /** Saves reading an entry until its next occurrence can be overdue. */
  private final Map<RecordPosition, Instant> nextChecks = new HashMap<>();

  /** What has waited for cancels during the start delay. */
  private BiPredicate<String, SourcePartition> hasWaited = (_, _) -> false;

  private int shard;
  private Optional<IndexEntry> after = Optional.empty();
  private int cannotContinue;
  private long emptyUntilNanos;

  /**
   * @param isDraining whether this replica delivers and keeps up with the delay queue. Otherwise,
   *     series are overdue although their occurrences are stored.
   * @param waitingTargets finds the targets and partitions whose series are overdue at the moment
   *     because they wait for cancels
   */
  public SeriesSweep(
      SeriesContinuer continuer,
      BooleanSupplier isDraining,
      Supplier<BiPredicate<String, SourcePartition>> waitingTargets,
      Host host) {
    this.waitingTargets = waitingTargets;
    this.continuer = continuer;
    this.isDraining = isDraining;
    this.host = host;
    this.oneAtATime = new BoundedExecutor(host.threads(), 1);
    this.sleeper = host.newSleeper();
    this.emptyUntilNanos = nanos();
  }

  /** Starts a sweep after a delay and after the running one, unless one is already waiting. */
  public void start() {
    if (!stopping && waiting.compareAndSet(false, true)) {
      long startNanos = nanos() + START_DELAY.toNanos();
      oneAtATime.execute(() -> run(startNanos));
    }
  }

  /** Ends a running sweep after its current calls, without waiting. */
  public void stop() {
    stopping = true;
    sleeper.wake();
  }

  /** Describes the overdue series that a recent sweep of this replica could not continue. */
  public Optional<String> problem() {
    return problem
        .filter(found -> nanos() - found.foundNanos() < PROBLEM_DURATION.toNanos())
        .map(Problem::text);
  }

  private void run(long startNanos) {
    try {
      awaitStart(startNanos);
      if (!stopping
          && (nanos() - emptyUntilNanos >= 0 || continuer.store().hasStoredDefinitions())) {
        sweep();
      }
    } catch (ServiceUnavailableException e) {
      // The store's decorator reports the failure, and the next sweep reads the page again.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void awaitStart(long earliestNanos) throws InterruptedException {
    long startNanos = earliestNanos;
    hasWaited = waitingTargets.get();
    while (nanos() - startNanos < 0 && !stopping) {
      sleeper.sleep(Duration.ofSeconds(1));
      if (isDraining.getAsBoolean()) {
        hasWaited = hasWaited.or(waitingTargets.get());
      } else {
        startNanos = nanos() + START_DELAY.toNanos();
        hasWaited = (_, _) -> false;
      }
    }
    waiting.set(false);
  }

  private void sweep() throws InterruptedException {
    nextChecks.values().removeIf(host.wall().instant()::isAfter);
    cannotContinue = 0;
    int listed = 0;
    // A sweep that starts in the middle of a shard visits that shard again at the end, to read its
    // first pages.
    int shardsLeft = SeriesStore.LIST_SHARDS + (after.isPresent() ? 1 : 0);
    while (shardsLeft > 0) {
      if (stopping || listed >= MAX_SERIES || !isDraining.getAsBoolean()) {
        return;
      }
      List<IndexEntry> page = continuer.store().listShard(shard, after, PAGE_SIZE);
      check(page, host.wall().instant());
      listed += page.size();
      after = page.size() < PAGE_SIZE ? Optional.empty() : Optional.of(page.getLast());
      if (after.isEmpty()) {
        shard = (shard + 1) % SeriesStore.LIST_SHARDS;
        shardsLeft--;
      }
    }
    emptyUntilNanos = nanos() + (listed == 0 ? EMPTY_LIST_INTERVAL.toNanos() : 0);
    if (cannotContinue == 0) {
      problem = Optional.empty();
    }
  }

  private void check(List<IndexEntry> page, Instant now) throws InterruptedException {
    BiPredicate<String, SourcePartition> isWaiting = hasWaited.or(waitingTargets.get());
    List<IndexEntry> candidates =
        page.stream()
            .filter(entry ->
                mayBeOverdue(entry, now)
                    && !isWaiting.test(
                        entry.key().topic(), SourcePartition.of(entry.position().origin())))
            .toList();
    List<Result> results =
        ParallelCalls.map(
            host,
            CONCURRENCY,
            candidates,
            entry -> stopping ? SeriesContinuer.CHECK_AGAIN : continuer.check(entry, now),
            SeriesContinuer.CHECK_AGAIN);
    for (int i = 0; i < candidates.size(); i++) {
      record(candidates.get(i), results.get(i), now);
    }
  }

  private boolean mayBeOverdue(IndexEntry series, Instant now) {
    Instant first = series.scheduled().map(MessageId::due).orElse(Instant.EPOCH);
    return !now.isBefore(
        nextChecks.getOrDefault(series.position(), first.plus(SeriesContinuer.OVERDUE_AFTER)));
  }

  private void record(IndexEntry series, Result result, Instant now) {
    switch (result) {
      case Result.CheckAt(Instant time) -> {
        if (time.isAfter(now) && nextChecks.size() < MAX_SERIES) {
          nextChecks.put(
              series.position(), Collections.min(List.of(time, now.plus(MAX_CHECK_INTERVAL))));
        }
      }
      case Result.CannotContinue() -> {
        cannotContinue++;
        String text = continuer.ender().reporter().cannotContinue(series, cannotContinue);
        problem = Optional.of(new Problem(text, nanos()));
      }
    }
  }

  private long nanos() {
    return host.nanos().getAsLong();
  }
}
