package io.delayline.relay.headers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Decoders with typical rules, and records built from alternating header names and values. */
public final class RecordDecoderFixture {
  public static final Instant NOW = Instant.parse("2026-01-15T12:00:00.500Z");
  public static final Instant TIMESTAMP = Instant.parse("2026-01-15T11:59:58.123Z");
  public static final RecordOrigin ORIGIN = new RecordOrigin("delay", 7, 42);

  public static final RequestDecoder DECODER = decoder(false);

  /** A decoder with cancellation enabled. */
  public static final RequestDecoder CANCELLING = decoder(true);

  private static RequestDecoder decoder(boolean cancels) {
    return new RequestDecoder(
        new MessageDecoder(
            new TargetRules(
                Set.of("delay"), Set.of("delay.dlt", "orders.dlt"), List.of("orders*", "audit")),
            List.of(Duration.ofSeconds(1), Duration.ofSeconds(5), Duration.ofHours(2)),
            Duration.ofDays(400),
            Map.of(
                "quick", new RetryPolicy(List.of(ofSeconds(5), ofSeconds(30)), 0, Optional.empty()),
                "slow",
                    new RetryPolicy(
                        List.of(Duration.ZERO, ofMinutes(1), ofMinutes(10)),
                        20,
                        Optional.of("orders.dlt")))),
        cancels);
  }

  private RecordDecoderFixture() {}

  public static SourceRecord record(Instant timestamp, List<Header> headers) {
    byte[] value = {-1, 0, 1};
    return new SourceRecord(ORIGIN, timestamp, null, value, headers);
  }

  /** The headers of a record to {@code orders}, and further ones. */
  public static List<Header> toOrders(String... namesAndTexts) {
    List<Header> headers = new ArrayList<>(headers(namesAndTexts));
    headers.addFirst(header("delay-topic", "orders"));
    return headers;
  }

  public static List<Header> headers(String... namesAndTexts) {
    List<Header> headers = new ArrayList<>();
    for (int i = 0; i < namesAndTexts.length; i += 2) {
      headers.add(header(namesAndTexts[i], namesAndTexts[i + 1]));
    }
    return headers;
  }

  public static Header header(String name, String text) {
    return new Header(name, text.getBytes(UTF_8));
  }

  public static DelayedMessage accepted(List<Header> headers) {
    return accepted(record(TIMESTAMP, headers));
  }

  public static DelayedMessage accepted(SourceRecord record) {
    return switch (DECODER.decode(record, NOW)) {
      case DecodedRecord.Accepted(DelayedMessage message) -> message;
      case DecodedRecord.NeedsStep request -> throw new AssertionError(request);
      case DecodedRecord.Rejected(Rejection rejection) -> throw new AssertionError(rejection);
    };
  }

  public static Rejection rejected(List<Header> headers) {
    return rejected(record(TIMESTAMP, headers));
  }

  public static Rejection rejected(SourceRecord record) {
    return rejected(DECODER, record);
  }

  public static Rejection rejected(RecordDecoder decoder, SourceRecord record) {
    return switch (decoder.decode(record, NOW)) {
      case DecodedRecord.Accepted(DelayedMessage message) -> throw new AssertionError(message);
      case DecodedRecord.NeedsStep request -> throw new AssertionError(request);
      case DecodedRecord.Rejected(Rejection rejection) -> assertWellFormed(rejection);
    };
  }

  /** Checks that the detail consists of full sentences and has no year beyond four digits. */
  private static Rejection assertWellFormed(Rejection rejection) {
    assertThat(rejection.detail()).matches("([A-Z]|delay-[a-z-]+ ).*[.?]");
    assertThat(rejection.detail().replaceAll("'.*'", "VALUE"))
        .doesNotContainPattern("[+-]?[0-9]{5,}-[0-9]{2}-[0-9]{2}T");
    return rejection;
  }

  public static void assertRejected(List<Header> headers, RejectReason reason, String detail) {
    assertThat(rejected(headers)).isEqualTo(new Rejection(reason, detail));
  }
}
