package io.delayline.feature.requests.headers;

import io.delayline.model.HeaderNames;
import io.delayline.model.PrintableText;
import io.delayline.model.RejectReason;
import io.delayline.model.ReturnedHeaders;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.ControlHeaders;
import io.delayline.relay.headers.ParseResult;
import io.delayline.text.QuotedText;
import java.util.Optional;

/**
 * A {@code delay-id} that a JSON encoder has put in quotes. Releases up to 0.4.0 store such an id
 * with its quotes, so removing them would make replicas disagree about a message's id. A new
 * message is rejected instead, while a stored one can still be cancelled and retried.
 */
final class QuotedId {
  private QuotedId() {}

  static ParseResult<ControlHeaders> check(ControlHeaders headers, SourceRecord record) {
    Optional<String> quoted =
        headers
            .get(HeaderNames.ID)
            .filter(id -> QuotedText.parseJson(id).isPresent())
            .filter(id -> !headers.has(HeaderNames.CANCEL) && !isRetryOf(id, headers, record));
    return quoted.isEmpty()
        ? new ParseResult.Valid<>(headers)
        : ParseResult.invalid(
            RejectReason.BAD_ID,
            "delay-id is in JSON quotes, so a cancel without them would miss the message. Send the id as plain text; in Kafka Connect, set header.converter to org.apache.kafka.connect.storage.SimpleHeaderConverter. The id is %s."
                .formatted(PrintableText.quoted(quoted.get())));
  }

  private static boolean isRetryOf(String id, ControlHeaders headers, SourceRecord record) {
    return headers.has(HeaderNames.RETRY)
        && new ReturnedHeaders(record.headers())
            .text(HeaderNames.DELAYED_ID)
            .filter(delivered -> delivered.startsWith(id))
            .isPresent();
  }
}
