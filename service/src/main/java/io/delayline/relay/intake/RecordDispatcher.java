package io.delayline.relay.intake;

import io.delayline.codec.BundlePacker;
import io.delayline.feature.requests.cancel.CancelHandler;
import io.delayline.feature.requests.cancel.CancelRequest;
import io.delayline.feature.requests.cancel.CancellationCheck;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.DefinitionWriter;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryPath;
import io.delayline.model.Rejection;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.park.RowParker;
import io.delayline.relay.payload.PayloadStorage;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.InFlightBudget;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Routes polled records to the delivery timer, the delay queue, the table or the dead-letter topic,
 * through {@link CancelSteps} and {@link LargePayloadSteps} where they need them. {@link
 * RecordOutcomes} ends each step. A retried record is routed again, because its due time has come
 * closer. Thread-safe.
 */
public final class RecordDispatcher {
  /** A batch that fails this soon after another was stored is no sign of an outage. */
  private static final Duration SPORADIC_FAILURE_WINDOW = Duration.ofSeconds(5);

  private final DeliveryTimer timer;
  private final MessageDeliverer deliverer;
  private final CancellationCheck cancellationCheck;
  private final Route.Limits limits;
  private final IntakeMemoryManager memory;
  private final InstantSource wall;
  private final AccumulatorRouter batchRouter;
  private final PayloadRefetcher refetcher;
  private final RecordOutcomes outcomes;
  private final CancelSteps cancelSteps;
  private final LargePayloadSteps largePayloads;
  private final LongSupplier nanos;
  private volatile long sporadicUntilNanos;

  /**
   * Creates an idle dispatcher.
   *
   * @param parkingSlots bounds the records being written to the table. Further long delays overflow
   *     to the queue, so that a slow table cannot use up the memory that short delays need.
   */
  public RecordDispatcher(
      DeliveryTimer timer,
      QueueWriter queue,
      BundlePacker packer,
      RowParker parker,
      RowPacker rows,
      InFlightBudget parkingSlots,
      PayloadStorage payloads,
      MessageDeliverer deliverer,
      CancellationCheck cancellationCheck,
      CancelHandler cancelHandler,
      IdIndexer indexer,
      DefinitionWriter definitions,
      Route.Limits limits,
      IntakeMemoryManager memory,
      InstantSource wall,
      LongSupplier nanos,
      SendExecutors executors) {
    this.timer = timer;
    this.deliverer = deliverer;
    this.cancellationCheck = cancellationCheck;
    this.limits = limits;
    this.memory = memory;
    this.wall = wall;
    this.nanos = nanos;
    this.sporadicUntilNanos = nanos.getAsLong();
    this.outcomes = new RecordOutcomes(memory, new DispatchRetryQueue(nanos), wall, limits.lead());
    this.batchRouter =
        new AccumulatorRouter(
            new BatchSink.QueueSink(packer, queue),
            new BatchSink.TableSink(rows, parker, false),
            new BatchSink.TableSink(rows, parker, true),
            parkingSlots,
            limits.lead(),
            executors,
            this::onBatchResult);
    this.refetcher =
        new PayloadRefetcher(
            memory,
            executors.payloadReads(),
            limits,
            wall,
            nanos,
            record -> dispatch(List.of(record)),
            outcomes);
    this.cancelSteps =
        new CancelSteps(
            cancelHandler,
            indexer,
            new EarlyRequests(indexer, nanos),
            definitions,
            memory,
            outcomes,
            this::nextStep);
    this.largePayloads =
        new LargePayloadSteps(
            payloads, executors.payloadWrites(), wall, memory, refetcher, outcomes, this::nextStep);
  }

  /** Routes the records without waiting for acknowledgements. */
  void dispatch(List<InFlightRecord> records) {
    List<InFlightRecord> toQueue = new ArrayList<>();
    List<InFlightRecord> toTable = new ArrayList<>();
    Instant now = wall.instant();
    for (InFlightRecord record : records) {
      switch (record.decoded()) {
        case DecodedRecord.Rejected(Rejection rejection) -> deadLetter(record, rejection);
        case DecodedRecord.Indexed(IndexEntry entry, _) -> cancelSteps.index(record, entry);
        case DecodedRecord.Cancellation(CancelRequest request, _) ->
            cancelSteps.cancel(record, request);
        case DecodedRecord.Accepted _ when record.isEvicted() -> refetcher.add(record);
        case DecodedRecord.Accepted _ when record.mustStoreDefinition() ->
            cancelSteps.storeDefinition(record);
        case DecodedRecord.Accepted(DelayedMessage message) -> {
          switch (Route.of(message.due(), now, limits)) {
            case Route.Hold _ when record.canBeHeld() -> holdUntilDue(record);
            case Route.Hold _, Route.Delay _ -> toQueue.add(record);
            case Route.Park _ -> toTable.add(record);
          }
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
    cancelSteps.dropUnowned(released);
  }

  EarlyRequests earlyRequests() {
    return cancelSteps.early();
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

  /** Checks for cancellation before the wait, so that the check does not delay the delivery. */
  private void holdUntilDue(InFlightRecord record) {
    if (!outcomes.begin(record, RecordState.HELD)) {
      return;
    }
    deliverer.prefetchMetadata(record.message());
    cancellationCheck.check(
        record.message(),
        verdict -> {
          switch (verdict) {
            case CancellationCheck.CancelVerdict.NotCancelled() ->
                timer.schedule(new HeldRecord(record, record.message(), this::deliver));
            case CancellationCheck.CancelVerdict.Cancelled() ->
                onDeliveryResult(record, SendOutcome.Dropped.CANCELLED);
            case CancellationCheck.CancelVerdict.CheckFailed(String cause) ->
                onDeliveryResult(record, SendOutcome.notApplied(cause));
          }
        });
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
    } else {
      onFinalDestinationResult(record, outcome);
    }
  }

  private void deadLetter(InFlightRecord record, Rejection rejection) {
    if (outcomes.begin(record, RecordState.DELIVERING)) {
      deliverer.reject(
          DeadLetter.of(record.source(), rejection),
          outcome -> onFinalDestinationResult(record, outcome));
    }
  }

  private void onFinalDestinationResult(InFlightRecord record, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.Settled) {
      largePayloads.delete(record);
    }
    outcomes.settleOrRetry(record, outcome);
  }

  private void enqueue(List<InFlightRecord> records) {
    batchRouter.addForQueue(beginBatching(records), wall.instant(), this::waitsForIntake);
  }

  /**
   * Under overload, small sends for these messages would take the calls that their cancels need.
   */
  private boolean waitsForIntake(DelayedMessage message) {
    return cancellationCheck.holdsBack(message.dueSecond())
        && CancellationCheck.canBeCancelled(message)
        && message.due().isBefore(wall.instant());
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
