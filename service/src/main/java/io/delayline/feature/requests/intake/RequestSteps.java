package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.decide.CancelHandler;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.series.DefinitionWriter;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.IntakeStep;
import java.util.Optional;

/**
 * Creates the {@link RequestStep} of each record that needs one, for a replica and for the test
 * relay.
 *
 * @param definitions empty if no record defines a series
 */
public record RequestSteps(
    CancelHandler cancels, IdIndexer indexer, Optional<DefinitionWriter> definitions) {
  /** Returns the step for a record whose progress nobody tracks. */
  public IntakeStep stepFor(IntakeStep.Context record) {
    return stepFor(record, RequestStep.Tracker.NONE);
  }

  IntakeStep stepFor(IntakeStep.Context record, RequestStep.Tracker tracker) {
    return record.decoded() instanceof DecodedRecord.NeedsStep
        ? new RequestStep(this, tracker, record)
        : IntakeStep.NONE;
  }
}
