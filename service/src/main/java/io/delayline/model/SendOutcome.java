package io.delayline.model;

import java.time.Duration;
import java.util.Optional;

/**
 * The result of sending one entry to Kafka, SQS or DynamoDB. Unless it is {@link Settled}, the
 * sender remains responsible for the entry.
 */
public sealed interface SendOutcome {
  /** The sender is no longer responsible for the entry. */
  sealed interface Settled extends SendOutcome {}

  /** The destination has durably accepted the entry. */
  record Acknowledged() implements Settled {}

  /** Why a message was deliberately not sent. No adapter returns this. */
  enum Dropped implements Settled {
    CANCELLED,
    PURGED,
    /** Another copy of the message is responsible for it. */
    DUPLICATE
  }

  /**
   * A transient failure.
   *
   * @param cause a description for logs
   * @param unknown whether the send may have taken effect, as after a timeout or a broken
   *     connection; a retry can then create a duplicate
   * @param retryAfter the remaining time of a wait whose end is known
   * @param deadLetterFault present if a dead letter has failed. Records with the same target and
   *     the same fault can be expected to succeed at the same time.
   */
  record Retriable(
      String cause,
      boolean unknown,
      Optional<Duration> retryAfter,
      Optional<String> deadLetterFault)
      implements SendOutcome {
    public Retriable(String cause, boolean unknown) {
      this(cause, unknown, Optional.empty(), Optional.empty());
    }

    public Retriable withDeadLetterFault(String fault) {
      return new Retriable(cause, unknown, retryAfter, Optional.of(fault));
    }
  }

  /** A failure that no retry can fix. The entry is dead-lettered with this rejection. */
  record PermanentFailure(Rejection rejection) implements SendOutcome {}

  SendOutcome ACKNOWLEDGED = new Acknowledged();

  /** Returns a retriable failure that certainly had no effect. */
  static Retriable notApplied(String cause) {
    return new Retriable(cause, false);
  }

  /** Like {@link #notApplied(String)}, for work that has thrown an exception. */
  static Retriable notApplied(RuntimeException cause) {
    Optional<Duration> retryAfter =
        cause instanceof ShortWaitException wait ? Optional.of(wait.remaining()) : Optional.empty();
    return new Retriable(String.valueOf(cause.getMessage()), false, retryAfter, Optional.empty());
  }

  /** Returns a retriable failure that may have taken effect. */
  static Retriable unknownOutcome(String cause) {
    return new Retriable(cause, true);
  }
}
