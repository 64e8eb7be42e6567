package io.delayline.ops.query.deadletter;

import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.RecordView;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.DeadLetterState;
import java.time.Instant;
import java.util.Optional;

/**
 * A dead letter with its state and content. The other fields are those of {@link
 * DeadLetterMetadata}.
 */
public record DeadLetterDetails(
    RecordOrigin position,
    DeadLetterState state,
    Instant time,
    String code,
    String detail,
    String origin,
    RecordView content) {
  /** Explains how to recover a slice of the S3 tier; empty for any other origin. */
  public static Optional<String> sliceAdvice(String origin) {
    // Unlike a topic name, an object key contains a slash.
    return origin.startsWith("s3-") && origin.contains("/")
        ? Optional.of(
            "The dead letter holds only a reference to records in S3. Restore the object and send"
                + " the value in Base64 to the delay queue, or produce the records again. See the"
                + " runbook lost-slice.")
        : Optional.empty();
  }

  public static DeadLetterDetails of(SourceRecord letter, DeadLetterState state, boolean payload) {
    return new DeadLetterDetails(
        letter.origin(),
        state,
        letter.timestamp(),
        TerminalText.header(letter.headers(), HeaderNames.DELAYED_ERROR),
        TerminalText.header(letter.headers(), HeaderNames.DELAYED_ERROR_DETAIL),
        TerminalText.header(letter.headers(), HeaderNames.DELAYED_ORIGIN),
        RecordView.of(letter, payload));
  }
}
