package io.delayline.relay.intake;

import io.delayline.runtime.InFlightBudget;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Keeps records that wait for DynamoDB from exhausting intake's memory budget. There are three
 * quotas: for large payloads waiting to be stored, for payloads refetched for delivery, and for
 * messages waiting for their {@link IntakeStep}. A payload that exceeds its quota is evicted and
 * later refetched from Kafka. The payload of a waiting record without a message is always evicted.
 * Thread-safe.
 */
public final class IntakeMemoryManager {
  /** Each quota is the intake budget divided by this. */
  private static final int QUOTA_DIVISOR = 4;

  private final InFlightBudget budget;
  private final InFlightBudget storageQuota;
  private final InFlightBudget deliveryQuota;
  private final InFlightBudget stepQuota;
  private final RecordReader reader;
  private final AtomicInteger evictedCount = new AtomicInteger();
  private final AtomicInteger stalledByTable = new AtomicInteger();

  public IntakeMemoryManager(InFlightBudget budget, RecordReader reader) {
    this.budget = budget;
    this.storageQuota = budget.share(QUOTA_DIVISOR);
    this.deliveryQuota = budget.share(QUOTA_DIVISOR);
    this.stepQuota = budget.share(QUOTA_DIVISOR);
    this.reader = reader;
  }

  /** Returns whether a large record holds or obtains quota until its payload is stored. */
  boolean tryReserveForStorage(InFlightRecord inFlight) {
    return inFlight.hasQuota() || inFlight.tryReserve(storageQuota);
  }

  /** Returns whether a record to be refetched obtains quota until it is delivered. */
  boolean tryReserveForDelivery(InFlightRecord inFlight) {
    return inFlight.tryReserve(deliveryQuota);
  }

  /**
   * Evicts the payload of a record that waits for its step, unless it is needed and fits the quota.
   */
  void admitWaitingForTable(InFlightRecord inFlight) {
    boolean needed = inFlight.decoded().messageToDeliver().isPresent();
    if (!inFlight.isEvicted()
        && !(needed && (inFlight.hasQuota() || inFlight.tryReserve(stepQuota)))) {
      evict(inFlight);
    }
  }

  /** Counts a record that cannot be settled without the table, until it is released. */
  void onTableFailure(InFlightRecord inFlight) {
    stalledByTable.addAndGet(inFlight.markStalledByTable() ? 1 : 0);
  }

  boolean hasRecordsStalledByTable() {
    return stalledByTable.get() > 0;
  }

  void evict(InFlightRecord inFlight) {
    long before = inFlight.footprint();
    inFlight.evictPayload();
    budget.release(1, before - inFlight.footprint());
    evictedCount.incrementAndGet();
  }

  /**
   * Refetches an evicted payload.
   *
   * @return false if the delay topic no longer has the record
   * @throws io.delayline.model.ServiceUnavailableException if Kafka is unavailable
   */
  boolean refetch(InFlightRecord inFlight) {
    var found = reader.read(inFlight.source().origin()).filter(inFlight::matchesEvicted);
    found.ifPresent(record -> {
      budget.acquire(1, record.footprint() - inFlight.footprint());
      evictedCount.decrementAndGet();
      inFlight.restorePayload(record);
    });
    return found.isPresent();
  }

  /** Releases the budget and quota of a settled or dropped record. */
  void release(InFlightRecord inFlight) {
    int loaded = inFlight.isEvicted() ? 0 : 1;
    inFlight.releaseQuota();
    budget.release(loaded, inFlight.footprint());
    evictedCount.addAndGet(loaded - 1);
    if (inFlight.wasStalledByTable()) {
      stalledByTable.decrementAndGet();
    }
  }

  int evictedCount() {
    return evictedCount.get();
  }
}
