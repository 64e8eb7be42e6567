package io.delayline.relay.intake;

import io.delayline.model.DeadLetter;
import io.delayline.model.DeliveryPath;
import io.delayline.model.Rejection;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.MessageHandler;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Routes polled records to the delivery timer, the delay queue, the table or the dead-letter topic,
 * through their {@link IntakeStep} and {@link LargePayloadSteps} where they need them. {@link
 * RecordOutcomes} ends each step. A retried record is routed again, because its due time has come
 * closer. Thread-safe.
 */
public final class RecordDispatcher {
  /** A batch that fails this soon after another was stored is no sign of an outage. */
  private static final Duration SPORADIC_FAILURE_WINDOW = Duration.ofSeconds(5);

  private final DeliveryTimer timer;
  private final MessageDeliverer deliverer;
  private final IntakeExtension extension;
  private final Optional<MessageHandler> handler;
  private final Route.Limits limits;
  private final IntakeMemoryManager memory;
  private final InstantSource wall;
  private final AccumulatorRouter batchRouter;
  private final PayloadRefetcher refetcher;
  private final RecordOutcomes outcomes;
  private final LargePayloadSteps largePayloads;
  private final LongSupplier nanos;
  private volatile long sporadicUntilNanos;

  public RecordDispatcher(
      DeliveryTimer timer,
      MessageDeliverer deliverer,
      IntakeWriters writers,
      IntakeExtension extension,
      Optional<MessageHandler> handler,
      Route.Limits limits,
      IntakeMemoryManager memory,
      Host host) {
    this.timer = timer;
    this.deliverer = deliverer;
    this.extension = extension;
    this.handler = handler;
    this.limits = limits;
    this.memory = memory;
    this.wall = host.wall();
    this.nanos = host.nanos();
    this.sporadicUntilNanos = nanos.getAsLong();
    this.outcomes = new RecordOutcomes(memory, new DispatchRetryQueue(nanos), wall, limits.lead());
    this.batchRouter = writers.newRouter(limits.lead(), this::onBatchResult);
    SendExecutors executors = writers.executors();
    this.refetcher =
        new PayloadRefetcher(
            memory,
            executors.payloadReads(),
            limits,
            wall,
            nanos,
            record -> dispatch(List.of(record)),
            outcomes);
    this.largePayloads =
        new LargePayloadSteps(
            writers.payloads(),
            executors.payloadWrites(),
            wall,
            memory,
            refetcher,
            outcomes,
            this::nextStep);
  }

  /** Routes the records without waiting for acknowledgements. */
  void dispatch(List<InFlightRecord> records) {
    List<InFlightRecord> toQueue = new ArrayList<>();
    List<InFlightRecord> toTable = new ArrayList<>();
    Instant now = wall.instant();
    for (InFlightRecord record : records) {
      if (record.decoded() instanceof DecodedRecord.Rejected(Rejection rejection)) {
        deadLetter(record, rejection);
      } else if (record.decoded() instanceof DecodedRecord.Accepted && record.needsRefetch()) {
        refetcher.add(record);
      } else if (!record.step().startNext()) {
        switch (Route.of(record.message().due(), now, limits)) {
          case Route.Hold _ when record.canBeHeld() -> holdUntilDue(record);
          case Route.Hold _, Route.Delay _ -> toQueue.add(record);
          case Route.Park _ -> toTable.add(record);
        }
      }
    }
    boolean overflow = batchRouter.isParkingFull();
    batchRouter.addForTable(beginBatching(toTable), overflow);
    enqueue(toQueue);
  }

  /** Routes a record again after a step that prepared it, because the step took time. */
  private void nextStep(InFlightRecord record) {
    record.releaseQuota();
    dispatch(List.of(record));
  }

  /** Dispatches the records whose backoff has elapsed, and resumes refetching payloads. */
  void retryDue() {
    List<InFlightRecord> due = outcomes.takeDue();
    if (!due.isEmpty()) {
      dispatch(due);
    }
    refetcher.readNext();
  }

  /** Stops the waiting work for partitions that this replica no longer owns. */
  void dropUnowned(Collection<SourcePartition> released) {
    refetcher.dropUnowned();
    extension.onReleased(released);
  }

  IntakeExtension extension() {
    return extension;
  }

  InFlightRecord newRecord(
      SourceRecord source, AssignedPartitions.PartitionState assignment, DecodedRecord decoded) {
    return new InFlightRecord(source, assignment, decoded, handler);
  }

