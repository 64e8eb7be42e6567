package io.delayline.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs tasks on another executor, limiting the number and the total size of the running tasks. A
 * task starts while neither limit is reached, so the last one may exceed the size limit. Waiting
 * tasks start by deadline and then in submission order; those without a deadline come first. They
 * run even if that executor has been shut down by then.
 */
public final class BoundedExecutor implements Executor {
  /**
   * Work that is due later than this keeps its submission order. Sorting it would gain nothing, and
   * the last task to finish would hold back the commit of all the others.
   */
  private static final Duration DEADLINE_HORIZON = Duration.ofMinutes(5);

  private record Task(
      Runnable body, long bytes, Instant deadline, boolean distant, long sequence) {}

  private final Executor executor;
  private final IntSupplier maxTasks;
  private final Consumer<Runnable> runner;
  private final InFlightBudget running;
  private final AtomicLong submitted = new AtomicLong();
  private final Queue<Task> waiting =
      new PriorityQueue<>(Comparator.comparing(Task::deadline).thenComparingLong(Task::sequence));
  private volatile boolean distantPaused;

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
    this(executor, maxTasks, maxBytes, Runnable::run);
  }

  private BoundedExecutor(
      Executor executor, IntSupplier maxTasks, long maxBytes, Consumer<Runnable> runner) {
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
    submit(new Task(task, 0, Instant.MIN, false, submitted.getAndIncrement()));
  }

  /** Returns a view for tasks that should start before {@code due}. */
  public Executor dueAt(Instant due, Instant now) {
    return task -> execute(task, 0, due, now);
  }

  /**
   * Runs a task with a deadline, which counts {@code bytes} against the size limit until it ends.
   */
  public void execute(Runnable body, long bytes, Instant due, Instant now) {
    Instant horizon = now.plus(DEADLINE_HORIZON);
    boolean distant = due.isAfter(horizon);
    submit(new Task(body, bytes, distant ? horizon : due, distant, submitted.getAndIncrement()));
  }

  /** Stops or resumes starting the tasks that are due beyond the horizon. */
  public void pauseDistantTasks(boolean paused) {
    distantPaused = paused;
    startWaiting();
  }

  private void submit(Task task) {
    if (admitOrEnqueue(task)) {
      try {
        executor.execute(() -> run(task));
      } catch (RejectedExecutionException e) {
        running.release(1, task.bytes());
        startWaiting();
        throw e;
      }
    } else if (distantPaused) {
      startWaiting(); // The task may only be waiting behind paused ones.
    }
  }

  private void run(Task first) {
    @Nullable Task task = first;
    try {
      while (task != null) {
        runner.accept(task.body());
        running.release(1, task.bytes());
        task = admitNext();
        startWaiting(); // one large task can free capacity for several small ones
      }
    } finally {
      if (task != null) {
        running.release(1, task.bytes());
        startWaiting();
      }
    }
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
    if (!mayStart(task) || !waiting.isEmpty()) {
      waiting.add(task);
      return false;
    }
    running.acquire(1, task.bytes());
    return true;
  }

  private synchronized @Nullable Task admitNext() {
    Task next = !waiting.isEmpty() && mayStart(waiting.element()) ? waiting.remove() : null;
    if (next != null) {
      running.acquire(1, next.bytes());
    }
    return next;
  }

  private boolean mayStart(Task task) {
    return running.records() < maxTasks.getAsInt()
        && !running.isFull()
        && !(distantPaused && task.distant());
  }
}
