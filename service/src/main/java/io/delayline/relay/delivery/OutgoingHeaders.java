package io.delayline.relay.delivery;

import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RetryAttempt;
import io.delayline.model.ReturnedHeaders;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Builds the headers of delivered and dead-lettered records. See docs/developer/headers.md. */
public final class OutgoingHeaders {
  private OutgoingHeaders() {}

  /**
   * Returns the original headers in order, including repeats but without control headers, followed
   * by one each of the delivery headers and, for a retry, the retry headers.
   */
  public static List<Header> delivered(DelayedMessage message) {
    return delivered(message, HeaderNormalizer.normalize(message.source().headers()));
  }

  /** For a caller that has already normalized the message's headers. */
  static List<Header> delivered(DelayedMessage message, List<Header> normalized) {
    String topic = message.target().topic();
    Optional<RetryAttempt> retry = RetryAttempt.ofNormalized(normalized, topic);
    List<Header> headers =
        without(
            retry.isEmpty()
                ? normalized
                : new ReturnedHeaders(normalized).withoutRenamed(normalized),
            name ->
                name.startsWith(HeaderNames.CONTROL_PREFIX)
                    || HeaderNames.ON_DELIVERY.contains(name)
                    || HeaderNames.ON_RETRY.contains(name)
                    || HeaderNames.ON_REJECTION.contains(name)); // left on a replayed dead letter
    headers.add(Header.of(HeaderNames.DELAYED_ID, message.id().toString()));
    headers.add(Header.of(HeaderNames.DELAYED_UNTIL, Long.toString(message.due().toEpochMilli())));
    headers.add(Header.of(HeaderNames.DELAYED_ORIGIN, message.source().origin().toString()));
    long created = message.source().timestamp().toEpochMilli();
    headers.add(Header.of(HeaderNames.DELAYED_CREATED, Long.toString(created)));
    retry.ifPresentOrElse(
        attempt -> headers.addAll(attempt.headers(topic, message.due())),
        () -> headers.add(ReturnedHeaders.firstTrace(topic)));
    return headers;
  }

  /**
   * Returns the original headers, including control headers, followed by one each of the error and
   * origin headers, and by the record's timestamp, with which a resend orders it against requests
   * and purges. That header comes last, which tells it from a forwarded {@code delayed-created}.
   */
  public static List<Header> rejected(DeadLetter letter) {
    List<Header> headers = without(letter.headers(), HeaderNames.ON_REJECTION::contains);
    headers.add(Header.of(HeaderNames.DELAYED_ERROR, letter.rejection().reason().name()));
    headers.add(Header.of(HeaderNames.DELAYED_ERROR_DETAIL, letter.rejection().detail()));
    headers.add(Header.of(HeaderNames.DELAYED_ORIGIN, letter.origin()));
    Instant created = letter.created();
    if (created != null && !created.isBefore(Instant.EPOCH)) {
      headers.removeIf(header -> header.name().equals(HeaderNames.DELAYED_CREATED));
      headers.add(Header.of(HeaderNames.DELAYED_CREATED, Long.toString(created.toEpochMilli())));
    }
    return headers;
  }

  private static List<Header> without(List<Header> headers, Predicate<String> replaced) {
    List<Header> kept = new ArrayList<>(headers.size() + HeaderNames.ON_DELIVERY.size());
    for (Header header : headers) {
      if (!replaced.test(header.name())) {
        kept.add(header);
      }
    }
    return kept;
  }
}
