package io.delayline.relay.queue;

import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.InFlightBudget;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Lets small table writes share BatchWriteItem calls, earliest deadline first. An item does not
 * linger if it is urgent, or if it follows a quiet period. Thread-safe.
 *
 * @param <T> an item, which is also the content of its entry
 */
public abstract class DeadlineBatcher<T> extends LingeringBatcher<T, T> {
  /** The limit of BatchWriteItem. */
  public static final int MAX_WRITES = 25;

  /** An item with more time than this can spare a linger, and still has time for retries. */
  private static final Duration URGENT = Duration.ofSeconds(2);

  private static final Duration QUIET = Duration.ofSeconds(1);

  private final BoundedExecutor calls;
  private final InstantSource wall;
  private volatile Instant lastAdded = Instant.EPOCH;

  protected DeadlineBatcher(BoundedExecutor calls, Executor lingerTimer, InstantSource wall) {
    super(calls, lingerTimer, new InFlightBudget(2 * MAX_WRITES, Long.MAX_VALUE));
    this.calls = calls;
    this.wall = wall;
  }

  protected abstract Instant deadline(T item);

  /** Returns in whose turn the item may be written. A call takes the first turn of any item. */
  protected String owner(T item) {
    return BoundedExecutor.NO_OWNER;
  }

  /** Returns how many writes the item needs at the moment. */
  protected int writes(T item) {
    return 1;
  }

  /** Adds an item without blocking. */
  public final void add(T item) {
    Instant now = wall.instant();
    boolean wasQuiet = now.isAfter(lastAdded.plus(QUIET));
    lastAdded = now;
    add(List.of(item), 0);
    Instant deadline = deadline(item);
    // Missed deadlines show a backlog, which smaller calls would only lengthen.
    boolean isUrgent = deadline.isBefore(now.plus(URGENT)) && !deadline.isBefore(now);
    if (wasQuiet || isUrgent) {
      flushNow();
    }
  }

  @Override
  protected final List<List<BatchEntry<T, T>>> pack(List<T> items) {
    List<List<BatchEntry<T, T>>> batches = new ArrayList<>();
    int filled = 0;
    for (T item : items.stream().sorted(Comparator.comparing(this::deadline)).toList()) {
      int writes = writes(item);
      if (batches.isEmpty() || filled + writes > MAX_WRITES) {
        batches.add(new ArrayList<>());
        filled = 0;
      }
      batches.getLast().add(new BatchEntry<>(item, List.of(item)));
      filled += writes;
    }
    return batches;
  }

  @Override
  protected final Executor executorFor(List<BatchEntry<T, T>> batch) {
    Map<String, Instant> deadlines = new HashMap<>();
    contents(batch).forEach(item -> deadlines.putIfAbsent(owner(item), deadline(item)));
    return calls.dueAt(deadlines, wall.instant());
  }
}
