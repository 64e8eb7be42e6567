package io.delayline.relay.delivery;

import io.delayline.model.DurationFormat;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Rejects a message that is more overdue than its {@code delay-expires-after} allows. The limit is
 * read from the stored headers, which intake has validated, so bundles need no field for it.
 *
 * <p>A send that starts within the limit can end up to the delivery timeout later. The duplicate of
 * a delivered message can expire too.
 */
final class ExpiryCheck {
  private ExpiryCheck() {}

  /** Returns how overdue a message may be; empty if it never expires. */
  static Optional<Duration> limit(List<Header> normalizedHeaders) {
    for (Header header : normalizedHeaders) {
      if (header.name().equals(HeaderNames.EXPIRES_AFTER)) {
        return DurationFormat.parse(header.text());
      }
    }
    return Optional.empty();
  }

  /** Returns the rejection, or empty if the message may still be delivered. */
  static Optional<Rejection> check(Instant due, Duration limit, Instant now) {
    Duration overdue = Duration.between(due, now).truncatedTo(ChronoUnit.MILLIS);
    return overdue.compareTo(limit) > 0
        ? Optional.of(expired(due, overdue, limit))
        : Optional.empty();
  }

  private static Rejection expired(Instant due, Duration overdue, Duration limit) {
    return new Rejection(
        RejectReason.EXPIRED,
        "The record was due at %s and delay-expires-after is %s, but it was still pending at %s. To deliver it anyway, resend it with the header delay-for=0s."
            .formatted(due, DurationFormat.of(limit), due.plus(overdue)));
  }
}
