package io.delayline.intake;

import io.delayline.cancel.CancelHandler;
import io.delayline.cancel.CancelRequest;
import io.delayline.index.IdIndexer;
import io.delayline.index.IndexEntry;
import io.delayline.model.SendOutcome;
import io.delayline.series.DefinitionWriter;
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
    DefinitionWriter definitions,
    IntakeMemoryManager memory,
    RecordOutcomes outcomes,
    Consumer<InFlightRecord> next) {
  void cancel(InFlightRecord record, CancelRequest request) {
    memory.admitWaitingForTable(record);
    handler.handle(
        request,
        () -> record.tryEnter(RecordState.INDEXING_OR_CANCELLING),
        outcome -> onCancelResult(record, outcome),
        record.deferSettlement()::open);
  }

  private void onCancelResult(InFlightRecord record, SendOutcome outcome) {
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
    indexer.submit(
        record.indexOperation(indexer, entry),
        () -> record.tryEnter(RecordState.INDEXING_OR_CANCELLING),
        outcome -> onIndexResult(record, outcome));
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
