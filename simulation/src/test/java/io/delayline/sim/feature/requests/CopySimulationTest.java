package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioAssertions;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Simulates requests by id that are written again: by a resend, a mirror or a producer's retry. */
class CopySimulationTest {
  private static final ScenarioConfig SETUP =
      ScenarioConfig.SCALED.with("CANCEL", "on").with("ID_INDEX", "on");

  /** The time up to which a request cancels the messages of an id. */
  private record Limit(String id, double upTo) {}

  private static RecordPosition original(double created) {
    return new RecordPosition(
        SimEnvironment.instant(created), new RecordOrigin(SimEnvironment.DELAY_TOPIC, 9, 0));
  }

  private static List<TrackedRecord> delivered(Scenario s) {
    return s.env().ledger().entries().stream().filter(TrackedRecord::delivered).toList();
  }

  @Test
  void aResentRequestCancelsOnlyWhatPrecededItsOriginal() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, SETUP);
      var load = new IdIndexWorkload(s.env());
      load.message("cancel", on(0, 5), 30);
      load.message("replace", on(0, 5), 30);
      TrackedRecord newer = load.message("cancel", on(1, 11), 30);
      TrackedRecord newerReplacement = load.replace("replace", on(1, 11), 30);
      load.cancelCopy("cancel", on(2, 14), original(8));
      TrackedRecord copy = load.replaceCopy("replace", on(2, 14), 20, original(8));
      assertThat(delivered(s.run(50))).containsExactly(newer, newerReplacement, copy);
      return s.violations();
    });
  }

  /** A mirror and a producer's retry keep the timestamp on a topic with CreateTime. */
  @Test
  void aRepeatWithItsOriginalTimestampCancelsNothingNewer() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, SETUP);
      var load = new IdIndexWorkload(s.env());
      load.cancel("a", on(0, 5));
      load.replace("a", on(0, 6), 30);
      TrackedRecord last = load.replace("a", on(0, 7), 30);
      load.cancel("a", new Placement(0, 5, 4));
      load.replace("a", new Placement(0, 6, 4), 30);
      assertThat(delivered(s.run(50))).containsExactly(last);
      return s.violations();
    });
  }

  @Test
  void aMessageStaysCancelledWhenAMirrorRepeatsItAfterItsDueTime() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, SETUP);
      var load = new IdIndexWorkload(s.env());
      for (double lag : List.of(0.0, 50.0)) {
        load.message("near", new Placement(0, 5, lag), 18);
        load.message("far", new Placement(0, 5, lag), 45);
        load.cancel("near", new Placement(0, 6, lag));
        load.cancel("far", new Placement(0, 6, lag));
      }
      assertThat(delivered(s.run(65))).isEmpty();
      assertThat(s.env().cancelResults().resultsById())
          .noneMatch(result -> result.kind() == EventType.TOO_LATE);
      return s.violations();
    });
  }

  /** Every delay is long enough to cancel, so the limits alone decide what must be delivered. */
  @Test
  void copiesKeepTheirLimitsUnderCrashesAndFailingCalls() {
    ScenarioAssertions.assertNoViolations((seed, _) -> {
      Scenario s = new Scenario(seed, SETUP.replicas(3));
      for (RemoteOperation call :
          List.of(RemoteOperation.PUT_INDEX_ENTRY, RemoteOperation.READ_INDEX)) {
        s.killOn(5, call, CallPhase.AFTER_EFFECT, 1, 0.02);
        s.failCalls(0, 40, call, CallFault.THROTTLE, 0.2);
        s.failCalls(0, 40, call, CallFault.LOST_RESPONSE, 0.05);
      }
      List<TrackedRecord> messages = new ArrayList<>();
      List<Limit> limits = new ArrayList<>();
      planRandomRecords(s, messages, limits);
      s.run(165);
      assertThat(delivered(s))
          .isNotEmpty()
          .isEqualTo(
              messages.stream()
                  .filter(message -> limits.stream().noneMatch(limit -> covers(limit, message)))
                  .toList());
      return s.violations();
    });
  }

  private static boolean covers(Limit limit, TrackedRecord message) {
    return limit.id().equals(message.id)
        && message.created.isBefore(SimEnvironment.instant(limit.upTo()));
  }

  private static void planRandomRecords(
      Scenario s, List<TrackedRecord> messages, List<Limit> limits) {
    var load = new IdIndexWorkload(s.env());
    Random random = s.random();
    for (int i = 0; i < 80; i++) {
      // The records and limits of an id are over 2 s apart, so that their order is known.
      String id = "id" + i % 10;
      double created = 5 + i * 0.425;
      double upTo = created - 2.125 - 4.25 * random.nextInt(3);
      var at = new Placement(random.nextInt(4), created, random.nextInt(2) * s.between(0, 6));
      switch (random.nextInt(6)) {
        case 0 -> {
          messages.add(load.replace(id, at, 110));
          limits.add(new Limit(id, created));
        }
        case 1 -> {
          load.cancelCopy(id, at, original(upTo));
          limits.add(new Limit(id, upTo));
        }
        case 2, 3 -> {
          messages.add(load.replaceCopy(id, at, 110, original(upTo)));
          limits.add(new Limit(id, upTo));
        }
        default -> messages.add(load.message(id, at, 110));
      }
    }
  }
}
