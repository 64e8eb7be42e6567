package io.delayline.sim.relay;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimReplica;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.TreeMap;

/** Checks a replica's readiness during faults. */
class HealthSimulationTest {
  /** Samples the first replica's readiness twice per second. */
  private static final class ReadinessSampler {
    private final TreeMap<Double, List<String>> reasons = new TreeMap<>();
    private double paused;

    ReadinessSampler(Scenario s, double until) {
      for (double at = 2; at < until; at += 0.5) {
        double now = at;
        s.at(now, () -> sample(s.env().fleet().all().getFirst(), now));
      }
    }

    private void sample(SimReplica member, double now) {
      reasons.put(now, member.replica().notReady());
      paused += member.registry().get(MeterNames.PAUSED).gauge().value();
    }

    List<String> expectReadiness(double from, double to, boolean ready) {
      List<String> violations = new ArrayList<>();
      reasons
          .subMap(from, to)
          .forEach((at, reason) -> {
            if (reason.isEmpty() != ready) {
              violations.add("health: at %.1f not ready: %s".formatted(at, reason));
            }
          });
      return violations;
    }
  }

  /** A slow target fills memory and pauses consumption, which must not affect readiness. */
  @ScenarioTest
  void staysReadyUnderBackPressure(ScenarioRun run) {
    Scenario s =
        run.scenario(ScenarioConfig.SCALED.replicas(1).with("MAX_IN_FLIGHT_RECORDS", "100"));
    s.env().targetFaults().add(5, 30, "t0", TargetFaultSchedule.TargetFault.SLOW, 1);
    s.stream(2_000, 10, 0.001, () -> s.between(0, 5));
    ReadinessSampler monitor = new ReadinessSampler(s, 60);
    List<String> violations = new ArrayList<>(s.run().violationsOfTheManual());
    violations.addAll(monitor.expectReadiness(4, 60, true));
    if (monitor.paused == 0) {
      violations.add("health: there was no back-pressure");
    }
    run.assertNoViolations(violations);
  }

  /** While its clock is wrong, a replica is unready and delivers nothing. */
  @ScenarioTest
  void isUnreadyWhileTheClockIsSkewed(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(120, 3, 0.5, () -> s.between(0, 12));
    s.at(19.9, () -> s.env().fleet().skew("a", 30));
    s.at(40, () -> s.env().fleet().skew("a", 0));
    ReadinessSampler monitor = new ReadinessSampler(s, 80);
    List<String> violations = new ArrayList<>(s.run().violationsOfTheManual());
    violations.addAll(monitor.expectReadiness(4, 19.5, true));
    violations.addAll(monitor.expectReadiness(20, 40, false));
    violations.addAll(monitor.expectReadiness(50, 80, true));
    s.env().ledger().entries().stream()
        .flatMap(entry -> entry.appends.stream())
        .filter(append -> append.by().name().equals("a"))
        .filter(append -> append.at().isAfter(SimEnvironment.instant(20)))
        .filter(append -> append.at().isBefore(SimEnvironment.instant(40)))
        .forEach(append -> violations.add("emitted by a wrong clock at " + append.at()));
    run.assertNoViolations(violations);
  }

  /** SQS rejects receives for a minute. The replica stays live, and is ready again afterwards. */
  @ScenarioTest
  void isUnreadyWhileSqsRejectsReceives(ScenarioRun run) {
    run.assertNoViolations(
        whileDown(run, EnumSet.of(RemoteOperation.RECEIVE), CallFaultSchedule.CallFault.THROTTLE));
  }

  @ScenarioTest
  void isUnreadyWhileSqsTimesOut(ScenarioRun run) {
    run.assertNoViolations(
        whileDown(
            run,
            RemoteOperation.RemoteService.QUEUE.operations(),
            CallFaultSchedule.CallFault.LOST_REQUEST));
  }

  @ScenarioTest
  void isUnreadyWhilePollsFail(ScenarioRun run) {
    run.assertNoViolations(
        whileDown(run, EnumSet.of(RemoteOperation.POLL), CallFaultSchedule.CallFault.THROTTLE));
  }

  private static List<String> whileDown(
      ScenarioRun run,
      java.util.Set<RemoteOperation> operations,
      CallFaultSchedule.CallFault mode) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1));
    s.stream(60, 3, 1, () -> s.between(0, 12));
    s.env().faults().add(20, 90, operations, mode, 1);
    ReadinessSampler monitor = new ReadinessSampler(s, 130);
    List<String> violations = new ArrayList<>(s.run().violationsOfTheManual());
    violations.addAll(monitor.expectReadiness(4, 19.5, true));
    violations.addAll(monitor.expectReadiness(80, 89, false));
    violations.addAll(monitor.expectReadiness(115, 130, true));
    return violations;
  }
}
