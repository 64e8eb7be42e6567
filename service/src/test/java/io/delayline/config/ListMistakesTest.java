package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ListMistakesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          KAFKA_BOOTSTRAP_SERVERS ! a:1,b:1,              ! ends with a comma. Remove it.
          TOPIC                   ! 'delay, '             ! ends with a comma. Remove it.
          LEVELS                  ! 1s,2s,                ! ends with a comma. Remove it.
          ID_INDEX                ! orders,               ! ends with a comma. Remove it.
          TOPIC_TARGETS           ! delay=a,; later=b     ! ends with a comma. Remove it.
          RETRY_A                 ! 5s,30s,; jitter=20%   ! ends with a comma. Remove it.
          TARGETS_ALLOWED         ! ^orders$              ! alternatives with commas.
          TOPIC_TARGETS           ! delay=(orders|carts)  ! alternatives with commas.
          PARTITIONERS            ! orders-[0-9]=crc32    ! alternatives with commas.
          ID_INDEX                ! orders.+              ! alternatives with commas.
          RETRY_A                 ! 1h 30m, 4h            ! without blanks, or with commas.
          RETRY_A                 ! 1m 30s; jitter=20%    ! without blanks, or with commas.
          LEVELS                  ! 1s, 1 hour 30 minutes ! without blanks, or with commas.
          TARGETS_ALLOWED         ! a/b,                  ! for one.
          LEVELS                  ! 1s+2s                 ! DELAYLINE_HORIZON.
          """)
  void namesTheCauseOfAnInvalidList(String name, String value, String end) {
    assertThatThrownBy(() -> read(Map.of("DELAYLINE_" + name, value))).hasMessageEndingWith(end);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          TARGETS_ALLOWED ! .*                   ! 1
          TARGETS_ALLOWED ! audit,orders-.*      ! 1
          TOPIC_TARGETS   ! delay=.*-retry       ! 1
          PARTITIONERS    ! orders_.*=crc32      ! 1
          ID_INDEX        ! .*                   ! 1
          TARGETS_ALLOWED ! orders.*,*.*,team?.* ! 0
          """)
  void acceptsAGlobThatLooksLikeARegularExpressionWithAWarning(
      String name, String value, int count) {
    var sources = ConfigSources.load(Optional.empty(), Map.of("DELAYLINE_" + name, value));

    read(sources.settings());
    assertThat(sources.warnings())
        .hasSize(count)
        .allSatisfy(warning -> assertThat(warning).contains(name, value, "Write * for .*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1s 90m 4h", "1s,1h30m, 4h", "1 second, 90 minutes 4 h", "1s PT90M PT4H"})
  void readsAListOfDurationsThatHasOneMeaning(String list) {
    assertThat(read(Map.of("DELAYLINE_LEVELS", list)).rules().levels())
        .containsExactly(Duration.ofSeconds(1), Duration.ofMinutes(90), Duration.ofHours(4));
  }

  @Test
  void aRecordedListKeepsItsMeaning() {
    Config recorded =
        RecordedSettings.parse(
            Map.of("DELAYLINE_LEVELS", "1h 30m, 4h", "DELAYLINE_RETRY_A", "1m 5s; jitter=1%"));

    assertThat(recorded.rules().levels())
        .containsExactly(Duration.ofHours(1), Duration.ofMinutes(30), Duration.ofHours(4));
    assertThat(recorded.rules().retries())
        .isEqualTo(read(Map.of("DELAYLINE_RETRY_A", "1m,5s; jitter=1%")).rules().retries());
  }

  private static Config read(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.putIfAbsent("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092");
    return new ConfigReader(1 << 30, _ -> Optional.empty()).read(all);
  }
}
