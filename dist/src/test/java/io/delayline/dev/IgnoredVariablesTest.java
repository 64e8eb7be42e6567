package io.delayline.dev;

import static io.delayline.ops.base.EnvironmentDiscoveryFile.BOOTSTRAP_SERVERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class IgnoredVariablesTest {
  @Test
  void namesEachOverriddenVariableAndTheOptionThatApplies() {
    var environment =
        Map.of(
            BOOTSTRAP_SERVERS,
            "mine:9092",
            "DELAYLINE_TICK_PERIOD",
            "1m",
            "DELAYLINE_LEAD",
            "3s",
            "HOME",
            "/home/me");
    var settings =
        Map.of(
            BOOTSTRAP_SERVERS,
            "127.0.0.1:1",
            "DELAYLINE_TICK_PERIOD",
            "5s",
            "DELAYLINE_LEAD",
            "3s");

    assertThat(IgnoredVariables.warnings(environment, settings, false))
        .containsExactly(
            BOOTSTRAP_SERVERS
                + " is set, but ignored: dev starts its own broker. To use yours, pass --kafka"
                + " mine:9092.",
            "DELAYLINE_TICK_PERIOD is set, but ignored: dev uses 5s. To use yours, pass"
                + " --real-times.");
  }
}
