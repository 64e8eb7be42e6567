package io.delayline.relay.payload;

import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Deletes the chunks of settled large records in the background. Pauses after each chunk, because a
 * delete consumes as much write capacity as a put. Best effort: TTL removes any chunk left behind.
 * Thread-safe.
 */
public final class PayloadDeleter {
  /** Further chunks are left to TTL. */
  private static final int MAX_QUEUED_CHUNKS = 100_000;

  /**
   * The deletion schedule.
   *
   * @param enabled false to leave all chunks to TTL
   * @param next runs a task after a short pause
   * @param afterFailure runs a task after a longer pause, because the table may be throttled
   */
  public record DeletionSchedule(boolean enabled, Executor next, Executor afterFailure) {}

  private final ChunkStore store;
  private final DeletionSchedule pacing;
  private final PayloadMetrics metrics;
  private final Queue<ChunkKey> waiting = new ArrayDeque<>();
  private boolean running;

  public PayloadDeleter(ChunkStore store, DeletionSchedule pacing, PayloadMetrics metrics) {
    this.store = store;
    this.pacing = pacing;
    this.metrics = metrics;
  }

  /** Queues a message's chunks for deletion. Call only once the payload is no longer needed. */
  public void deleteAsync(DelayedMessage delivered) {
    if (pacing.enabled() && delivered.chunks().isPresent() && add(delivered.chunks().get())) {
      scheduleNext(pacing.next());
    }
  }

  /** Returns whether the caller must start the deletion task. */
  private synchronized boolean add(ChunkReference chunks) {
    for (int number = 0; number < chunks.count(); number++) {
      if (waiting.size() < MAX_QUEUED_CHUNKS) {
        waiting.add(new ChunkKey(chunks.id(), number));
      } else {
        metrics.leftToTtl.increment();
      }
    }
    boolean mustStart = !running;
    running = true;
    return mustStart;
  }

  private void scheduleNext(Executor executor) {
    try {
      executor.execute(this::deleteNext);
    } catch (RejectedExecutionException e) { // shutting down; TTL removes the rest
      synchronized (this) {
        running = false;
      }
    }
  }

  private void deleteNext() {
    Optional<ChunkKey> next = take();
    if (next.isPresent()) {
      boolean removed = delete(next.get()) instanceof SendOutcome.Acknowledged;
      (removed ? metrics.deleted : metrics.leftToTtl).increment();
      scheduleNext(removed ? pacing.next() : pacing.afterFailure());
    }
  }

  private synchronized Optional<ChunkKey> take() {
    Optional<ChunkKey> next = Optional.ofNullable(waiting.poll());
    running = next.isPresent();
    return next;
  }

  private SendOutcome delete(ChunkKey key) {
    try {
      return store.delete(key);
    } catch (RuntimeException e) { // the adapter violated its contract
      return SendOutcome.unknownOutcome(e.toString());
    }
  }
}
