package io.delayline.sim.feature.requests;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimMarkerLimits;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.workload.CancelGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleSupplier;

/** Simulates the races of packed cancels with moves and deliveries. Results must stay final. */
public class CancelLogSimulationTest {
  static final List<RemoteOperation> MARKER_CALLS =
      List.of(
          RemoteOperation.PUT_MARKER,
          RemoteOperation.READ_WATERMARK,
          RemoteOperation.DECIDE_MARKER,
          RemoteOperation.READ_MARKERS,
          RemoteOperation.RAISE_WATERMARK);

  private static final ScenarioConfig SETUP =
      ScenarioConfig.SCALED.replicas(3).with("CANCEL", "packed");

  /** Some markers are due soon after the margin of the log, and some pass through a window. */
  private static void writeGroups(Scenario s) {
    for (int i = 0; i < 40; i++) {
      double at = 10 + 3 * i;
      var _ =
          CancelGenerator.writeGroup(
              s.env(),
              s.random(),
              at,
              () -> s.random().nextInt(4) > 0 ? s.between(20.5, 30) : s.between(30, 340 - at));
    }
  }

  private static List<String> violations(Scenario s) {
    List<String> violations = new ArrayList<>(s.run().violationsOfTheManual());
    if (s.env().table().calls(TableCall.DELETE_PACKS) == 0
        || s.env().cancelResults().count(EventType.CANCELLED) == 0) {
      violations.add("the log was not used");
    }
    return violations;
  }

  @ScenarioTest
  void toleratesCrashesAtEachStep(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    for (RemoteOperation operation : MARKER_CALLS) {
      double p = operation == RemoteOperation.READ_MARKERS ? 0.005 : 0.05;
      s.killOn(10, operation, CallPhase.AFTER_EFFECT, 3, p);
      s.killOn(10, operation, CallPhase.ON_RESPONSE, 3, p);
    }
    writeGroups(s);
    run.assertNoViolations(violations(s));
  }

  /** Writes, decisions and deletes take effect after their timeout, or lose their response. */
  @ScenarioTest
  void toleratesLateAndLostWrites(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    for (RemoteOperation write :
        List.of(RemoteOperation.PUT_MARKER, RemoteOperation.DECIDE_MARKER)) {
      s.failCalls(0, 340, write, CallFault.SLOW, 0.2);
      s.failCalls(0, 340, write, CallFault.LOST_RESPONSE, 0.1);
      s.failCalls(0, 340, write, CallFault.LOST_REQUEST, 0.1);
    }
    writeGroups(s);
    run.assertNoViolations(violations(s));
  }

  /** No tick moves anything, so each replica that closes a second reads the log. */
  @ScenarioTest
  void toleratesStalledTicks(ScenarioRun run) {
    Scenario s = run.scenario(SETUP.with("SHORT_DELAY_MAX", "900s"));
    s.failCalls(0, 345, RemoteOperation.RECEIVE_TICK, CallFault.THROTTLE, 1);
    s.failCalls(0, 345, RemoteOperation.READ_MARKERS, CallFault.SLOW_WITHIN_TIMEOUT, 0.02);
    writeGroups(s);
    run.assertNoViolations(violations(s));
  }

  /**
   * After each outage, the replicas pack cancels whose seconds close before a tick can move them.
   */
  @ScenarioTest
  void packsCancelsThatAreReadLate(ScenarioRun run) {
    Scenario s = run.scenario(SETUP);
    s.failCalls(0, 340, RemoteOperation.PUT_MARKER, CallFault.SLOW, 0.1);
    for (int at = 10; at < 290; at += 60) {
      s.at(at, () -> s.env().fleet().outage(20));
      for (int group = 1; group <= 10; group++) {
        var _ =
            CancelGenerator.writeGroup(s.env(), s.random(), at + group, () -> s.between(21, 40));
      }
    }

    run.assertNoViolations(violations(s));
  }

  /** Ticks come and go, so the skipped or evicted markers move while the replicas read them. */
  @ScenarioTest
  void findsCrowdedMarkersWhileTheyMove(ScenarioRun run) {
    MarkerLimits limits = SimMarkerLimits.draw(new SplittableRandom(run.seed()));
    Scenario s = run.scenario(SETUP.with("SHORT_DELAY_MAX", "900s").with(limits));
    for (int at = 10; at < 290; at += 40) {
      int due = at + 32;
      s.failCalls(at, due + s.between(-4, 1), RemoteOperation.RECEIVE_TICK, CallFault.THROTTLE, 1);
      for (int group = 0; group < 20; group++) {
        int second = group < 16 ? due : 300;
        double written = at + group * 0.3;
        var _ =
            CancelGenerator.writeGroup(
                s.env(), s.random(), written, () -> second + s.between(0, 1.3) - written);
      }
    }
    run.assertNoViolations(violations(s));
  }

  /** The pack reaches the log after the other replicas have closed its earliest seconds. */
  @ScenarioTest
  public void toleratesAFreezeBeforeTheWrite(ScenarioRun run) {
    run.assertNoViolations(violationsWithFreezes(run, RemoteOperation.PUT_MARKER));
  }

  /** The other replicas find the pack undecided when they close its earliest second. */
  @ScenarioTest
  public void toleratesAFreezeBeforeTheDecision(ScenarioRun run) {
    run.assertNoViolations(violationsWithFreezes(run, RemoteOperation.DECIDE_MARKER));
  }

  private static List<String> violationsWithFreezes(ScenarioRun run, RemoteOperation before) {
    Scenario s = run.scenario(SETUP);
    for (int at = 10; at < 330; at += 40) {
      s.on(
          at,
          before,
          CallPhase.BEFORE_REQUEST,
          1,
          process -> {
            s.env().fleet().pause(process.name(), s.between(20, 30));
            return true;
          });
      // The earliest seconds are closed before the partition's next owner has read their cancels.
      DoubleSupplier left =
          () -> s.random().nextBoolean() ? s.between(20.1, 21) : s.between(21, 23);
      var _ = CancelGenerator.writeGroup(s.env(), s.random(), at, left);
      var _ = CancelGenerator.writeGroup(s.env(), s.random(), at - 4, () -> s.between(25, 35));
    }
    return violations(s);
  }
}
