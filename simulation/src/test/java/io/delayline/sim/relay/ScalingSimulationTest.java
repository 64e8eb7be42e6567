package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.relay.SimAutoScaler.MetricSample;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs whole replicas under auto scaling, in real minutes and with 1/1000 of the real counts and
 * rates.
 */
@ExtendWith(MutedLogs.class)
class ScalingSimulationTest {

  private static final int RATE = 10;
  private static final int MIN = 1;
  private static final int MAX = 3;

  /** Needs three replicas to be delivered within 2 s. */
  private static final int BURST = 55;

  private static final ScenarioConfig FLEET =
      ScenarioConfig.DEFAULT
          .replicas(MIN)
          .with("MAX_REPLICAS", Integer.toString(MAX))
          .with("REPLICA_RATE", Integer.toString(RATE))
          .with("MAX_IN_FLIGHT_RECORDS", "100")
          .with("BUNDLE_BYTES", "1024");

  private record ScaledRun(Scenario scenario, SimAutoScaler scaler) {
    static ScaledRun of(ScenarioConfig config) {
      var scenario = new Scenario(Seeds.exploredOr(0), config);
      scenario.env().targetFaults().limitSendRate(RATE);
      var scaler = new SimAutoScaler(scenario.env(), config.scale().config(config.variables()));
      return new ScaledRun(scenario, scaler);
    }

    /** Writes the records in the first minute. */
    void burst(int records, int dueMinute) {
      scenario.stream(records, 10, 0, () -> dueMinute * 60 - 10);
    }

    List<MetricSample> run(int minutes) {
      assertThat(scenario.run(minutes * 60).violationsExceptLateness()).isEmpty();
      return scaler.samples();
    }

    int latenessMinutes() {
      return (int) Math.ceil(Scenario.maxLateness(scenario.env().ledger().entries()) / 60);
    }
  }

  @Test
  void scalesForAParkedBurst() {
    ScaledRun run = assertScalesOut(FLEET, 24);
    assertThat(run.scenario().counterSum(MeterNames.PARKED)).isEqualTo(BURST);
    assertThat(run.run(24 + 28))
        .noneMatch(MetricSample::problem)
        .endsWith(new MetricSample(0, MIN, 0, false));
  }

  @Test
  void scalesForABurstInS3() {
    String freeObjects = "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0";
    Scenario s =
        assertScalesOut(FLEET.with("S3_BUCKET", "bucket").with("PRICES", freeObjects), 24)
            .scenario();
    assertThat(s.env().bucket().puts()).isPositive();
  }

  @Test
  void scalesForABurstWithAShortDelay() {
    assertThat(assertScalesOut(FLEET, 14).scenario().counterSum(MeterNames.PARKED)).isZero();
  }

  /** The fleet is complete five minutes before the burst, and is no longer needed soon after it. */
  private static ScaledRun assertScalesOut(ScenarioConfig config, int due) {
    ScaledRun run = ScaledRun.of(config);
    run.burst(BURST, due);

    List<MetricSample> samples = run.run(due + 7);

    assertThat(samples.subList(0, Math.max(1, due - 20))).allMatch(it -> it.needed() == 0);
    assertThat(samples.subList(due - 5, due + 2)).allMatch(it -> it.running() == MAX);
    assertThat(samples).noneMatch(MetricSample::problem);
    assertThat(samples.getLast().needed()).isZero();
    return run;
  }

  /** The target fails for the first 20 minutes, in which low CPU would remove replicas. */
  @Test
  void aBurstThatIsTooLargeIsReportedAtOnceAndKeepsTheFleetWhileItIsLate() {
    ScaledRun run = ScaledRun.of(FLEET.with("TARGET_GRACE", "1h"));
    int due = 24;
    run.burst(1_000, due);
    run.scenario()
        .env()
        .targetFaults()
        .add(due * 60, (due + 20) * 60, "t0", TargetFaultSchedule.TargetFault.RETRIABLE, 1);

    List<MetricSample> samples = run.run(due + 56);

    int delivered = due + run.latenessMinutes();
    assertThat(delivered).isGreaterThan(due + 20);
    assertThat(samples.subList(2, due)).allMatch(MetricSample::problem);
    assertThat(samples.subList(due - 5, delivered))
        .allMatch(it -> it.running() == MAX && it.needed() == MAX);
    assertThat(samples.getLast()).isEqualTo(new MetricSample(0, MIN, 0, false));
  }

  @Test
  void theGaugeStaysUpWhileTheFleetWorksThroughABurst() {
    ScaledRun run = ScaledRun.of(FLEET);
    int due = 10;
    run.burst(9_000, due);

    List<MetricSample> samples = run.run(due + 11);

    assertThat(run.latenessMinutes()).isGreaterThanOrEqualTo(5);
    assertThat(samples.subList(2, due + run.latenessMinutes() + 1))
        .allMatch(it -> it.needed() == MAX);
    assertThat(samples.getLast().needed()).isZero();
  }

  /** 100 million records a day, half of them with one delay and half with scattered ones. */
  @Test
  void aSteadyLoadNeverScalesOut() {
    ScaledRun run = ScaledRun.of(FLEET);
    Scenario s = run.scenario();
    s.stream(700, 5, 1.728, () -> 300);
    s.stream(700, 5, 1.728, () -> s.between(0, 1_200));
    assertThat(run.run(43)).allMatch(it -> it.needed() == 0 && it.running() == MIN);
  }

  @Test
  void staleCountsNeverScaleOut() {
    ScaledRun run = ScaledRun.of(FLEET);
    run.burst(BURST, 24);
    run.scenario().failCalls(150, 1e6, RemoteOperation.READ_BACKLOG, CallFault.THROTTLE, 1);
    assertThat(run.run(27)).allMatch(it -> it.needed() == 0 && it.running() == MIN);
    assertThat(Scenario.maxLateness(run.scenario().env().ledger().entries()))
        .as("one replica is too slow for the burst")
        .isGreaterThan(5);
  }
}
