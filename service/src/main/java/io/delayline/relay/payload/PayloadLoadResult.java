package io.delayline.relay.payload;

import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;

/** The result of loading a large record's payload. */
public sealed interface PayloadLoadResult {
  /** The complete message. The caller must release its memory after the send. */
  record Loaded(DelayedMessage message) implements PayloadLoadResult {}

  /** The chunks were deleted, so a duplicate of this message has already been settled. */
  record AlreadySettled() implements PayloadLoadResult {}

  /** The load can be retried, for example after a DynamoDB failure or by a newer release. */
  record RetryLoad(String cause) implements PayloadLoadResult {}

  /** The payload is corrupt or has expired. */
  record Unrecoverable(Rejection rejection) implements PayloadLoadResult {}
}
