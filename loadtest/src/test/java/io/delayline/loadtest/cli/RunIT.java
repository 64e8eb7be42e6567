package io.delayline.loadtest.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.deployment.AwsLatencyProxies;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.DelayDistribution;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.loadtest.workload.Workload;
import io.delayline.runtime.AwsPrices;
import io.delayline.testkit.ScaledTimes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs and verifies a small workload against a real relay. */
@Tag("drill")
class RunIT {
  private static final int RECORDS = 300;

  @Test
  void eachRecordIsAccountedForOnBothPaths() {
    Workload workload =
        new Workload(
            RECORDS,
            100,
            DelayDistribution.parse("3s..5s:50%,10s..12s:50%"),
            false,
            RecordGenerator.random(1_000));
    try (LocalTestbed testbed = LocalTestbed.forLoadTests(AwsLatencyProxies.TYPICAL);
        TestDeployment deployment =
            new TestDeployment(
                testbed, "run", ScaledTimes.EIGHT_SECONDS, List.of("orders", "emails"))) {
      deployment.scaleUpTo(1);
      SystemUnderTest system = deployment.systemUnderTest();
      WorkloadRunner.WorkloadResult result =
          new WorkloadRunner(system, AwsPrices.US_EAST_1, WorkloadRunner.DEFAULT_TIMEOUT)
              .run("run", workload);
      assertThat(result.notes()).isEmpty();
      assertAccountedFor(result.run());
    }
  }

  private static void assertAccountedFor(RunResult run) {
    assertThat(run.outcome().delivered()).isEqualTo(RECORDS);
    assertThat(run.outcome().early() + run.outcome().altered()).isZero();
    assertThat(run.outcome().intakePerSecond()).isPositive();
    assertThat(run.tiers())
        .extracting(RunResult.TierLateness::records)
        .doesNotContain(0L)
        .endsWith(300L);
    assertThat(run.seconds()).extracting(RunResult.TimelineSecond::due).contains(0L);
    assertThat(run.samples())
        .anySatisfy(sample -> assertThat(sample.queued()).isPositive())
        .anySatisfy(sample -> assertThat(sample.parked()).isPositive())
        .anySatisfy(sample -> assertThat(sample.processes().getFirst().residentMib()).isPositive());
    assertThat(run.cost().longPath().tableCalls()).isPositive();
    assertThat(run.cost().shortPath().sqsCalls()).isPositive();
  }
}
