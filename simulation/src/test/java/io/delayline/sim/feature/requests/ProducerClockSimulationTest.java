package io.delayline.sim.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourceLog;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Simulates producers whose clocks disagree, under crashes and failing calls. Each id has one
 * partition, and the order of writing alone decides what must be delivered.
 */
class ProducerClockSimulationTest {
  private static final ScenarioConfig SETUP =
      ScenarioConfig.SCALED.with("CANCEL", "on").with("ID_INDEX", "on").replicas(3);
  private static final List<Double> SKEWS = List.of(0.0, 0.3, -0.3, 5.0, -5.0, 50.0, -7_200.0);
  private static final int IDS = 8;
  private static final int RECORDS = 80;
  private static final double DUE = 140;

  private static Scenario withFaults(long seed) {
    Scenario s = new Scenario(seed, SETUP);
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
    for (RemoteOperation call :
        List.of(
            RemoteOperation.PUT_INDEX_ENTRY,
            RemoteOperation.READ_INDEX,
            RemoteOperation.PUT_MARKER,
            RemoteOperation.READ_MARKERS)) {
      s.killOn(5, call, CallPhase.AFTER_EFFECT, 1, 0.02);
      s.failCalls(0, 40, call, CallFault.THROTTLE, 0.2);
      s.failCalls(0, 40, call, CallFault.LOST_RESPONSE, 0.05);
    }
    return s;
  }

  /** No two records share a timestamp, which would make one a repeat of the other. */
  private static Placement place(Scenario s, int id, int number) {
    double skew = SKEWS.get(s.random().nextInt(SKEWS.size()));
    return new Placement(id % 4, 5 + number * 0.251 + skew, -skew);
  }

  private static List<List<TrackedRecord>> nothingPending() {
    return IntStream.range(0, IDS).<List<TrackedRecord>>mapToObj(_ -> new ArrayList<>()).toList();
  }

  private static void assertDelivered(Scenario s, List<List<TrackedRecord>> pending) {
    assertThat(s.env().ledger().entries().stream().filter(TrackedRecord::delivered))
        .isNotEmpty()
        .hasSameElementsAs(pending.stream().flatMap(List::stream).toList());
  }

  @Test
  void aRequestByIdCancelsWhatPrecedesItInItsPartition() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = withFaults(seed);
      var load = new IdIndexWorkload(s.env());
      List<List<TrackedRecord>> pending = nothingPending();
      for (int i = 0; i < RECORDS; i++) {
        int id = s.random().nextInt(IDS);
        Placement at = place(s, id, i);
        int kind = s.random().nextInt(4);
        if (kind < 2) {
          pending.get(id).clear();
        }
        switch (kind) {
          case 0 -> load.cancel("id" + id, at);
          case 1 -> pending.get(id).add(load.replace("id" + id, at, DUE + i / 4.0 - at.created()));
          default -> pending.get(id).add(load.message("id" + id, at, DUE + i / 4.0 - at.created()));
        }
      }

      assertDelivered(s.run(DUE + 40), pending);
      List<String> violations =
          new IdIndexOracle(
                  load.records(),
                  s.env().cancelResults().resultsById(),
                  SimEnvironment.instant(-10_000),
                  Comparator.comparingInt(record -> record.number))
              .violations();
      violations.addAll(s.violationsOfTheManual());
      return violations;
    });
  }

  /** Two replicas have no partition, so they deliver without having seen the log. */
  @Test
  void offsetsDecideAlthoughTheFirstWritesOfTheLogFail() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, SETUP.with("ID_INDEX", "off").partitions(1));
      s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
      s.failCalls(0, s.between(30, 90), RemoteOperation.PUT_TOPIC_LOG, CallFault.THROTTLE, 1);
      s.at(s.between(10, 120), () -> s.env().fleet().stop("a", 5));
      var load = new IdIndexWorkload(s.env());
      List<TrackedRecord> kept = new ArrayList<>();
      for (int id = 0; id < IDS; id++) {
        double at = 5 + id;
        double due = 50 + 10 * id;
        load.messageUntil("id" + id, new Placement(0, at, 0), due);
        load.cancelByDueTime("id" + id, new Placement(0, at + 0.2, 0), due);
        kept.add(load.messageUntil("id" + id, new Placement(0, at - 4.6, 5), due));
      }

      assertDelivered(s.run(200), List.of(kept));
      return List.of();
    });
  }

  @Test
  void aCancelByDueTimeCancelsWhatPrecedesItInItsPartition() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = withFaults(seed);
      var load = new IdIndexWorkload(s.env());
      List<List<TrackedRecord>> pending = nothingPending();
      for (int i = 0; i < RECORDS; i++) {
        int id = i % IDS;
        Placement at = place(s, id, i);
        if (i >= IDS && s.random().nextInt(3) == 0) {
          pending.get(id).clear();
          load.cancelByDueTime("id" + id, at, DUE);
        } else {
          pending.get(id).add(load.messageUntil("id" + id, at, DUE));
        }
      }

      assertDelivered(s.run(DUE + 20), pending);
      return new InvariantChecker(s.env()).duplicates();
    });
  }
}
