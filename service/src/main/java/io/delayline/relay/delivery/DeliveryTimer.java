package io.delayline.relay.delivery;

import io.delayline.model.DelayedMessage;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An in-memory queue that runs each task at its due millisecond. Sleeps on the monotonic clock for
 * at most a second before rereading the wall clock, so a clock step causes neither an early
 * delivery nor a long sleep. Runs no task while the clock is skewed. Thread-safe.
 */
public final class DeliveryTimer implements LoopStep {
  private static final Duration MAX_SLEEP = Duration.ofSeconds(1);
  private static final Duration SKEW_CHECK_INTERVAL = Duration.ofMillis(100);

  /**
   * Bounds an iteration, so that the liveness check does not mistake a backlog for a hang. A task
   * count would be no bound, because each task can block on a full producer buffer.
   */
  private static final Duration MAX_ITERATION = Duration.ofSeconds(1);

  /** This many tasks that were scheduled in time and run without a pause are a burst. */
  private static final int BURST_TASKS = 1_000;

  /** How long the producer typically needs to empty its buffer after the last task of a burst. */
  private static final Duration BURST_TAIL = Duration.ofMillis(100);

  /** An action on a message, scheduled for a wall-clock time. */
  public interface DueTask {
    Instant due();

    /** May be called on any thread. */
    DelayedMessage message();

    /** Called once, at or after {@link #due()}; must not throw, and blocks only briefly. */
    void fire();
  }

  /** Tasks with one due time keep their order, so bundles complete one after another. */
  private final NavigableMap<Instant, Queue<DueTask>> tasks = new TreeMap<>();

  /**
   * Tasks that were overdue when they were scheduled, in that order. They run after the others:
   * sorted by due time, a burst would keep overtaking records that can still be on time. Guarded by
   * {@link #tasks}.
   */
  private final Queue<DueTask> overdue = new ArrayDeque<>();

  private final InstantSource wall;
  private final LongSupplier nanos;
  private final ClockSkewMonitor clock;
  private final Sleeper sleeper;

  /** Guarded by {@link #tasks}. */
  private long consecutiveTasks;

  private volatile long burstEndNanos;

  /**
   * @param nanos the monotonic clock, as {@link System#nanoTime}
   * @param sleeper woken when {@link #schedule} adds a new earliest task
   */
  public DeliveryTimer(
      InstantSource wall, LongSupplier nanos, ClockSkewMonitor clock, Sleeper sleeper) {
    this.wall = wall;
    this.nanos = nanos;
    this.clock = clock;
    this.sleeper = sleeper;
    this.burstEndNanos = nanos.getAsLong();
  }

  /** Schedules a task. An overdue task runs in the next iteration. */
  public void schedule(DueTask task) {
    boolean late = task.due().isBefore(now());
    boolean first;
    synchronized (tasks) {
      if (late) {
        first = overdue.isEmpty();
        overdue.add(task);
      } else {
        first = tasks.isEmpty() || task.due().isBefore(tasks.firstKey());
        tasks.computeIfAbsent(task.due(), _ -> new ArrayDeque<>(1)).add(task);
      }
    }
    if (first) {
      sleeper.wake();
    }
  }

  /** Runs due tasks for up to a second. If none remains, sleeps until the next is due. */
  @Override
  public boolean runOnce() throws InterruptedException {
    if (!clock.isTrusted()) {
      sleeper.sleep(SKEW_CHECK_INTERVAL);
      return true;
    }
    long start = nanos.getAsLong();
    Optional<DueTask> due = takeDue(now());
    while (due.isPresent() && fireIfStillDue(due.get())) {
      if (nanos.getAsLong() - start >= MAX_ITERATION.toNanos()) {
        return true;
      }
      due = takeDue(now());
    }
    sleeper.sleep(untilNext(now()));
    return true;
  }

  private Instant now() {
    return clock.capped(wall.instant());
  }

  private boolean fireIfStillDue(DueTask task) {
    boolean stillDue = clock.isTrusted() && !now().isBefore(task.due());
    if (stillDue) {
      task.fire();
    } else {
      schedule(task); // the clock was stepped between the two readings
    }
    return stillDue;
  }

  /** Removes one task at a time, so that a task that throws does not lose the others. */
  private Optional<DueTask> takeDue(Instant now) {
    synchronized (tasks) {
      var earliest = tasks.firstEntry();
      if (earliest == null || earliest.getKey().isAfter(now)) {
        consecutiveTasks = 0;
        return Optional.ofNullable(overdue.poll());
      }
      consecutiveTasks++;
      if (consecutiveTasks % BURST_TASKS == 0) {
        burstEndNanos = nanos.getAsLong() + BURST_TAIL.toNanos();
      }
      DueTask task = earliest.getValue().remove();
      if (earliest.getValue().isEmpty()) {
        tasks.pollFirstEntry();
      }
      return Optional.of(task);
    }
  }

  /**
   * Whether a burst that was received before its due time is being sent. Overdue tasks do not
   * count: their rate depends on how soon earlier bundles are deleted.
   */
  public boolean isInBurst() {
    return nanos.getAsLong() - burstEndNanos < 0;
  }

  private Duration untilNext(Instant now) {
    synchronized (tasks) {
      if (!overdue.isEmpty()) {
        return Duration.ZERO;
      }
      if (tasks.isEmpty()) {
        return MAX_SLEEP;
      }
      Duration next = Duration.between(now, tasks.firstKey());
      return next.compareTo(MAX_SLEEP) < 0 ? next : MAX_SLEEP;
    }
  }

  /** Removes and returns the matching tasks without running them. */
  public List<DueTask> removeMatching(Predicate<DueTask> filter) {
    synchronized (tasks) {
      List<DueTask> taken = snapshot().stream().filter(filter).toList();
      Set<DueTask> removed = Set.copyOf(taken);
      tasks.values().forEach(queue -> queue.removeAll(removed));
      tasks.values().removeIf(Queue::isEmpty);
      overdue.removeAll(removed);
      return taken;
    }
  }

  /** Whether a matching message is scheduled. Evaluates the predicate outside the lock. */
  public boolean contains(Predicate<DelayedMessage> filter) {
    return snapshot().stream().map(DueTask::message).anyMatch(filter);
  }

  private List<DueTask> snapshot() {
    synchronized (tasks) {
      return Stream.concat(tasks.values().stream().flatMap(Queue::stream), overdue.stream())
          .toList();
    }
  }

  public int size() {
    synchronized (tasks) {
      return tasks.values().stream().mapToInt(Queue::size).sum() + overdue.size();
    }
  }
}
