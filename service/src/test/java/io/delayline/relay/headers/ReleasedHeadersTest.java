package io.delayline.relay.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.header;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.TopicPatterns;
import io.delayline.order.RecordPosition;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.lang.reflect.Field;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Records that a release accepted keep their meaning, and the user's own headers stay theirs. */
class ReleasedHeadersTest {
  private static final RecordDecoder DECODER =
      RecordDecoderFixture.CANCELLING.withIdIndex(new TopicPatterns(List.of("orders")));

  @Test
  void recordsKeepTheirMeaning() {
    Released.assertStillOffered(
        "interface/headers.txt",
        Released.rows("tables/headers.txt")
            .map(row -> String.join(" | ", row) + " => " + meaning(headers(row)))
            .toList());
  }

  /** Released clients compare the trace with a record's topic, to ignore inherited headers. */
  @Test
  void aFirstDeliveryKeepsItsTrace() {
    DecodedRecord decoded = DECODER.decode(record(TIMESTAMP, toOrders("delay-for", "5s")), NOW);

    Released.assertIdentical(
        "0.5.0/kafka/first-trace.txt",
        OutgoingHeaders.delivered(decoded.messageToDeliver().orElseThrow()).stream()
            .filter(header -> header.name().equals("delayed-trace"))
            .map(Header::text)
            .toList());
  }

  @Test
  void headersKeepTheirNames() throws IllegalAccessException {
    List<String> constants = new ArrayList<>();
    for (Field field : HeaderNames.class.getFields()) {
      if (field.get(null) instanceof String name) {
        constants.add(field.toGenericString().replace("final ", "") + " = " + name);
      }
    }

    Released.assertStillOffered("interface/java-HeaderNames.txt", constants);
  }

  /** The releases reserved only names that start with exactly {@code delay-}. */
  @Test
  void newHeadersTakeNoNameThatWasTheUsers() throws IllegalAccessException {
    List<String> released = Released.linesOfAllReleases("interface/java-HeaderNames.txt");
    List<String> usersNames = new ArrayList<>(List.of("Delay-Unknown"));
    for (Field field : HeaderNames.class.getFields()) {
      if (field.get(null) instanceof String name
          && released.stream().noneMatch(entry -> entry.endsWith(" = " + name))) {
        usersNames.addAll(List.of(name, name.toUpperCase(Locale.ROOT), name.replace('-', '_')));
      }
    }
    usersNames.removeIf(name -> name.startsWith("delay-"));

    for (String name : usersNames) {
      for (String value : List.of("true", "1", "5s", "orders")) {
        assertThat(meaning(toOrders("delay-for", "5s", name, value)))
            .isEqualTo(meaning(toOrders("delay-for", "5s")).replace("[]", "[" + name + "]"));
      }
    }
  }

  /** A cell without "=" is a header with a null value. */
  private static List<Header> headers(List<String> row) {
    return row.stream()
        .map(cell -> cell.split("=", 2))
        .map(h -> h.length == 1 ? new Header(h[0], null) : header(h[0], h[1]))
        .toList();
  }

  private static String meaning(List<Header> headers) {
    return describe(DECODER.decode(record(TIMESTAMP, headers), NOW), headers);
  }

  private static String describe(DecodedRecord decoded, List<Header> headers) {
    if (decoded instanceof DecodedRecord.Rejected rejected) {
      throw new AssertionError(headers + " is rejected: " + rejected);
    }
    if (decoded instanceof IndexedRecord indexed) {
      String entry = "indexes a " + indexed.entry().kind().name().toLowerCase(Locale.ROOT);
      return entry
          + indexed.entry().upTo().map(order -> " up to " + describe(order)).orElse("")
          + indexed
              .next()
              .filter(next -> next.messageToDeliver().equals(indexed.messageToDeliver()))
              .map(next -> ", " + describe(next, headers))
              .orElse("")
          + Occurrence.recurrenceOf(indexed.entry())
              .map(series -> ", due at " + series.allAfter(Instant.EPOCH).limit(4).toList())
              .orElse("");
    }
    return (decoded instanceof CancelRecord ? "cancels, " : "")
        + decoded
            .messageToDeliver()
            .map(message -> delivery(message, headers))
            .orElse("no delivery");
  }

  private static String describe(RecordPosition order) {
    return order.timestamp() + " " + order.origin();
  }

  private static String delivery(DelayedMessage message, List<Header> written) {
    List<Header> delivered = OutgoingHeaders.delivered(message);
    return "delivers %s to %s/%s with %s"
        .formatted(
            message.id(),
            message.target().topic(),
            message.target().partition(),
            written.stream().filter(delivered::contains).map(Header::name).toList());
  }
}
