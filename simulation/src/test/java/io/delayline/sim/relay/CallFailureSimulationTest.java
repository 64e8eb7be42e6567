package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.app.ReplicaFixture;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks failure reporting against the real call and retry frequencies of a replica. */
class CallFailureSimulationTest {
  private final Scenario scenario =
      new Scenario(Seeds.exploredOr(1), ScenarioConfig.SCALED.replicas(1));

  @BeforeEach
  void produceShortAndLongDelays() {
    scenario.stream(300, 1, 0.5, () -> scenario.between(0, 40));
  }

  private ReplicaFixture replicaAt(double seconds) {
    SimulationRunner.withoutLogs(() -> scenario.run(seconds));
    return scenario.env().fleet().all().getFirst().replica();
  }

  @Test
  void becomesUnreadyWhileEverySendFails() {
    scenario.failCalls(10, 45, RemoteOperation.SEND, CallFaultSchedule.CallFault.THROTTLE, 1);

    assertThat(replicaAt(9).notReady()).isEmpty();
    assertThat(replicaAt(40).notReady()).singleElement().asString().contains("SendMessageBatch");
    assertThat(replicaAt(81).notReady()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "SEND, enqueue new records",
    "RECEIVE, receive bundles",
    "DELETE, delete settled bundles",
    "PUT_ROWS, park rows",
    "READ_ROWS, parked rows",
    "READ_FRONTIER, read the frontier",
    "RAISE_FRONTIER, update the frontier",
    "MOVE_CURSOR, write a cursor",
    "POST_TICK, send ticks",
    "RECEIVE_TICK, receive ticks",
    "DELETE_TICK, delete ticks"
  })
  void reportsTimeoutsWithinThirtySecondsAndClearsThem(RemoteOperation operation, String purpose) {
    scenario.failCalls(30, 60, operation, CallFaultSchedule.CallFault.LOST_REQUEST, 1);

    assertThat(replicaAt(29).problems()).isEmpty();
    assertThat(replicaAt(60).problems()).anyMatch(problem -> problem.contains(purpose));
    assertThat(replicaAt(160).problems()).isEmpty();
  }

  @Test
  void reportsTimeoutsOfRowDeletesWithinThirtySecondsAndClearsThem() {
    double retention = SimTimeScale.SCALED.rowRetention();
    scenario.failCalls(
        retention + 30,
        retention + 60,
        RemoteOperation.DELETE_ROWS,
        CallFaultSchedule.CallFault.LOST_REQUEST,
        1);

    assertThat(replicaAt(retention + 29).problems()).isEmpty();
    assertThat(replicaAt(retention + 60).problems())
        .anyMatch(problem -> problem.contains("delete promoted rows"));
    assertThat(replicaAt(retention + 160).problems()).isEmpty();
  }

  @Test
  void staysReadyWhileAFifthOfAllAwsCallsIsThrottled() {
    for (var service :
        List.of(
            RemoteOperation.RemoteService.QUEUE,
            RemoteOperation.RemoteService.TICKS,
            RemoteOperation.RemoteService.TABLE)) {
      scenario
          .env()
          .faults()
          .add(5, 150, service.operations(), CallFaultSchedule.CallFault.THROTTLE, 0.2);
    }

    for (double second = 5; second < 150; second += 0.25) {
      assertThat(replicaAt(second).notReady()).as("at %s s", second).isEmpty();
      assertThat(replicaAt(second).problems()).as("at %s s", second).isEmpty();
    }
  }
}
