package io.delayline.sim.feature.purge;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.RemoteOperation.RemoteService;
import io.delayline.sim.harness.oracle.PurgeOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.util.List;

/** Purges and undos, with {@link PurgeOracle} among the invariants. All times are in seconds. */
public class PurgeSimulationTest {
  private static final ScenarioConfig TIER =
      ScenarioConfig.SCALED
          .with("S3_BUCKET", "bucket")
          .with("PRICES", "sqs=0,fifo=0,write=1,read=0,s3put=0,s3get=0");

  private static List<TrackedRecord> dropped(Scenario scenario) {
    return scenario.env().ledger().entries().stream()
        .filter(record -> !record.delivered() && record.rejectedBy.isEmpty())
        .toList();
  }

  private static void failTable(Scenario scenario, double from, double to) {
    scenario
        .env()
        .faults()
        .add(from, to, RemoteService.TABLE.operations(), CallFault.LOST_REQUEST, 1);
  }

  @ScenarioTest
  public void dropsOnlyTheRangeFromTheQueueAndTheTable(ScenarioRun run) {
    dropsOnlyTheRange(run, run.scenario(ScenarioConfig.SCALED));
  }

  @ScenarioTest
  void dropsOnlyTheRangeFromS3(ScenarioRun run) {
    Scenario scenario = run.scenario(TIER);
    dropsOnlyTheRange(run, scenario);
    assertThat(scenario.counterSum(MeterNames.TIER_RECORDS, "kind", "stored")).isPositive();
  }

  private static void dropsOnlyTheRange(ScenarioRun run, Scenario scenario) {
    scenario.stream("t0", 120, 4, 0.05, () -> scenario.between(15, 50));
    scenario.stream("t1", 60, 4, 0.1, () -> scenario.between(0, 50));
    scenario.env().purges().add(9, "t0", 5, 8);
    run.assertNoViolations(scenario.run(80).violations());
    assertThat(dropped(scenario)).hasSize(61);
    assertThat(scenario.counterSum(MeterNames.PURGED)).isGreaterThanOrEqualTo(61);
  }

