package io.delayline.relay.headers;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.model.TopicPatterns;
import io.delayline.runtime.RateLimitedLogger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BinaryIdWarningTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");

  private static List<String> warnings(byte[] id, String name, String value) {
    var targets = new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("*"));
    var decoder =
        new RequestDecoder(
                new MessageDecoder(targets, List.of(), Duration.ofDays(1), Map.of()), true)
            .withIdIndex(TopicPatterns.ALL);
    List<Header> headers =
        List.of(
            Header.of("delay-topic", "orders"), new Header("delay-id", id), Header.of(name, value));
    var record = new SourceRecord(new RecordOrigin("delay", 0, 7), NOW, null, null, headers);
    DecodedRecord decoded = decoder.decode(record, NOW);
    assertThat(decoded).isNotInstanceOf(DecodedRecord.Rejected.class);
    List<String> lines = new ArrayList<>();
    BinaryIdWarning.check(record.origin(), decoded, new RateLimitedLogger(() -> 0, lines::add));
    return lines;
  }

  @ParameterizedTest
  @CsvSource({"delay-for, 1h", "delay-for, 1s", "delay-cancel, true"})
  void warnsOfANumberInEightBytes(String name, String value) {
    assertThat(warnings(ByteBuffer.allocate(8).putLong(42).array(), name, value))
        .singleElement()
        .asString()
        .contains("delay-0-7 is not text", "0x000000000000002a", "compared as bytes");
  }

  @Test
  void acceptsAnyText() {
    assertThat(warnings("größe\t😀 42\n".getBytes(StandardCharsets.UTF_8), "delay-for", "1h"))
        .isEmpty();
  }
}