  IntakeStep.Context contextOf(InFlightRecord record) {
    return new InFlightStepContext(record, outcomes, this::nextStep);
  }

  /** Returns whether further long delays would overflow to the queue. */
  boolean isParkingFull() {
    return batchRouter.isParkingFull();
  }

  /** Returns whether a record that found the table unavailable is still unsettled. */
  boolean isStalledByTable() {
    return memory.hasRecordsStalledByTable();
  }

  /** Returns the number of records whose payload is evicted. */
  int evictedCount() {
    return memory.evictedCount();
  }

  /** Submits the accumulated records without waiting for the linger time. */
  void flush() {
    batchRouter.flush();
  }

  /**
   * Moves the records of these partitions from the delivery timer to the queue, from which any
   * replica can deliver them on time during the rebalance.
   */
  void enqueueHeld(Collection<SourcePartition> partitions) {
    enqueue(
        timer
            .removeMatching(entry ->
                entry instanceof HeldRecord held && partitions.contains(held.record().partition()))
            .stream()
            .map(entry -> ((HeldRecord) entry).record())
            .toList());
  }

  /** Asks the gate before the wait, so that the check does not delay the delivery. */
  private void holdUntilDue(InFlightRecord record) {
    if (!outcomes.begin(record, RecordState.HELD)) {
      return;
    }
    deliverer.prefetchMetadata(record.message());
    deliverer
        .gate()
        .admit(
            record.message(),
            rejection -> {
              if (rejection.isEmpty()) {
                timer.schedule(new HeldRecord(record, record.message(), this::deliver));
              } else { // It waits in SQS, where a failing dead-letter topic blocks no partition.
                onDeliveryResult(record, SendOutcome.notApplied(rejection.get().detail()));
              }
            },
            outcome -> onDeliveryResult(record, outcome));
  }

  private void deliver(InFlightRecord record) {
    if (outcomes.begin(record, RecordState.DELIVERING)) {
      deliverer.deliver(
          record.message(),
          DeliveryPath.HELD,
          record.possibleDuplicate(),
          outcome -> onDeliveryResult(record, outcome));
    }
  }

  /** A record that cannot be delivered now moves to the delay queue without backoff. */
  private void onDeliveryResult(InFlightRecord record, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.Retriable failure) {
      record.onDeliveryFailure(failure);
      record.releaseQuota();
      outcomes.retryAfter(record, Duration.ZERO);
      return;
    }
    if (outcome instanceof SendOutcome.Settled) {
      largePayloads.delete(record);
    }
    outcomes.settleOrRetry(record, outcome);
  }

  /** A dead letter that fails waits in the delay queue, so that it blocks no partition. */
  private void deadLetter(InFlightRecord record, Rejection rejection) {
    if (outcomes.begin(record, RecordState.DELIVERING)) {
      deliverer.reject(
          DeadLetter.of(record.source(), rejection),
          outcome -> {
            if (outcome instanceof SendOutcome.Retriable) {
              record.becomeWaitingDeadLetter(rejection, wall.instant());
            }
            onDeliveryResult(record, outcome);
          });
    }
  }

  private void enqueue(List<InFlightRecord> records) {
    batchRouter.addForQueue(beginBatching(records), wall.instant(), extension::waitsAnyway);
  }

  /** Returns the records that can be batched now. Large records store their payload first. */
  private List<InFlightRecord> beginBatching(List<InFlightRecord> records) {
    List<InFlightRecord> ready = new ArrayList<>();
    for (InFlightRecord record : records) {
      if (largePayloads.mustStore(record)) {
        largePayloads.store(record);
      } else if (outcomes.begin(record, RecordState.BATCHED)) {
        ready.add(record);
      }
    }
    return ready;
  }

  /**
   * Only an outage lengthens the backoff. One unlucky record would block its partition's commit.
   */
  private void onBatchResult(List<InFlightRecord> records, SendOutcome outcome) {
    long now = nanos.getAsLong();
    if (outcome instanceof SendOutcome.Acknowledged) {
      sporadicUntilNanos = now + SPORADIC_FAILURE_WINDOW.toNanos();
    } else if (now - sporadicUntilNanos < 0) {
      records.forEach(InFlightRecord::resetFailures);
    }
    for (InFlightRecord record : records) {
      if (outcome instanceof SendOutcome.Acknowledged) {
        deliverer.countPossibleDuplicates(record.possibleDuplicate() ? 1 : 0);
      } else {
        record.onWriteFailure(outcome, records.size() > 1);
      }
      outcomes.settleOrRetry(record, outcome);
    }
  }
}
