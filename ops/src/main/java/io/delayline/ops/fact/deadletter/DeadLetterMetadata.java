package io.delayline.ops.fact.deadletter;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.relay.headers.InstantParser;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A dead letter's metadata, escaped for display.
 *
 * @param position position in the dead-letter topic
 * @param time timestamp in the dead-letter topic
 * @param code the {@code delayed-error} code
 * @param origin position of the rejected record
 * @param target the requested target topic; empty if there is none
 * @param id the {@code delay-id}; the origin for a record without one
 * @param due the {@code delay-until} time, if any
 * @param bytes size of key, value and headers
 * @param record identifies the rejected record; not escaped
 */
public record DeadLetterMetadata(
    RecordOrigin position,
    Instant time,
    String code,
    String detail,
    String origin,
    String target,
    String id,
    Optional<Instant> due,
    long bytes,
    RejectedRecord record) {
  /** Parses a dead letter; returns empty for other records, such as resend markers. */
  public static Optional<DeadLetterMetadata> of(SourceRecord record) {
    if (!isDeadLetter(record)) {
      return Optional.empty();
    }
    List<Header> headers = HeaderNormalizer.effective(record.headers());
    String origin = TerminalText.header(headers, HeaderNames.DELAYED_ORIGIN);
    String id = TerminalText.header(headers, HeaderNames.ID);
    return Optional.of(
        new DeadLetterMetadata(
            record.origin(),
            record.timestamp(),
            TerminalText.header(headers, HeaderNames.DELAYED_ERROR),
            TerminalText.header(headers, HeaderNames.DELAYED_ERROR_DETAIL),
            origin,
            TerminalText.header(headers, HeaderNames.TOPIC),
            id.isEmpty() ? origin : id,
            InstantParser.parse(TerminalText.header(headers, HeaderNames.UNTIL)),
            record.size(),
            RejectedRecord.of(record)));
  }

  static boolean isDeadLetter(SourceRecord record) {
    return !TerminalText.header(record.headers(), HeaderNames.DELAYED_ERROR).isEmpty();
  }

  /**
   * Returns whether the error code can arise only at delivery, when the message was already due.
   */
  public boolean failedAtDelivery() {
    return passedCancelCheck() || code.equals(RejectReason.ORDER_UNKNOWN.name());
  }

  /** Returns whether the error code shows that the relay has found no cancel at the due time. */
  public boolean passedCancelCheck() {
    return Stream.of(RejectReason.TARGET_UNKNOWN, RejectReason.TARGET_REFUSED, RejectReason.EXPIRED)
        .anyMatch(reason -> reason.name().equals(code));
  }

  /** Whether this is the message with that delay ID, and with its due second if that is known. */
  public boolean matches(MessageId message) {
    long second = message.due().getEpochSecond();
    return !record.isCancel()
        && id.equals(TerminalText.line(message.delayId()))
        && due.stream().allMatch(time -> time.getEpochSecond() == second);
  }
}
