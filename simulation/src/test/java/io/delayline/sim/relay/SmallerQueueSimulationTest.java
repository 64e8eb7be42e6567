package io.delayline.sim.relay;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;

/** The queue takes smaller messages than the replicas and the stored rows assume. */
class SmallerQueueSimulationTest {
  private static Scenario scenario(ScenarioRun run, ScenarioConfig config, int valueBytes) {
    Scenario s = run.scenario(config);
    s.env().catalog().useRandomValues(valueBytes);
    s.env().queue().refuseAbove(4_096);
    return s;
  }

  private static void assertAllArriveOnce(ScenarioRun run, Scenario s) {
    s.run();
    assertThat(
            s.env().ledger().entries().stream()
                .filter(entry -> !entry.rejectedBy.isEmpty())
                .count())
        .as("dead letters")
        .isZero();
    run.assertNoViolations(s.violations());
    assertThat(s.duplicateCount()).isZero();
  }

  @ScenarioTest
  void deliversQueuedAndParkedRecordsOf300KbThroughAQueueOf256Kib(ScenarioRun run) {
    Scenario s = scenario(run, ScenarioConfig.SCALED, 300_000);
    s.env().queue().refuseAbove(262_144);
    s.stream(3, 5, 1, () -> 10);
    s.stream(3, 5, 1, () -> 40);
    assertAllArriveOnce(run, s);
  }

  @ScenarioTest
  void splitsBundlesAndRowsOfSeveralRecords(ScenarioRun run) {
    Scenario s = scenario(run, ScenarioConfig.SCALED.shards(1), 500);
    s.stream(60, 5, 0.001, () -> 10);
    s.stream(60, 5, 0.001, () -> 40);
    assertAllArriveOnce(run, s);
  }

  @ScenarioTest
  void deliversRecordsFromS3(ScenarioRun run) {
    var tiered =
        ScenarioConfig.SCALED
            .with("S3_BUCKET", "bucket")
            .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");
    Scenario s = scenario(run, tiered, 5_000);
    s.stream(20, 5, 0.1, () -> s.between(60, 90));
    assertAllArriveOnce(run, s);
  }

  @ScenarioTest
  void deliversOverflowThatTheDrainMustSendAgain(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT.replicas(1));
    s.env().catalog().useRandomValues(5_000);
    s.failCalls(0, 1_000, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    s.stream(3, 5, 1, () -> 1_000);
    s.stream(3, 5, 1, () -> 1_900);
    s.at(60, () -> s.env().queue().refuseAbove(4_096));
    assertAllArriveOnce(run, s);
  }

  @ScenarioTest
  void waitsWhileTheChunksCannotBeWritten(ScenarioRun run) {
    Scenario s = scenario(run, ScenarioConfig.SCALED, 5_000);
    s.stream(30, 5, 0.1, () -> s.between(5, 40));
    s.failCalls(0, 30, RemoteOperation.PUT_CHUNK, CallFault.THROTTLE, 1);
    assertAllArriveOnce(run, s.outageEndsAt(30));
  }
}
