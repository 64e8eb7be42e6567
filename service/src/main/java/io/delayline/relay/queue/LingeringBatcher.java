package io.delayline.relay.queue;

import io.delayline.model.SendOutcome;
import io.delayline.runtime.InFlightBudget;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Collects items so that they share batch calls. A flush is submitted after the linger time, or as
 * soon as the flush size is reached. Items keep accumulating until it runs, so a slow destination
 * gets fuller calls. Every item gets one outcome, even if packing or the call throws, or the
 * replica closes. Thread-safe.
 *
 * @param <T> an item
 * @param <C> the content of one entry of a call, which may hold several items
 */
public abstract class LingeringBatcher<T, C> {
  /** One entry of a call, and the items that share its outcome. */
  public record BatchEntry<T, C>(C content, List<T> items) {}

  private final Executor calls;
  private final Executor lingerTimer;
  private final InFlightBudget accumulated;
  private List<T> waiting = new ArrayList<>();

  /** Counts flushes, so that the linger timer of items that were sent early does nothing. */
  private long generation;

  /**
   * @param calls runs flushes and calls, with bounded concurrency
   * @param lingerTimer runs a short task after the linger time, even if the replica has closed
   * @param flushSize an empty budget for this batcher alone; filling it ends the linger time
   */
  protected LingeringBatcher(Executor calls, Executor lingerTimer, InFlightBudget flushSize) {
    this.calls = calls;
    this.lingerTimer = lingerTimer;
    this.accumulated = flushSize;
  }

  /**
   * Packs the items into entries, with one list for each call. It owns those that it leaves out.
   */
  protected abstract List<List<BatchEntry<T, C>>> pack(List<T> items);

  /** Makes one call and returns an outcome per entry, in order. */
  protected abstract List<SendOutcome> call(List<BatchEntry<T, C>> batch);

  protected final List<C> contents(List<BatchEntry<T, C>> batch) {
    return batch.stream().map(BatchEntry::content).toList();
  }

  protected abstract void onOutcome(List<T> items, SendOutcome outcome);

  /** Runs just before a call and returns the entries to send. It owns those that it leaves out. */
  protected List<BatchEntry<T, C>> admit(List<BatchEntry<T, C>> batch) {
    return batch;
  }

  /** Adds items without blocking. They count against the flush size with these bytes in total. */
  protected final void add(List<T> items, long bytes) {
    if (items.isEmpty()) {
      return;
    }
    boolean first;
    boolean filled;
    long current;
    synchronized (this) {
      first = waiting.isEmpty();
      boolean wasFull = !first && accumulated.isFull();
      waiting.addAll(items);
      accumulated.acquire(items.size(), bytes);
      filled = !wasFull && accumulated.isFull();
      current = generation;
    }
    if (filled) {
      submitFlush(current);
    } else if (first) {
      executeOrFail(lingerTimer, () -> submitFlush(current), current);
    }
  }

  /** Ends the linger time of the waiting items. */
  public final void flushNow() {
    long current;
    synchronized (this) {
      if (waiting.isEmpty()) {
        return;
      }
      current = generation;
    }
    submitFlush(current);
  }

  private void submitFlush(long ofGeneration) {
    executeOrFail(calls, () -> flush(removeWaiting(ofGeneration)), ofGeneration);
  }

  private void executeOrFail(Executor executor, Runnable task, long ofGeneration) {
    try {
      executor.execute(task);
    } catch (RejectedExecutionException e) {
      onOutcome(removeWaiting(ofGeneration), SendOutcome.notApplied("stopping"));
    }
  }

  private synchronized List<T> removeWaiting(long ofGeneration) {
    if (ofGeneration != generation) {
      return List.of();
    }
    List<T> removed = waiting;
    waiting = new ArrayList<>();
    accumulated.release(accumulated.records(), accumulated.bytes());
    generation++;
    return removed;
  }

  private void flush(List<T> items) {
    List<List<BatchEntry<T, C>>> batches;
    try {
      batches = pack(items);
    } catch (RuntimeException | Error e) {
      if (e instanceof RuntimeException && items.size() > 1) { // one bad item must not fail others
        runForAll(items, item -> flush(List.of(item)));
        return;
      }
      onOutcome(items, SendOutcome.notApplied("packing failed: " + e));
      throw e;
    }
    runForAll(batches, this::submit);
  }

  /** Submits the call for a batch that is already packed. */
  public final void submit(List<BatchEntry<T, C>> batch) {
    try {
      executorFor(batch).execute(() -> send(admit(batch)));
    } catch (RejectedExecutionException e) {
      runForAll(batch, entry -> onOutcome(entry.items(), SendOutcome.notApplied("stopping")));
    }
  }

  /** By default, calls start in the order of their submission. */
  protected Executor executorFor(List<BatchEntry<T, C>> batch) {
    return calls;
  }

  private void send(List<BatchEntry<T, C>> batch) {
    List<SendOutcome> outcomes = new ArrayList<>();
    try {
      if (!batch.isEmpty()) {
        outcomes.addAll(call(batch));
      }
    } finally { // Report every outcome even after an Error.
      while (outcomes.size() < batch.size()) {
        outcomes.add(SendOutcome.unknownOutcome("the call was aborted by an unexpected error"));
      }
      runForAll(
          IntStream.range(0, batch.size()).boxed().toList(),
          i -> onOutcome(batch.get(i).items(), outcomes.get(i)));
    }
  }

  /** Runs the action for every element even if it throws, and then throws its first exception. */
  protected static <E> void runForAll(List<E> elements, Consumer<E> action) {
    RuntimeException first = null;
    for (E element : elements) {
      try {
        action.accept(element);
      } catch (RuntimeException e) {
        first = first == null ? e : first;
      }
    }
    if (first != null) {
      throw first;
    }
  }
}
