package io.delayline.relay.intake;

import io.delayline.feature.requests.cancel.CancelHandler;
import io.delayline.feature.requests.cancel.CancelRequest;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexOperation;
import io.delayline.feature.requests.series.DefinitionWriter;
import io.delayline.model.SendOutcome;
import io.delayline.relay.headers.DecodedRecord;
import java.util.Collection;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The steps that update the id index and decide cancels. A record is {@link RecordState#WAITING}
 * until an executor starts its first step, so a revocation does not wait for a backlog.
 * Thread-safe.
 *
 * @param next receives a record that has further steps, such as the message of a replacement
 */
record CancelSteps(
    CancelHandler handler,
    IdIndexer indexer,
    EarlyRequests early,
    DefinitionWriter definitions,
    IntakeMemoryManager memory,
    RecordOutcomes outcomes,
    Consumer<InFlightRecord> next) {
  void cancel(InFlightRecord record, CancelRequest request) {
    memory.admitWaitingForTable(record);
    handler.handle(
        request,
        () -> record.tryEnter(RecordState.INDEXING_OR_CANCELLING),
        outcome -> onCancelResult(record, request, outcome),
        record.deferSettlement()::open);
  }

  private void onCancelResult(InFlightRecord record, CancelRequest request, SendOutcome outcome) {
    // A cancel for a closed second only reads its result, which can take minutes.
    if (outcome instanceof SendOutcome.Acknowledged
        || handler.decider().isClosed(request.subject())) {
      record.markApplied();
    }
    if (outcome instanceof SendOutcome.Retriable) {
      memory.onTableFailure(record);
    }
    if (outcome instanceof SendOutcome.Acknowledged && record.acceptReplacement()) {
      next.accept(record);
    } else {
      outcomes.settleOrRetry(record, outcome);
    }
  }

  void index(InFlightRecord record, IndexEntry entry) {
    IndexOperation operation = record.indexOperation(indexer, entry);
    BooleanSupplier mayStart = () -> record.tryEnter(RecordState.INDEXING_OR_CANCELLING);
    Consumer<SendOutcome> onResult =
        outcome -> {
          if (!operation.mayStillCancel() && !hasFurtherRequest(record)) {
            record.markApplied();
          }
          onIndexResult(record, outcome);
        };
    early.claim(
        record,
        wasApplied -> {
          if (wasApplied && !indexer.unanswered().remove(entry) && mayStart.getAsBoolean()) {
            operation.skip();
            record.markApplied();
            onIndexResult(record, SendOutcome.ACKNOWLEDGED);
            return;
          }
          if (wasApplied) {
            operation.markWritten(); // It has found nothing so far, and looks once more.
          }
          indexer.submit(operation, mayStart, onResult);
        });
  }

  private static boolean hasFurtherRequest(InFlightRecord record) {
    return record.decoded() instanceof DecodedRecord.Indexed(_, var next)
        && next.filter(step -> !(step instanceof DecodedRecord.Accepted)).isPresent();
  }

  void dropUnowned(Collection<SourcePartition> released) {
    early.dropUnowned();
    released.forEach(each -> indexer.unanswered().forget(each.topic(), each.partition()));
  }

  /** Evicts only after a failure: in a mere burst, back-pressure is cheaper than refetching. */
  private void onIndexResult(InFlightRecord record, SendOutcome outcome) {
    if (!(outcome instanceof SendOutcome.Acknowledged)) {
      memory.onIndexFailure(record);
      outcomes.retry(record);
    } else if (record.continueAfterIndexing()) {
      next.accept(record);
    } else {
      outcomes.settleOrRetry(record, outcome);
    }
  }

  /** Stores a definition before its first occurrence, so that the series can survive its loss. */
  void storeDefinition(InFlightRecord record) {
    definitions.write(
        record.message(),
        () -> record.tryEnter(RecordState.INDEXING_OR_CANCELLING),
        outcome -> {
          if (outcome instanceof SendOutcome.Acknowledged) {
            record.markDefinitionStored();
            next.accept(record);
          } else {
            memory.onIndexFailure(record);
            outcomes.retry(record);
          }
        });
  }
}
