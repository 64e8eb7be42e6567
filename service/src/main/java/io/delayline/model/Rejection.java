package io.delayline.model;

import java.util.Optional;

/**
 * The reason for dead-lettering a record.
 *
 * @param detail the cause and the fix, for {@code delayed-error-detail}; sanitized, and truncated
 *     after {@value #MAX_DETAIL} characters
 * @param topic overrides the dead-letter topic of the record's delay topic
 * @param unauthorized whether the broker denied permission, which it may grant again
 */
public record Rejection(
    RejectReason reason, String detail, Optional<String> topic, boolean unauthorized) {
  private static final int MAX_DETAIL = 500;

  /** Leaves room for a space and the mark of a truncation. */
  private static final int NOTE_MARGIN = 4;

  public Rejection {
    detail = PrintableText.sanitize(detail, MAX_DETAIL);
  }

  public Rejection(RejectReason reason, String detail, Optional<String> topic) {
    this(reason, detail, topic, false);
  }

  public Rejection(RejectReason reason, String detail) {
    this(reason, detail, Optional.empty());
  }

  /** The rejection of a record whose topic the relay has no permission to write. */
  public static Rejection unauthorized(String detail) {
    return new Rejection(RejectReason.TARGET_REFUSED, detail, Optional.empty(), true);
  }

  /** Appends a short sentence, and truncates the detail instead of it. */
  public Rejection withNote(String note) {
    String cause = PrintableText.sanitize(detail, MAX_DETAIL - note.length() - NOTE_MARGIN);
    return new Rejection(reason, cause + " " + note, topic, unauthorized);
  }

  /** Wraps a permanent failure to write the record to SQS or DynamoDB. */
  public Rejection asStorageFailure() {
    return new Rejection(
        RejectReason.UNREADABLE,
        "Delayline could not store the record. Fix this error, then resend the record: " + detail);
  }

  /** The rejection of a record whose key, value and headers were not read. */
  public static Rejection withoutContent(RecordOrigin origin, RejectReason reason, String cause) {
    return new Rejection(
        reason,
        ("Skipped the content of topic %s partition %d offset %d: %s. Recover the original"
                + " from that offset before the topic's retention deletes it.")
            .formatted(origin.topic(), origin.partition(), origin.offset(), cause));
  }
}
