package io.delayline.sim.relay.park;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import java.util.List;
import java.util.stream.IntStream;

/** Records that DynamoDB does not accept overflow to SQS, and are delivered once. */
class TableOutageSimulationTest {
  private static final ScenarioConfig FEW_UNCOMMITTED =
      ScenarioConfig.SCALED.replicas(1).partitions(1).with("MAX_UNCOMMITTED", "100");

  /** The rows written before the outage become due for promotion during it. */
  @ScenarioTest
  void overflowsWhileTheTableIsUnreachableAndParksAgainAfterwards(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(200, 4, 0.005, () -> s.between(35, 45));
    s.env().faults().add(10, 40, RemoteService.TABLE.operations(), CallFault.SERVER_ERROR, 1);
    s.stream(200, 11, 0.005, () -> s.between(35, 45));
    s.stream(200, 45, 0.05, () -> s.between(35, 45));

    assertThat(s.run(10).counterSum(MeterNames.PARKED)).isEqualTo(200);
    assertOverflowedAndCommitted(s.run(35));
    double parked = s.run(45).counterSum(MeterNames.PARKED);
    assertThat(s.run(55).counterSum(MeterNames.PARKED)).isGreaterThan(parked + 100);

    run.assertNoViolations(s.recoveredAt(45).run().violations());
    assertThat(s.duplicateCount()).isZero();
  }

  @ScenarioTest
  void rollsBackWritesThatTakeEffectButTimeOut(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.failCalls(0, 15, RemoteOperation.PUT_ROWS, CallFault.LOST_RESPONSE, 1);
    s.stream(100, 4, 0.005, () -> s.between(50, 60));

    assertOverflowedAndCommitted(s.run(15));
    assertThat(s.env().table().writes().rows()).isPositive();
    assertThat(s.env().table().unpromotedRows()).isZero();

    run.assertNoViolations(s.run().violations());
    assertThat(s.duplicateCount()).isZero();
  }

  @ScenarioTest
  void overflowsThrottledRowsAndCountsOnlyTheAcceptedOnes(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.with("BUNDLE_BYTES", "1024"));
    s.env().table().limitWriteRate(20);
    s.stream(2_000, 4, 0, () -> s.between(25, 65));

    run.assertNoViolations(s.run().violations());

    assertThat(s.duplicateCount()).isZero();
    assertThat(s.counterSum(MeterNames.OVERFLOW)).isPositive();
    assertThat(s.counterSum(MeterNames.ROWS_WRITTEN))
        .isPositive()
        .isEqualTo(s.env().table().writes().rows());
  }

  /** One read for each second, one after the other, would take 45 s. */
  @ScenarioTest
  void crossesTheGapsBetweenOverdueRowsInParallel(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1).shards(1));
    s.env().faults().awsLatency(20);
    IntStream.range(1, 20).forEach(i -> s.produce(0, 4, 100 * i));
    s.at(10, () -> s.env().fleet().outage(1_990));

    run.assertNoViolations(s.recoveredAt(2_000).run().violations());
  }

  @ScenarioTest
  void aWaitingCancelDelaysNoRecordBehindIt(ScenarioRun run) {
    Scenario s = run.scenario(FEW_UNCOMMITTED.with("CANCEL", "on"));
    TrackedRecord message = s.env().produce(3, 90, "t0");
    CancelGenerator.write(
        s.env(), message.partition, 11, message.due, new CancelIntent(message, false));

    assertOnTimeDuringAnOutage(s);
  }

  @ScenarioTest
  void aWaitingLargeRecordDelaysNoRecordBehindIt(ScenarioRun run) {
    Scenario s = run.scenario(FEW_UNCOMMITTED);
    s.env().catalog().useLargeRecords(1, s.env().table());
    s.env().produce(11, 90, "t0");

    assertOnTimeDuringAnOutage(s);
  }

  private static void assertOnTimeDuringAnOutage(Scenario s) {
    HangingService.TABLE.refuse(s, 10, 60, "t0");
    List<TrackedRecord> others =
        IntStream.range(0, 300).mapToObj(i -> s.env().produce(12 + 0.1 * i, 1, "t1")).toList();
    others.forEach(record -> s.env().catalog().keepSmall(record.number));

    assertThat(s.run(130).violationsOfTheManual()).isEmpty();
    assertThat(Scenario.maxLateness(others)).isLessThan(Guarantees.ON_TIME);
  }

  private static void assertOverflowedAndCommitted(Scenario s) {
    assertThat(s.counterSum(MeterNames.OVERFLOW)).isPositive();
    assertThat(new InvariantChecker(s.env()).uncommittedOffsets()).isEmpty();
  }
}
