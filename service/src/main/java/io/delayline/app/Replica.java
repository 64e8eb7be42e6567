package io.delayline.app;

import io.delayline.model.DurationFormat;
import io.delayline.runtime.Host;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.ReplicaLifecycle.LifecycleState;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and supervises a replica's loops, and stops them in order. */
final class Replica {
  private static final Logger log = LoggerFactory.getLogger(Replica.class);

  /**
   * Call timeouts keep every iteration far below this limit. A health check every 10 s detects a
   * stall within a minute.
   */
  static final Duration STALL_TIMEOUT = Duration.ofSeconds(45);

  /** The part of the shutdown budget reserved for releasing leases, flushing and closing. */
  private static final Duration CLOSE_RESERVE = Duration.ofSeconds(4);

  /** The part of the remaining budget reserved for the final commit and leaving the group. */
  private static final Duration COMMIT_RESERVE = Duration.ofSeconds(6);

  private static final Duration DRAIN_POLL_INTERVAL = Duration.ofMillis(20);

  interface CloseAction {
    void close(Duration timeout) throws InterruptedException;
  }

  /**
   * The loops, grouped by shutdown order.
   *
   * @param sources accept new work and stop first; the first must be the Kafka intake loop
   * @param workers finish accepted work and stop last
   */
  record LoopGroups(List<WorkerLoop> sources, List<WorkerLoop> workers) {
    List<WorkerLoop> all() {
      return Stream.concat(sources.stream(), workers.stream()).toList();
    }
  }

  /**
   * The stage operations that shutdown needs.
   *
   * @param stopWaitingWork stops starting work on ticks and on waiting bundles
   * @param commit hands the partitions over and leaves the group
   * @param unfinished counts the leased bundles and the rows to roll back, which would be
   *     duplicated
   * @param releaseLeases makes the remaining bundles visible to other replicas
   */
  record StageControls(
      Runnable stopWaitingWork,
      CloseAction commit,
      IntSupplier unfinished,
      Runnable releaseLeases) {}

  private final LoopGroups loops;
  private final StageControls stages;
  private final List<CloseAction> closeActions;
  private final ReplicaLifecycle lifecycle;
  private final Host host;
  private final LongSupplier nanos;
  private final Sleeper sleeper;

  /**
   * @param closeActions run last during shutdown, in order
   */
  Replica(
      LoopGroups loops,
      StageControls stages,
      List<CloseAction> closeActions,
      ReplicaLifecycle lifecycle,
      Host host) {
    this.loops = loops;
    this.stages = stages;
    this.closeActions = closeActions;
    this.lifecycle = lifecycle;
    this.host = host;
    this.nanos = host.nanos();
    this.sleeper = host.newSleeper();
    loops
        .all()
        .forEach(loop -> lifecycle.addReadinessCheck(() -> loop.unreadyReason(STALL_TIMEOUT)));
  }

  void start() {
    loops.all().forEach(WorkerLoop::start);
    lifecycle.enter(LifecycleState.RUNNING);
  }

  /** Describes a dead or stalled loop, if there is one. */
  Optional<String> livenessFailure() {
    return loops.all().stream()
        .filter(loop -> loop.died() || loop.stalled(STALL_TIMEOUT))
        .findFirst()
        .flatMap(loop -> loop.unreadyReason(STALL_TIMEOUT));
  }

  /** Blocks until a stop is requested or a loop dies. */
  void supervise() throws InterruptedException {
    while (!lifecycle.awaitStop(Duration.ofSeconds(1))) {
      loops.all().stream()
          .filter(WorkerLoop::died)
          .findFirst()
          .flatMap(loop -> loop.unreadyReason(STALL_TIMEOUT))
          .ifPresent(lifecycle::fail);
    }
  }

  /**
   * Within the budget: stops accepting work, commits, delivers due messages, releases the remaining
   * leases and closes the clients.
   */
  void stop(Duration budget) {
    long deadline = nanos.getAsLong() + budget.toNanos();
    Duration drainTime = max(budget.minus(CLOSE_RESERVE), budget.dividedBy(2));
    long drainDeadline = nanos.getAsLong() + drainTime.toNanos();
    lifecycle.enter(LifecycleState.STOPPING);
    loops.sources().forEach(WorkerLoop::stop);
    stages.stopWaitingWork().run();
    step("intake", () -> loops.sources().getFirst().await(remaining(drainDeadline)));
    step("commit", () -> commit(drainDeadline));
    for (WorkerLoop source : loops.sources()) {
      step("receive", () -> source.await(remaining(drainDeadline)));
    }
    step("drain", () -> awaitUnfinished(drainDeadline));
    step(
        "release leases",
        () ->
            runWithTimeout(
                "release leases",
                remaining(deadline).dividedBy(2),
                timeout -> stages.releaseLeases().run()));
    loops.workers().forEach(WorkerLoop::stop);
    for (CloseAction action : closeActions) {
      step("close", () -> runWithTimeout("close clients", remaining(deadline), action));
    }
    lifecycle.enter(LifecycleState.STOPPED);
  }

  /** Waits for in-flight records, leaving time for the commit itself. */
  private void commit(long deadline) throws InterruptedException {
    runWithTimeout(
        "commit offsets",
        remaining(deadline),
        timeout -> stages.commit().close(max(timeout.minus(COMMIT_RESERVE), timeout.dividedBy(2))));
  }

  private void awaitUnfinished(long deadline) throws InterruptedException {
    while (stages.unfinished().getAsInt() > 0 && deadline - nanos.getAsLong() > 0) {
      sleeper.sleep(DRAIN_POLL_INTERVAL);
    }
  }

  /** Runs the action on its own thread, so that it can be abandoned on timeout. */
  private void runWithTimeout(String name, Duration timeout, CloseAction action)
      throws InterruptedException {
    Host.ThreadHandle running = host.start("stop", () -> step(name, () -> action.close(timeout)));
    if (!running.await(timeout)) {
      log.warn(
          "Shutdown step '{}' timed out after {}. Shutdown continues, and other replicas repeat the"
              + " unfinished work, possibly with duplicates. If this recurs, check the latency of"
              + " Kafka and SQS or raise DELAYLINE_SHUTDOWN_BUDGET.",
          name,
          DurationFormat.of(timeout));
      running.interrupt();
    }
  }

  /** Logs a failure, so that the remaining shutdown steps still run. */
  private static void step(String name, ShutdownStep step) {
    try {
      step.run();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      log.warn(
          "Shutdown step '{}' failed. Shutdown continues, and other replicas repeat the unfinished"
              + " work, possibly with duplicates. If this recurs, report it with this stack trace.",
          name,
          e);
    }
  }

  private interface ShutdownStep {
    void run() throws InterruptedException;
  }

  private Duration remaining(long deadline) {
    return max(Duration.ofMillis(1), Duration.ofNanos(deadline - nanos.getAsLong()));
  }

  private static Duration max(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }
}
