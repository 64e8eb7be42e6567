package io.delayline.relay.drain;

import io.delayline.model.SendOutcome;
import io.delayline.runtime.InFlightBudget;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * Reserves the memory for a bundle's records before they are kept. Bundles that do not fit stay
 * encoded and leased, and are opened earliest first as memory is released. Thread-safe.
 */
public final class DecodeQueue {
  /** Further bundles return to SQS, where other replicas can receive them. */
  private static final int MAX_WAITING = 1_000;

  private static final int CROWDING_BUNDLES = 4;

  private final InFlightBudget drainBudget;
  private final InFlightBudget budget;
  private final Executor executor;
  private final List<WaitingBundle> waiting = new ArrayList<>();
  private long waitingBytes;

  /**
   * @param drainBudget is charged for the encoded bundles
   * @param budget the part of that budget for the decoded records
   * @param executor opens each waiting bundle on a thread of its own
   */
  public DecodeQueue(InFlightBudget drainBudget, InFlightBudget budget, Executor executor) {
    this.drainBudget = drainBudget;
    this.budget = budget;
    this.executor = executor;
  }

  /**
   * Reserves memory for records that were just decoded. The caller must then call {@link
   * #unreserve}.
   */
  synchronized boolean tryReserve(long bytes) {
    return waiting.isEmpty() && budget.tryAcquire(1, bytes);
  }

  /** Whether a few bundles of this decoded size would fill the budget, and hold up all others. */
  boolean wouldBeCrowdedBy(long bytes) {
    return bytes > budget.maxBytes() / CROWDING_BUNDLES;
  }

  synchronized boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  /** Opens the bundle once its memory is reserved. Opening must call {@link #unreserve}. */
  void add(WaitingBundle bundle) {
    List<WaitingBundle> excess = new ArrayList<>();
    synchronized (this) {
      waiting.add(bundle);
      waiting.sort(Comparator.comparing(WaitingBundle::due));
      waitingBytes += bundle.footprint();
      drainBudget.acquire(0, bundle.footprint());
      while (waiting.size() > MAX_WAITING || waitingBytes > budget.maxBytes()) {
        excess.add(remove(waiting.size() - 1));
      }
    }
    excess.forEach(each -> each.lease().completeAll(SendOutcome.notApplied("memory is full")));
    openWaiting();
  }

  void unreserve(long bytes) {
    release(1, bytes);
  }

  /** Charges the actual size of decoded records. */
  void acquire(int records, long bytes) {
    budget.acquire(records, bytes);
  }

  void release(int records, long bytes) {
    budget.release(records, bytes);
    openWaiting();
  }

  /** Opens the waiting bundles that fit now. */
  void openWaiting() {
    for (var next = reserveNext(); next.isPresent(); next = reserveNext()) {
      WaitingBundle bundle = next.get();
      try {
        executor.execute(bundle::open);
      } catch (RejectedExecutionException e) {
        budget.release(1, bundle.decodedBytes());
        bundle.lease().completeAll(SendOutcome.notApplied("stopping"));
      }
    }
  }

  private synchronized Optional<WaitingBundle> reserveNext() {
    return !waiting.isEmpty() && budget.tryAcquire(1, waiting.getFirst().decodedBytes())
        ? Optional.of(remove(0))
        : Optional.empty();
  }

  private WaitingBundle remove(int index) {
    WaitingBundle bundle = waiting.remove(index);
    waitingBytes -= bundle.footprint();
    drainBudget.release(0, bundle.footprint());
    return bundle;
  }
}
