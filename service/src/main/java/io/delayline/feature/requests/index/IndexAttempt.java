package io.delayline.feature.requests.index;

import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** One attempt to complete an {@link IndexOperation}. It fails if any of its steps fails. */
final class IndexAttempt {
  private static final SendOutcome ABORTED =
      SendOutcome.notApplied("the id index update was aborted by an unexpected error");

  private final IndexOperation operation;
  private final Instant deadline;
  private final BooleanSupplier mayStart;
  private final Consumer<SendOutcome> onResult;
  private volatile SendOutcome outcome = SendOutcome.ACKNOWLEDGED;

  IndexAttempt(
      IndexOperation operation,
      Instant deadline,
      BooleanSupplier mayStart,
      Consumer<SendOutcome> onResult) {
    this.operation = operation;
    this.deadline = deadline;
    this.mayStart = mayStart;
    this.onResult = onResult;
  }

  IndexOperation operation() {
    return operation;
  }

  Instant deadline() {
    return deadline;
  }

  /** Returns whether the attempt takes part in the batch that starts now; otherwise it fails. */
  boolean tryStart() {
    if (!mayStart.getAsBoolean()) {
      fail("the partition is revoked");
    }
    return !hasFailed();
  }

  /** Runs a step and records its failure. */
  void run(Runnable step) {
    SendOutcome failure = ABORTED;
    boolean succeeded = false;
    try {
      step.run();
      succeeded = true;
    } catch (RuntimeException e) {
      failure = SendOutcome.notApplied(e);
    } finally { // Record the failure even after an Error.
      if (!succeeded) {
        outcome = failure;
      }
    }
  }

  void fail(String cause) {
    outcome = SendOutcome.notApplied(cause);
  }

  boolean hasFailed() {
    return outcome instanceof SendOutcome.Retriable;
  }

  void reportOutcome() {
    onResult.accept(outcome);
  }
}
