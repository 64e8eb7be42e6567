package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecordedSettingsTest {
  private static Config read(Map<String, String> values) {
    Map<String, String> all = new HashMap<>(values);
    all.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092");
    return new ConfigReader(500 << 20, _ -> Optional.empty()).read(all);
  }

  /** The cancel window is valid only with this clock skew. */
  @Test
  void recordsValuesAsWrittenAndWithThoseThatMakeThemValid() {
    Map<String, String> values =
        Map.of(
            "DELAYLINE_GROUP_ID", "\"team:relay@eu\"",
            "DELAYLINE_RETRY_SLOW", "5s, 7m",
            "DELAYLINE_CANCEL", "on",
            "DELAYLINE_CANCEL_WINDOW", "7s",
            "DELAYLINE_MAX_CLOCK_SKEW", "1s");

    assertThat(read(values).recordedValues()).isEqualTo(values);
  }

  @Test
  void recordsNoSecretAndNoSettingOfTheProcess() {
    Config config =
        read(
            Map.of(
                "DELAYLINE_KAFKA_SASL_JAAS_CONFIG", "secret",
                "DELAYLINE_PRODUCER_RETRY_BACKOFF_MS", "50",
                "DELAYLINE_HTTP_PORT", "8081",
                "DELAYLINE_DELAY_QUEUE", "http://user:secret@localhost/1/delay"));

    assertThat(config.recordedValues())
        .isEqualTo(Map.of("DELAYLINE_DELAY_QUEUE", "http://***@localhost/1/delay"));
  }
}
