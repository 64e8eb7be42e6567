package io.delayline.ops.cli.text;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.ops.recovery.plan.RecoveryPlan;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecoveryTextTest {
  @Test
  void mentionsThePurgesBeforeItSaysToStartTheReplicas() {
    assertThat(String.join(" ", RecoveryText.requestsRestored(plan(/* queueOnly= */ false))))
        .containsSubsequence("repeat purges", "Start the replicas now");
  }

  @Test
  void doesNotAskToStartReplicasThatKeptRunning() {
    assertThat(RecoveryText.requestsRestored(plan(/* queueOnly= */ true))).isEmpty();
  }

  private static RecoveryPlan plan(boolean queueOnly) {
    Instant at = Instant.EPOCH;
    List<String> none = List.of();
    return new RecoveryPlan(
        at, at, false, queueOnly, false, none, 1, 0, 0, 0, none, false, false, 1, none, none);
  }
}
