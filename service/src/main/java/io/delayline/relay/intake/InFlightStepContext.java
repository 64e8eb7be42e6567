package io.delayline.relay.intake;

import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Presents a record to its {@link IntakeStep}. The record is {@link RecordState#WAITING} until the
 * step begins a call, so a revocation does not wait for a backlog of steps.
 *
 * @param dispatch receives a record that has further work
 */
record InFlightStepContext(
    InFlightRecord record, RecordOutcomes outcomes, Consumer<InFlightRecord> dispatch)
    implements IntakeStep.Context {
  @Override
  public SourceRecord source() {
    return record.source();
  }

  @Override
  public DecodedRecord decoded() {
    return record.decoded();
  }

  @Override
  public boolean tryBegin() {
    return record.tryEnter(RecordState.RUNNING_STEP);
  }

  @Override
  public Runnable deferSettlement() {
    return record.deferSettlement()::open;
  }

  @Override
  public void allowEviction() {
    outcomes.memory().admitWaitingForTable(record);
  }

  @Override
  public void markStalled() {
    outcomes.memory().onTableFailure(record);
  }

  @Override
  public void proceed(Optional<DecodedRecord> next) {
    if (next.isPresent()) {
      record.become(next.get());
      dispatch.accept(record);
    } else {
      outcomes.settleOrRetry(record, SendOutcome.ACKNOWLEDGED);
    }
  }

  @Override
  public void retry() {
    outcomes.retry(record);
  }

  @Override
  public void retryAfter(Duration delay) {
    outcomes.retryAfter(record, delay);
  }
}
