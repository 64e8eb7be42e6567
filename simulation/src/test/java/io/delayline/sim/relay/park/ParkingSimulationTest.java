package io.delayline.sim.relay.park;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimTimeScale;
import io.delayline.sim.harness.fake.SimDynamoTable;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.Guarantees;
import java.util.ArrayList;
import java.util.List;

/** Simulates races between row writes, the frontier and the cursors. */
public class ParkingSimulationTest {

  /**
   * A slow row write takes effect after the frontier has passed its second and a promoter has read
   * that second. Some promoters are killed just after a read.
   */
  @ScenarioTest
  public void deliversARowWrittenAfterItsSecondWasRead(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3));
    s.produceAtFrontier(60, 5, 100);
    s.failCalls(0, 110, RemoteOperation.PUT_ROWS, CallFault.SLOW_WITHIN_TIMEOUT, 0.7);
    s.failCalls(0, 110, RemoteOperation.RAISE_FRONTIER, CallFault.SLOW, 0.2);
    s.killOn(20, RemoteOperation.READ_ROWS, CallPhase.ON_RESPONSE, 2, 0.05);
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  /**
   * A writer with slow writes and a clock almost 2 s behind parks short-path records into seconds
   * that are already assigned for promotion.
   */
  @ScenarioTest
  public void deliversRowsOfAWriterWithASlowClock(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.skewed(List.of(-1.9, 1.0)));
    s.produceAtFrontier(30, 5, 60);
    s.failCalls(0, 110, RemoteOperation.PUT_ROWS, CallFault.SLOW_WITHIN_TIMEOUT, 0.7);
    s.stream(40, 5, 1.5, () -> 20 + SimTimeScale.LEAD + s.between(-1.9, 0.5));
    run.assertNoViolations(s.allowedLateness(Guarantees.ON_TIME + 1.9).run().violations());
  }

  /**
   * A rolling restart lowers SHORT_DELAY_MAX from 20 s to 14 s. The frontier is still 20 s ahead,
   * so new rows fall behind it.
   */
  @ScenarioTest
  public void toleratesLoweringShortDelayMax(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(600, 1, 0.1, () -> s.between(6, 26));
    var lowered = new SimTimeScale(14, 5, 3).config(ScenarioConfig.SCALED.variables());
    for (String name : List.of("a", "b")) {
      double at = name.equals("a") ? 15 : 50;
      s.at(
          at,
          () -> {
            s.env().fleet().configure(name, lowered);
            s.env().fleet().stop(name, 0.5);
          });
    }
    run.assertNoViolations(s.allowedLateness(Guarantees.HANDOVER).run().violations());
  }

  /**
   * A writer is killed between the acknowledged write and the late-write check, so the record must
   * be reread from Kafka.
   */
  @ScenarioTest
  void toleratesACrashBeforeTheLateWriteCheck(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.produceAtFrontier(40, 5, 80);
    s.failCalls(0, 90, RemoteOperation.PUT_ROWS, CallFault.SLOW_WITHIN_TIMEOUT, 0.7);
    s.killOn(5, RemoteOperation.PUT_ROWS, CallPhase.ON_RESPONSE, 5, 0.3);
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  /**
   * A promoter is paused after SQS accepts its page. Another replica receives the assignment and
   * promotes many pages before the first resumes and updates the cursor. Each pause may repeat at
   * most one page.
   */
  @ScenarioTest
  void stalePromoterRepeatsAtMostOnePage(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3).shards(1).pageRows(2));
    s.stream(3_000, 1, 0.02, () -> 40 + s.between(0, 60));
    int stops = 3;
    s.on(
        25,
        RemoteOperation.SEND,
        CallPhase.AFTER_EFFECT,
        stops,
        process -> {
          boolean promoting = s.env().fleet().isPromoting(process);
          if (promoting) {
            s.env().fleet().pause(process.name(), s.between(6, 9));
          }
          return promoting;
        });
    List<String> violations = s.allowedLateness(Guarantees.FAILOVER).run().violations();
    run.assertNoViolations(pagesRepeated(s, violations, stops));
  }

  /**
   * A cursor update takes effect only after another replica has taken the assignment and promoted
   * many pages. The late update must change nothing.
   */
  @ScenarioTest
  public void ignoresALateCursorUpdate(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3).shards(1).pageRows(2));
    s.stream(3_000, 1, 0.02, () -> 40 + s.between(0, 60));
    s.failCalls(25, 120, RemoteOperation.MOVE_CURSOR, CallFault.SLOW, 0.6);
    run.assertNoViolations(s.run().violationsOfTheManual());
  }

  /**
   * A promoter is killed after SQS accepts its page, just before or after the cursor update. Only
   * that page may be sent again.
   */
  @ScenarioTest
  void promoterCrashRepeatsAtMostOnePage(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(3).shards(1).pageRows(3));
    s.stream(1_000, 1, 0.02, () -> 40 + s.between(0, 60));
    s.on(
        25,
        RemoteOperation.SEND,
        CallPhase.AFTER_EFFECT,
        2,
        process -> s.env().fleet().isPromoting(process) && s.env().fleet().kill(process, 1));
    s.killOn(30, RemoteOperation.MOVE_CURSOR, CallPhase.AFTER_EFFECT, 2, 1);
    run.assertNoViolations(
        pagesRepeated(s, s.allowedLateness(Guarantees.FAILOVER).run().violations(), 4));
  }

  /** A page has at most 100 rows plus the result of one more query. */
  private static List<String> pagesRepeated(Scenario s, List<String> violations, int times) {
    double again = s.counterSum(MeterNames.ROWS_PROMOTED) - s.env().table().writes().rows();
    List<String> all = new ArrayList<>(violations);
    if (again > times * 103) {
      all.add("promoted again: %.0f rows in %d interruptions".formatted(again, times));
    }
    return all;
  }

  /**
   * An operator raises the shard count from 4 to 16. Before any row of a new shard is promoted, all
   * replicas go down until those rows are overdue. The new cursors must not start at the time of
   * the restart.
   */
  @ScenarioTest
  public void promotesNewShardsAfterAnOutage(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(80, 2, 0.25, () -> s.between(25, 60));
    s.at(10.5, () -> s.raiseShards(16));
    s.at(21, () -> s.env().fleet().outage(60));
    List<String> violations = new ArrayList<>(s.outageEndsAt(86).run().violations());
    if (s.env().table().checkpoints().cursors().size() != 16) {
      violations.add("shards: " + s.env().table().checkpoints().cursors());
    }
    run.assertNoViolations(violations);
  }

  /**
   * All replicas are down for 25 times the maximum SQS delay while rows become due. All rows are
   * delivered afterwards.
   */
  @ScenarioTest
  public void catchesUpAfterALongOutage(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.DEFAULT);
    s.stream(80, 10, 5, () -> s.between(1_000, 25_000));
    s.at(600, () -> s.env().fleet().outage(22_500));
    for (int hour = 1; hour < 8; hour++) {
      s.at(
          hour * 3_600,
          () -> s.env().table().editor().expire(ItemKind.ROWS, s.env().scheduler().instant()));
    }
    // At the usual latency, promotion needs a third of Guarantees.PROMOTION_PER_SECOND.
    double promotion = 22_500 * Guarantees.PROMOTION_PER_SECOND / 3;
    run.assertNoViolations(s.outageEndsAt(23_100 + promotion).run().violations());
  }

  /**
   * Partition 0 holds x, which is in the delivery timer, and r0. Partition 1 holds r1. Records r0
   * and r1 share a due second and a row; r1 is committed, but r0 waits behind x. Then r2, with the
   * same due second, arrives in partition 0 and the replica is killed. After the reread, r0 is
   * parked with r2, and that row must not overwrite the one that contains r1.
   */
  @ScenarioTest
  void rereadRecordsDoNotOverwriteOtherRows(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.replicas(1).shards(1).partitions(2));
    for (int i = 0; i < 4; i++) {
      double at = 4 + 30 * i;
      double due = Math.floor(at + 45);
      s.produce(0, at, 1.95);
      s.produce(0, at + 0.1, due + 0.3 - at - 0.1);
      s.produce(1, at + 0.2, due + 0.5 - at - 0.2);
      s.produce(0, at + 1.3, due + 0.7 - at - 1.3);
      s.at(at + 1.9, () -> s.env().fleet().kill("a", 0.5));
    }
    run.assertNoViolations(s.allowedLateness(Guarantees.FAILOVER).run().violations());
  }

  /**
   * Each row is in the table until just before its retention ends, and is gone soon afterwards. The
   * replicas take turns, and a partition needs several queries.
   */
  @ScenarioTest
  void deletesPromotedRowsAfterTheirRetention(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED.pageRows(2));
    s.stream(300, 1, 0.1, () -> s.between(30, 45));
    SimDynamoTable table = s.env().table();
    int retention = (int) SimTimeScale.SCALED.rowRetention();
    List<Integer> promotedBySecond = new ArrayList<>();
    for (int second = 0; second <= 80; second++) {
      s.run(second);
      promotedBySecond.add(table.writes().rows() - table.unpromotedRows());
    }
    assertThat(promotedBySecond.getLast()).isEqualTo(table.writes().rows()).isGreaterThan(200);

    for (int second = 2; second <= 80; second++) {
      s.run(retention + second);
      assertThat(table.writes().rows() - table.contents().all(ItemKind.ROWS).size())
          .as("rows deleted after %d s", retention + second)
          .isBetween(promotedBySecond.get(second - 2), promotedBySecond.get(second));
    }
    assertThat(table.contents().all(ItemKind.ROWS).size()).isZero();
    assertThat(s.counterSum(MeterNames.ROWS_REMOVED)).isEqualTo(table.writes().rows());
    run.assertNoViolations(s.violations());
  }

  /** The background deletes always fail: no row is promoted twice, promotion never waits. */
  @ScenarioTest
  public void promotesOnceAlthoughRowDeletesFail(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(40, 1, 1, () -> s.between(22, 80));
    s.stream(40, SimTimeScale.SCALED.rowRetention(), 1, () -> s.between(22, 80));
    s.failCalls(0, 1e6, RemoteOperation.DELETE_ROWS, CallFault.THROTTLE, 1);
    List<String> violations = new ArrayList<>(s.run().violations());
    assertThat(s.counterSum(MeterNames.ROWS_LEFT)).as("failed deletes").isPositive();
    if (s.counterSum(MeterNames.RECORDS_PROMOTED) > s.env().table().writes().parkedRecords()
        || s.duplicateCount() > 0) {
      violations.add("promoted twice");
    }
    run.assertNoViolations(violations);
  }

  /**
   * Writes succeed, but the following frontier read is throttled for a long time. The bundle
   * overflows to SQS, so its row must be rolled back.
   */
  @ScenarioTest
  void rollsBackRowsWhenTheFrontierIsUnreadable(ScenarioRun run) {
    Scenario s = run.scenario(ScenarioConfig.SCALED);
    s.stream(40, 1, 1, () -> s.between(60, 100));
    s.failCalls(5, 45, RemoteOperation.READ_FRONTIER, CallFault.THROTTLE, 1);
    List<String> violations = new ArrayList<>(s.recoveredAt(45).run().violations());
    if (s.duplicateCount() > 0) {
      violations.add("duplicates: " + s.duplicateCount() + " without crash or lost response");
    }
    run.assertNoViolations(violations);
  }
}
