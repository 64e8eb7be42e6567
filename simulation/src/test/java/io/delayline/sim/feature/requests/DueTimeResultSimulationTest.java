package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Simulates cancels by due time that overtake earlier records of their id. */
class DueTimeResultSimulationTest {
  private final Scenario s =
      new Scenario(
          Seeds.exploredOr(0),
          ScenarioConfig.DEFAULT
              .replicas(1)
              .partitions(1)
              .with("CANCEL", "on")
              .with("ID_INDEX", "on")
              .with("MAX_IN_FLIGHT_RECORDS", "2001")
              .with("MAX_UNCOMMITTED", "2001"));
  private final IdIndexWorkload ids = new IdIndexWorkload(s.env());

  @Test
  void findsAMessageWhoseEntryIsNotWrittenYet() {
    s.skipFirstPromotion();
    s.failCalls(4, 15, RemoteOperation.PUT_INDEX_ENTRY, CallFault.THROTTLE, 1);
    ids.messageUntil("a", on(0, 5), 100);
    ids.cancelByDueTime("a", on(0, 6), 100);

    SimulationRunner.withoutLogs(() -> s.run(40));

    assertThat(resultsOf("a")).containsExactly("cancelled");
  }

  /** The cancels come under 15 minutes before the due time, so only they are read ahead. */
  @Test
  void waitsForTheRecordsBehindABackfill() {
    s.skipFirstPromotion();
    s.env().behavior().withoutPartiQl();
    s.env().faults().awsCapacity(200);
    ids.messageUntil("moved", on(0, 1), 908);
    s.stream("t0", 5_000, 3, 0, () -> 1_000);
    ids.messageUntil("unread", on(0, 5), 908);
    ids.move("moved", on(0, 5), 908, 950);
    List.of("unread", "moved", "unknown").forEach(id -> ids.cancelByDueTime(id, on(0, 9), 908));

    SimulationRunner.withoutLogs(() -> s.run(80));

    assertThat(resultsOf("unread")).containsExactly("cancelled");
    assertThat(resultsOf("moved")).containsExactly("moved", "not-found");
    assertThat(resultsOf("unknown")).containsExactly("not-found");
  }

  private List<String> resultsOf(String id) {
    return s.env().cancelResults().allResults().stream()
        .filter(event -> event.delayId().equals(id))
        .map(event -> event.kind().label())
        .toList();
  }
}