  @ScenarioTest
  public void undoRestoresEveryRecordThatIsNotYetDue(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED.with("CANCEL", "on"));
    scenario.env().catalog().useLargeRecords(7, scenario.env().table());
    for (int i = 0; i < 200; i++) {
      scenario.env().produce(4, 16 + i * 0.1, "t0");
    }
    PurgeOracle purges = scenario.env().purges();
    purges.undo(30.05, purges.add(5, "t0", 4, 4));
    run.assertNoViolations(scenario.run(70).violations());
    assertThat(dropped(scenario)).hasSizeBetween(95, 101);
  }

  /** A replica learns of such a purge while it already holds the records that the undo restores. */
  @ScenarioTest
  void aPurgeThatIsUndoneAtOnceMakesNoRecordWaitForARetry(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED.replicas(1));
    scenario.stream("t0", 800, 4, 0.05, () -> 8);
    scenario.stream("t0", 800, 11, 0.05, () -> 1);
    PurgeOracle purges = scenario.env().purges();
    for (int at = 12; at < 50; at += 4) {
      purges.undo(at + 1.5, purges.add(at, "t0", 0, 50));
    }
    run.assertNoViolations(scenario.run(80).violations());
    assertThat(dropped(scenario)).isNotEmpty();
    assertThat(scenario.env().ledger().entries())
        .filteredOn(record -> record.delivered() && record.allowedDuplicates == 0)
        .filteredOn(record -> record.lateness().toSeconds() >= 1)
        .isEmpty();
  }

  @ScenarioTest
  void deletesThePayloadsOfPurgedRecordsWithoutLoadingThem(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED);
    scenario.env().catalog().useLargeRecords(1, scenario.env().table());
    scenario.stream(10, 4, 0.1, () -> scenario.between(15, 30));
    scenario.env().purges().add(6, "t0", 4, 5);
    run.assertNoViolations(scenario.run(70).violations());
    assertThat(scenario.counterSum(MeterNames.LARGE, "kind", "stored")).isEqualTo(10);
    assertThat(scenario.counterSum(MeterNames.LARGE, "kind", "loaded")).isZero();
    assertThat(scenario.env().table().contents().chunks()).isEmpty();
  }

  /** The first replica to start finds them overdue in Kafka, or due within the lead time. */
  @ScenarioTest
  void newReplicasDropRecordsThatAreStillInKafka(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED);
    scenario.stream(20, 4, 0.1, () -> 13);
    scenario.at(3, () -> List.of("a", "b").forEach(name -> scenario.env().fleet().kill(name, 30)));
    scenario.stream(40, 7, 0.1, () -> scenario.between(15, 32));
    scenario.env().purges().add(12, "t0", 0, 11);
    scenario.failCalls(32, 35, RemoteOperation.READ_PURGES, CallFault.THROTTLE, 1);
    run.assertNoViolations(scenario.run(80).violations());
    assertThat(dropped(scenario)).hasSize(60);
  }

  @ScenarioTest
  void dropsRecordsThatWaitForAMissingTarget(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED);
    scenario.stream("late", 20, 4, 0.1, () -> scenario.between(0, 4));
    scenario.env().purges().add(10, "late", 0, 4.95);
    scenario.at(20, () -> scenario.env().targetTopics().create("late", 1));
    run.assertNoViolations(scenario.outageEndsAt(20).run(90).violations());
    assertThat(dropped(scenario)).hasSize(10);
  }

  @ScenarioTest
  void keepsThePurgeAndDeliversOtherRecordsWhileTheTableIsDown(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED);
    scenario.stream("t0", 100, 4, 0.02, () -> scenario.between(14, 19));
    scenario.stream("t1", 100, 12, 0.2, () -> scenario.between(0, 10));
    scenario.env().purges().add(6, "t0", 0, 6);
    failTable(scenario, 16, 45);
    run.assertNoViolations(scenario.run(130).violations());
    assertThat(dropped(scenario)).hasSize(100);
  }

  @ScenarioTest
  void aPurgedBurstThatWaitsForTheTableDelaysNoOtherRecord(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED.with("MAX_IN_FLIGHT_RECORDS", "2000"));
    scenario.stream("t0", 3_000, 4, 0.001, () -> scenario.between(16, 19));
    scenario.stream("t1", 200, 15, 0.1, () -> scenario.between(3, 10));
    scenario.env().purges().add(8, "t0", 0, 8);
    failTable(scenario, 18, 45);
    run.assertNoViolations(scenario.run(130).violations());
  }

  @ScenarioTest
  void undoJustBeforeAnOutageLosesNothing(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED);
    scenario.stream(50, 4, 0.02, () -> scenario.between(14, 19));
    PurgeOracle purges = scenario.env().purges();
    purges.undo(16, purges.add(5, "t0", 0, 5));
    failTable(scenario, 16, 35);
    run.assertNoViolations(scenario.recoveredAt(35).run(120).violations());
    assertThat(dropped(scenario)).isEmpty();
  }

  @ScenarioTest
  void aReplicaTakesNoWorkUntilItHasReadTheRules(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED.replicas(1));
    scenario.stream("t0", 20, 4, 0.1, () -> scenario.between(15, 17));
    scenario.stream("t0", 20, 9, 0.1, () -> scenario.between(10, 12));
    scenario.stream("t1", 20, 4, 1, () -> scenario.between(0, 8));
    scenario.env().purges().add(7, "t0", 0, 11);
    scenario.at(8, () -> scenario.env().fleet().stop("a", 1));
    scenario.failCalls(8, 45, RemoteOperation.READ_PURGES, CallFault.THROTTLE, 1);

    scenario.run(44);
    var replica = scenario.env().fleet().all().getLast().replica();
    assertThat(replica.problems()).anyMatch(text -> text.contains("delivers no messages"));
    assertThat(replica.notReady()).isNotEmpty();
    assertThat(replica.notStarted()).isNotEmpty();
    assertThat(scenario.env().topics().memberCount()).isZero();
    assertThat(scenario.env().queue().inFlight()).isZero();

    run.assertNoViolations(scenario.run(80).violationsOfTheManual());
    assertThat(dropped(scenario)).hasSize(40);
    assertThat(replica.problems()).noneMatch(text -> text.contains("purge rules"));
    assertThat(replica.notStarted()).isEmpty();
  }

  @ScenarioTest
  void noMessagePassesWhileTheRulesAreOfANewerFormat(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED);
    scenario.stream("t0", 20, 4, 0.1, () -> scenario.between(15, 17));
    scenario.stream("t0", 20, 20, 0.1, () -> 1);
    scenario.stream("t1", 30, 4, 1, () -> scenario.between(0, 8));
    scenario.env().purges().add(7, "t0", 0, 25);
    scenario.at(7.001, () -> scenario.env().table().editor().setPurgeVersion(2));
    scenario.at(40, () -> scenario.env().table().editor().setPurgeVersion(1));
    run.assertNoViolations(scenario.outageEndsAt(40).run(90).violations());
    assertThat(dropped(scenario)).hasSize(40);
  }

  @ScenarioTest
  void aReplicaReadsTheRulesAfterAFreezeBeforeItDelivers(ScenarioRun run) {
    Scenario scenario = run.scenario(ScenarioConfig.SCALED.replicas(1));
    scenario.stream(20, 4, 0.1, () -> scenario.between(17, 19));
    scenario.at(8, () -> scenario.env().fleet().pause("a", 30));
    scenario.env().purges().add(9, "t0", 0, 8);
    scenario.failCalls(38, 38.3, RemoteOperation.READ_PURGES, CallFault.THROTTLE, 1);
    run.assertNoViolations(scenario.run(80).violations());
    assertThat(dropped(scenario)).hasSize(20);
  }
}
