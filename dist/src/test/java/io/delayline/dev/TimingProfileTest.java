package io.delayline.dev;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TimingProfileTest {
  @Test
  void passesUserSettingsThroughUnlessReserved() {
    Map<String, String> environment =
        Map.of(
            "DELAYLINE_RETRY_ORDERS",
            "5s",
            "DELAYLINE_EVENTS_TOPIC",
            "events",
            "DELAYLINE_TICK_PERIOD",
            "60s",
            "DELAYLINE_TABLE",
            "elsewhere",
            "DELAYLINE_S3_BUCKET",
            "production",
            "HOME",
            "/root");
    TimingProfile own = TimingProfile.SCALED.with(environment, Set.of("DELAYLINE_TABLE"));
    assertThat(own.settings())
        .containsAllEntriesOf(TimingProfile.SCALED.settings())
        .containsEntry("DELAYLINE_RETRY_ORDERS", "5s")
        .containsEntry("DELAYLINE_EVENTS_TOPIC", "events")
        .containsEntry("DELAYLINE_HTTP_BIND_ADDRESS", "127.0.0.1")
        .doesNotContainKeys("DELAYLINE_TABLE", "DELAYLINE_S3_BUCKET", "HOME");
  }

  @Test
  void packsCancelsWithEitherTiming() {
    assertThat(TimingProfile.SCALED.settings()).containsEntry("DELAYLINE_CANCEL", "on");
    assertThat(TimingProfile.REAL.settings()).containsEntry("DELAYLINE_CANCEL", "on");
  }
}
