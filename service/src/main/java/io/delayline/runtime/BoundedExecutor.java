package io.delayline.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.IntSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on another executor, limiting the number and the total size of the running tasks. A
 * task starts while neither limit is reached, so the last one may exceed the size limit. Waiting
 * tasks without a deadline start first, and the others in the order of a {@link FairQueue}. They
 * run even if that executor has been shut down by then.
 */
public final class BoundedExecutor implements Executor {
  /**
   * Work that is due later than this keeps its submission order. Sorting it would gain nothing, and
   * the last task to finish would hold back the commit of all the others.
   */
  private static final Duration DEADLINE_HORIZON = Duration.ofMinutes(5);

  /** The owner of the tasks that name none. */
  public static final String NO_OWNER = "";

  /**
   * @param deadlines by owner; empty for a task without a deadline
   */
  private record Task(Runnable body, long bytes, Map<String, Instant> deadlines, Instant horizon) {
    boolean distant() {
      return !deadlines.isEmpty() && Collections.min(deadlines.values()).isAfter(horizon);
    }

    Map<String, Instant> cappedDeadlines() {
      Map<String, Instant> capped = new TreeMap<>(deadlines); // Sorted, for a reproducible order.
      capped.replaceAll((_, due) -> due.isAfter(horizon) ? horizon : due);
      return capped;
    }
  }

  private final Executor executor;
  private final IntSupplier maxTasks;

  /** Runs a task, and returns the nanoseconds that it took. */
  private final ToLongFunction<Runnable> runner;

  private final InFlightBudget running;
  private final Queue<Task> withoutDeadline = new ArrayDeque<>();
  private final FairQueue<Task> withDeadline = new FairQueue<>();
  private final List<Task> paused = new ArrayList<>();
  private boolean pausesDistant;

  /** Limits only the number of running tasks, which must be at least 1. */
  public BoundedExecutor(Executor executor, int maxTasks) {
    this(executor, () -> maxTasks, Long.MAX_VALUE);
    if (maxTasks < 1) {
      throw new IllegalArgumentException("at least one task must run, not " + maxTasks);
    }
  }

  /**
   * Takes a task limit that the running tasks may change. It must always be at least 1.
   *
   * @param maxBytes total size at which further tasks wait, at least 1
   */
  public BoundedExecutor(Executor executor, IntSupplier maxTasks, long maxBytes) {
    this(executor, maxTasks, maxBytes, BoundedExecutor::runUntimed);
  }

  private BoundedExecutor(
      Executor executor, IntSupplier maxTasks, long maxBytes, ToLongFunction<Runnable> runner) {
    this.executor = executor;
    this.runner = runner;
    this.maxTasks = maxTasks;
    this.running = new InFlightBudget(Long.MAX_VALUE, maxBytes);
  }

  /** Runs fewer tasks at once while they are slow, and never more than the current ceiling. */
  public static BoundedExecutor adaptive(
      Executor executor, AdaptiveConcurrencyLimit limit, IntSupplier ceiling) {
    return new BoundedExecutor(
        executor,
        () -> Math.min(limit.get(), ceiling.getAsInt()),
        Long.MAX_VALUE,
        limit::measureTask);
  }

  @Override
  public void execute(Runnable task) {
    submit(new Task(task, 0, Map.of(), Instant.MAX));
  }

  /** Returns a view for tasks that should start before {@code due}. */
  public Executor dueAt(Instant due, Instant now) {
    return task -> execute(task, 0, due, now);
  }

  /** Returns a view for tasks that do work for these owners, each of which has its own deadline. */
  public Executor dueAt(Map<String, Instant> deadlines, Instant now) {
    return task -> execute(task, 0, deadlines, now);
  }

  /**
   * Runs a task with a deadline, which counts {@code bytes} against the size limit until it ends.
   */
  public void execute(Runnable body, long bytes, Instant due, Instant now) {
    execute(body, bytes, Map.of(NO_OWNER, due), now);
  }

  private void execute(Runnable body, long bytes, Map<String, Instant> deadlines, Instant now) {
    submit(new Task(body, bytes, deadlines, now.plus(DEADLINE_HORIZON)));
  }

  /** Counts a unit of an owner's work until {@link #removeBacklog}. */
  public synchronized void addBacklog(String owner, Instant written) {
    withDeadline.addBacklog(owner, written);
  }

  public synchronized void removeBacklog(String owner) {
    withDeadline.removeBacklog(owner);
  }

  /** Stops or resumes starting the tasks that are due beyond the horizon. */
  public void pauseDistantTasks(boolean pauses) {
    synchronized (this) {
      pausesDistant = pauses;
      if (!pauses) {
        paused.forEach(task -> withDeadline.add(task, task.cappedDeadlines()));
        paused.clear();
      }
    }
    startWaiting();
  }

  private void submit(Task task) {
    if (admitOrEnqueue(task)) {
      try {
        executor.execute(() -> run(task));
      } catch (RejectedExecutionException e) {
        release(task, 0);
        startWaiting();
        throw e;
      }
    }
  }

  private void run(Task first) {
    @Nullable Task task = first;
    try {
      while (task != null) {
        release(task, runner.applyAsLong(task.body()));
        task = admitNext();
        startWaiting(); // one large task can free capacity for several small ones
      }
    } finally {
      if (task != null) {
        release(task, 0);
        startWaiting();
      }
    }
  }

  private static long runUntimed(Runnable task) {
    task.run();
    return 0;
  }

  private void startWaiting() {
    for (Task next = admitNext(); next != null; next = admitNext()) {
      Task task = next;
      try {
        executor.execute(() -> run(task));
      } catch (RejectedExecutionException e) {
        run(task);
      }
    }
  }

  private synchronized boolean admitOrEnqueue(Task task) {
    if (pausesDistant && task.distant()) {
      paused.add(task);
    } else if (withoutDeadline.isEmpty() && withDeadline.isEmpty() && hasRoom()) {
      running.acquire(1, task.bytes());
      return true;
    } else if (task.deadlines().isEmpty()) {
      withoutDeadline.add(task);
    } else {
      withDeadline.add(task, task.cappedDeadlines());
    }
    return false;
  }

  private synchronized @Nullable Task admitNext() {
    if ((withoutDeadline.isEmpty() && withDeadline.isEmpty()) || !hasRoom()) {
      return null;
    }
    Task next = withoutDeadline.isEmpty() ? withDeadline.poll() : withoutDeadline.remove();
    while (next != null && pausesDistant && next.distant()) {
      withDeadline.finish(next, 0);
      paused.add(next);
      next = withDeadline.poll();
    }
    if (next != null) {
      running.acquire(1, next.bytes());
    }
    return next;
  }

  private synchronized void release(Task task, long nanos) {
    running.release(1, task.bytes());
    withDeadline.finish(task, nanos);
  }

  private boolean hasRoom() {
    return running.records() < maxTasks.getAsInt() && !running.isFull();
  }
}
