package io.delayline.ops.action.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.app.ReplicaFixture;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DisabledFeatureTest {
  private static final Map<String, String> ALL_ON =
      Map.of(
          "CANCEL", "on",
          "ID_INDEX", "orders",
          "EVENTS_TOPIC", "delay.events",
          "HISTORY", "on",
          "BURST_QUEUE", "burst",
          "S3_BUCKET", "tier");

  private static List<String> settingsToChange(Map<String, String> settings) {
    return DisabledFeature.of(ReplicaFixture.config(settings)).stream()
        .map(feature -> feature.setting().substring("DELAYLINE_".length()))
        .toList();
  }

  @Test
  void theDefaultsLeaveOnlyCancellationAndTheIdIndexOn() {
    assertThat(settingsToChange(Map.of()))
        .containsExactly("EVENTS_TOPIC", "HISTORY", "BURST_QUEUE", "S3_BUCKET");
    assertThat(settingsToChange(Map.of("CANCEL", "off")))
        .containsExactlyInAnyOrderElementsOf(ALL_ON.keySet());
  }

  @Test
  void listsNothingIfEverythingIsOn() {
    assertThat(settingsToChange(ALL_ON)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"CANCEL,obey", "BURST_WRITES,off", "S3_WRITES,off"})
  void aFeatureIsOffWhileOnlyItsDataIsRead(String setting, String value) {
    Map<String, String> settings = new HashMap<>(ALL_ON);
    settings.put(setting, value);

    assertThat(settingsToChange(settings)).containsExactly(setting);
  }
}
