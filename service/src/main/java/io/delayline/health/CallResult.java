package io.delayline.health;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.model.SendOutcome;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import java.util.List;
import java.util.Objects;

/**
 * The result of one call. A call that is not a batch has one entry.
 *
 * @param cause why the first failed entry failed; empty if none did
 * @param entrySpecific whether the service rejected only these entries, as it does an invalid
 *     record or an expired receipt handle; the next call may well succeed
 */
record CallResult(int entries, int failedEntries, String cause, boolean entrySpecific) {
  static final CallResult SUCCESS = new CallResult(1, 0, "", false);

  /** The call returned without showing whether the service works. */
  static final CallResult INCONCLUSIVE = new CallResult(0, 0, "", false);

  static CallResult failure(String cause) {
    return new CallResult(1, 1, cause, false);
  }

  static CallResult of(Throwable error) {
    if (error instanceof InvalidCheckpointException
        || error instanceof InvalidPurgeRulesException) {
      return SUCCESS; // DynamoDB responded, and its reader reports the malformed item.
    }
    return failure(Objects.requireNonNullElse(error.getMessage(), error.toString()));
  }

  static CallResult of(SendOutcome outcome) {
    return switch (outcome) {
      case SendOutcome.Settled _ -> SUCCESS;
      case SendOutcome.Retriable later -> failure(later.cause());
      case SendOutcome.PermanentFailure(var rejection) ->
          new CallResult(
              1,
              1,
              rejection.detail(),
              FailureAdvice.of(rejection.detail()) != FailureAdvice.PERMISSION);
    };
  }

  static CallResult of(List<SendOutcome> outcomes) {
    List<SendOutcome> failed =
        outcomes.stream()
            .filter(outcome -> !(outcome instanceof SendOutcome.Acknowledged))
            .toList();
    CallResult first = failed.isEmpty() ? SUCCESS : of(failed.getFirst());
    return new CallResult(outcomes.size(), failed.size(), first.cause, first.entrySpecific);
  }
}
