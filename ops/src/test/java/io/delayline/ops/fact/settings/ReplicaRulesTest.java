package io.delayline.ops.fact.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.config.Config;
import io.delayline.config.Config.CancelMode;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.client.DeploymentClient;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicaRulesTest {
  private final DeploymentClient client = OpsFixtures.offlineClient(Map.of());

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void aRequestWaitsWhileCancellationIsTurningOn() {
    assertThat(modeAfter(Deadline.UNLIMITED, CancelMode.TURNING_ON, CancelMode.ON))
        .isEqualTo(CancelMode.ON);
  }

  @Test
  void aLongDeploymentIsStillTurningCancellationOnAfterTheWait() {
    assertThat(modeAfter(Duration.ZERO, CancelMode.TURNING_ON, CancelMode.ON))
        .isEqualTo(CancelMode.TURNING_ON);
  }

  @Test
  void aRequestDoesNotWaitIfCancellationIsOff() {
    assertThat(modeAfter(Deadline.UNLIMITED, CancelMode.OBEY, CancelMode.ON))
        .isEqualTo(CancelMode.OBEY);
  }

  @Test
  void aShellWithoutTheVariablesSeesTheOffThatTheReplicasHave() {
    var on = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
    var off = Map.of("DELAYLINE_CANCEL", "obey", "DELAYLINE_ID_INDEX", "off");

    try (var rules = OpsFixtures.recordedRules(client, List.of(on, off))) {
      assertThat(rules.client().config().cancellation().mode()).isEqualTo(CancelMode.OBEY);
      assertThat(rules.client().config().cancellation().idIndex().isEmpty()).isTrue();
    }
  }

  /** Each reading finds the entry of a replica that has gone on to the next of these modes. */
  private CancelMode modeAfter(Duration limit, CancelMode... readings) {
    Deque<Config> replicas = new ArrayDeque<>();
    for (CancelMode mode : readings) {
      Config before = replicas.isEmpty() ? client.config() : replicas.getLast();
      replicas.add(before.withCancellation(mode, before));
    }
    try (var rules =
        ReplicaRules.forRequests(
            () -> OpsFixtures.recordedRules(client, List.of(replicas.remove().recordedValues())),
            Deadline.after(limit),
            Duration.ZERO)) {
      return rules.client().config().cancellation().mode();
    }
  }
}
