package io.delayline.ops.deadletter;

import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.Optional;

/**
 * How one dead letter is resent.
 *
 * @param upTo the position up to which it may cancel messages; empty if that is unknown
 * @param timestamp the timestamp of the original, if it is needed and known
 * @param superseded whether a later request in the same resend cancels its message
 */
record PlannedResend(
    DeadLetterMetadata letter,
    Optional<RecordPosition> upTo,
    Optional<Instant> timestamp,
    boolean superseded) {}
