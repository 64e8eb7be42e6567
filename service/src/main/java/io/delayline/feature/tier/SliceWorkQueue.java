package io.delayline.feature.tier;

import io.delayline.model.SendOutcome;
import io.delayline.model.SliceReference;
import io.delayline.relay.BundleHandler;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Tuning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Runs the {@link SliceResolver} for received references, earliest due time first, with bounded
 * concurrency and memory. Messages that it cannot hold return to SQS. Thread-safe.
 */
public final class SliceWorkQueue {
  private static final int MAX_RUNNING = 4;
  private static final int MAX_WAITING = 64;

  /** The record, its encoded form and the compressor's buffer. */
  private static final long ENCODING_COPIES = 3;

  private record ReceivedSlices(
      List<SliceReference> slices, BundleHandler.Lease lease, Instant firstDue, long footprint) {}

  private final SliceResolver resolver;
  private final InFlightBudget running;
  private final Executor executor;
  private final List<ReceivedSlices> waiting = new ArrayList<>();
  private boolean stopping;

  /**
   * @param maxFootprint the memory for decoded slices, in bytes
   * @param executor runs each task on its own thread
   */
  public SliceWorkQueue(SliceResolver resolver, long maxFootprint, Executor executor) {
    this.resolver = resolver;
    this.running = new InFlightBudget(MAX_RUNNING, maxFootprint);
    this.executor = executor;
  }

  /** Takes over one SQS message without blocking, and completes its lease exactly once. */
  public void submit(List<SliceReference> slices, BundleHandler.Lease lease) {
    Instant firstDue = Collections.min(slices.stream().map(SliceReference::firstDue).toList());
    long footprint = slices.stream().mapToLong(SliceWorkQueue::memoryFor).sum();
    synchronized (this) {
      waiting.add(new ReceivedSlices(slices, lease, firstDue, footprint));
      waiting.sort(Comparator.comparing(ReceivedSlices::firstDue));
    }
    startWaiting();
    releaseExcess();
  }

  /** A record that exceeds a slice cannot be encoded again in small groups, as others are. */
  private static long memoryFor(SliceReference slice) {
    return slice.footprint() * (slice.footprint() > Tuning.SLICE_FOOTPRINT ? ENCODING_COPIES : 1);
  }

  /**
   * Releases the waiting messages. Running work finishes, because repeating it causes duplicates.
   */
  public void stop() {
    synchronized (this) {
      stopping = true;
    }
    releaseExcess();
  }

  private void releaseExcess() {
    List<ReceivedSlices> excess = new ArrayList<>();
    synchronized (this) {
      while (waiting.size() > (stopping ? 0 : MAX_WAITING)) {
        excess.add(waiting.removeLast());
      }
    }
    excess.forEach(
        work -> work.lease().complete(SendOutcome.notApplied("the replica is busy or stopping")));
  }

  private void startWaiting() {
    for (var next = admitNext(); next.isPresent(); next = admitNext()) {
      ReceivedSlices work = next.get();
      try {
        executor.execute(() -> run(work));
      } catch (RejectedExecutionException e) {
        complete(work, SendOutcome.notApplied("stopping"));
      }
    }
  }

  private synchronized Optional<ReceivedSlices> admitNext() {
    return !stopping && !waiting.isEmpty() && running.tryReserve(1, waiting.getFirst().footprint())
        ? Optional.of(waiting.removeFirst())
        : Optional.empty();
  }

  private void run(ReceivedSlices work) {
    SendOutcome outcome = SendOutcome.unknownOutcome("resolving the references was aborted");
    try {
      outcome = resolver.resolve(work.slices(), work.lease());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      complete(work, outcome);
      startWaiting();
    }
  }

  private void complete(ReceivedSlices work, SendOutcome outcome) {
    running.unreserve(1, work.footprint());
    work.lease().complete(outcome);
  }
}
