package io.delayline.ops.base;

import static io.delayline.ops.OpsFixtures.NOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.cli.text.DeadLetterText;
import io.delayline.ops.fact.deadletter.DeadLetterState;
import io.delayline.ops.query.deadletter.DeadLetterDetails;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class QueryJsonTest {
  private static final String KEY = "a\n\u001b[2J\u009b";
  private static final SourceRecord RECORD =
      new SourceRecord(
          new RecordOrigin("delay", 3, 17),
          NOON,
          KEY.getBytes(UTF_8),
          new byte[] {-1, 0},
          OpsFixtures.headers("delay-for", "1h", "token", "secret"));

  @Test
  void escapesControlCharactersWithoutChangingTheText() throws IOException {
    String line = QueryJson.line(RecordView.of(RECORD, true));
    assertThat(line).matches("\\p{Print}+").contains("0xff00", "secret");
    assertThat(QueryJson.MAPPER.readTree(line).path("key").asText()).isEqualTo(KEY);
  }

  @Test
  void withholdsLookAlikeHeadersAndTheFailure() {
    var headers = OpsFixtures.headers("delay_note", "a", "Delay-Until", "b", "delay-failure", "c");
    var record = new SourceRecord(RECORD.origin(), NOON, null, null, headers);

    assertThat(RecordView.of(record, false).headers()).extracting("value").containsOnlyNulls();

    assertThat(RecordView.of(record, true).headers())
        .extracting("value")
        .containsExactly("a", "b", "c");
  }

  @Test
  void withholdsThePayloadUnlessAsked() {
    assertThat(QueryJson.line(RecordView.of(RECORD, false)))
        .contains("1h", "token", "\"valueBytes\":2")
        .doesNotContain("secret", "0xff", "[2J");
  }

  @Test
  void aDeadLetterShowsFailuresAndUnknownHeadersOnlyWithThePayload() {
    var headers =
        OpsFixtures.headers(
            "delay-retry",
            "slow",
            "delay-failure",
            "Cannot parse canary-1",
            "delayed-first-failure",
            "Cannot parse canary-2",
            "delay-reason",
            "canary-3");
    var letter = new SourceRecord(RECORD.origin(), NOON, null, null, headers);
    DeadLetterDetails hidden = DeadLetterDetails.of(letter, DeadLetterState.OPEN, false);

    assertThat(QueryJson.line(hidden)).doesNotContain("canary");
    assertThat(String.join("\n", DeadLetterText.details(hidden, false)))
        .contains("delay-retry: slow", "delay-failure: (--payload shows it)")
        .doesNotContain("canary");
    assertThat(
            String.join(
                "\n",
                DeadLetterText.details(
                    DeadLetterDetails.of(letter, DeadLetterState.OPEN, true), true)))
        .contains("canary-1", "canary-2", "canary-3");
  }
}
