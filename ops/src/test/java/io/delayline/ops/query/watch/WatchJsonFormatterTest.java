package io.delayline.ops.query.watch;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.model.Header;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WatchJsonFormatterTest {
  @Test
  void printsTextAsTextAndOtherBytesAsBase64() throws IOException {
    WatchedRecord arrival = WatchedRecordFixtures.delivered(Instant.EPOCH, 12, 0);
    arrival =
        WatchedRecordFixtures.with(
            arrival,
            new Header("text", "é\n\u009b".getBytes(UTF_8)),
            new Header("binary", new byte[] {-1}),
            new Header("absent", null));

    String line = WatchJsonFormatter.format(arrival);

    assertThat(line).matches("[ -~]+");
    JsonNode json = new ObjectMapper().readTree(line);
    assertThat(json.get("latenessMs").asInt()).isEqualTo(12);
    assertThat(json.get("id").asText()).isEqualTo("order-7");
    assertThat(json.at("/headers/3/value").asText()).isEqualTo("é\n\u009b");
    assertThat(json.at("/headers/4/valueBase64").asText()).isEqualTo("/w==");
    assertThat(json.at("/headers/5/value").isNull()).isTrue();
  }
}
