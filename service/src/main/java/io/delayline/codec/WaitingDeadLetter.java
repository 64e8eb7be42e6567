package io.delayline.codec;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Stores a rejected record as a message, so that it can wait in SQS for its dead-letter topic. The
 * message has a reserved target, and the rejection in its last two headers.
 *
 * <p>Release 0.8.0 takes that target for an internal topic, and so dead-letters the record too. It
 * would drop a message with the headers of a series, so those get a prefix.
 */
public final class WaitingDeadLetter {
  /** No producer can use this target. Its number is the version of the format. */
  private static final DeliveryTarget TARGET = new DeliveryTarget("__delayline.rejected1", null);

  private static final String ESCAPE = "delayed-escaped-";

  private WaitingDeadLetter() {}

  /** Returns a message that is due now. A record that no bundle can hold loses its content. */
  public static DelayedMessage of(SourceRecord record, Rejection rejection, Instant now) {
    List<Header> headers = new ArrayList<>();
    for (Header header : record.headers()) {
      boolean escapes =
          HeaderNames.SERIES.contains(header.name()) || header.name().startsWith(ESCAPE);
      headers.add(escapes ? new Header(ESCAPE + header.name(), header.value()) : header);
    }
    String code = rejection.reason().name() + rejection.topic().map(" "::concat).orElse("");
    headers.add(Header.of(HeaderNames.DELAYED_ERROR, code));
    headers.add(Header.of(HeaderNames.DELAYED_ERROR_DETAIL, rejection.detail()));
    var id = new MessageId(record.origin().toString(), now.truncatedTo(ChronoUnit.MILLIS));
    var message = new DelayedMessage(withHeaders(record, headers), TARGET, id);
    if (MessageCodec.upperBound(message) <= BundlePacker.MAX_MESSAGE_BYTES) {
      return message;
    }
    String cause = "the dead-letter topic did not take it, and it is too large to wait in SQS";
    return of(
        new SourceRecord(record.origin(), record.timestamp(), null, null, List.of()),
        Rejection.withoutContent(record.origin(), rejection.reason(), cause),
        now);
  }

  public static boolean is(DelayedMessage message) {
    return message.target().topic().equals(TARGET.topic());
  }

  /** Returns the rejected record. The message's payload must be loaded. */
  public static SourceRecord recordOf(DelayedMessage message) {
    List<Header> stored = message.source().headers();
    List<Header> headers = new ArrayList<>();
    for (Header header : stored.subList(0, Math.max(0, stored.size() - 2))) {
      headers.add(
          header.name().startsWith(ESCAPE)
              ? new Header(header.name().substring(ESCAPE.length()), header.value())
              : header);
    }
    return withHeaders(message.source(), headers);
  }

  /** Returns the record's rejection. The code of a newer release becomes {@code UNREADABLE}. */
  public static Rejection rejectionOf(DelayedMessage message) {
    List<Header> headers = message.source().headers();
    String[] code = Header.lastText(headers, HeaderNames.DELAYED_ERROR).orElse("").split(" ", 2);
    return new Rejection(
        Arrays.stream(RejectReason.values())
            .filter(reason -> reason.name().equals(code[0]))
            .findFirst()
            .orElse(RejectReason.UNREADABLE),
        Header.lastText(headers, HeaderNames.DELAYED_ERROR_DETAIL).orElse(""),
        code.length > 1 ? Optional.of(code[1]) : Optional.empty());
  }

  private static SourceRecord withHeaders(SourceRecord record, List<Header> headers) {
    return new SourceRecord(
        record.origin(), record.timestamp(), record.key(), record.value(), headers);
  }
}
