package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.model.SourceLog;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.order.DelayTopicLog;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Incidents that no source covers completely, so the recovery must not report success. */
class RecoveryGapTest extends IncidentTestBase {
  private List<String> finalGaps() {
    incident.run();
    return incident.plans.getLast().gaps();
  }

  @Test
  void reportsTheGapAfterAnOldCopyInEveryRun() {
    prepare(NEW_TABLE, 300, Damage.TABLE_DELETED);
    incident.withCopy(Copy.IN_PLACE, 70);
    retainFrom(100);
    List<String> gaps = incident.run().gaps();
    s.run(700);

    assertThat(gaps).singleElement().asString().contains("between these times");
    incident.stopReplicas();
    s.run(750);
    assertThat(incident.dryRun().gaps()).isEqualTo(gaps);
  }

  @Test
  void reportsShortDelaysThatTheTopicHasDeleted() {
    purge(NEW_TABLE, 100, 160);
    retainFrom(60);

    assertThat(incident.run().gaps()).singleElement().asString().contains("has deleted records");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsALargeMessageUnlessASourceHasItsContent(boolean isInTopic) {
    prepare(NEW_TABLE, 50, Damage.QUEUES_PURGED);
    s.env().catalog().useLargeRecords(1, s.env().table());
    IntStream.range(0, 10).forEach(_ -> workload.message(10, 2_000));
    s.at(50, () -> deleteAll(ItemKind.CHUNKS));
    if (!isInTopic) {
      retainFrom(20);
    }

    RecoveryPlan plan = incident.run();

    assertThat(plan.messages() > 0).isEqualTo(isInTopic);
    assertThat(plan.gaps().toString().contains("large messages")).isEqualTo(!isInTopic);
  }

  @Test
  void reportsTheShortDelaysThatNoCopyHas() {
    prepare(NEW_TABLE, 300, Damage.TABLE_DELETED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 200);
    retainFrom(100);

    assertThat(finalGaps()).singleElement().asString().contains("No copy has the short delays");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsACopyThatWasTakenAfterTheDamage(boolean isLate) {
    prepare(NEW_TABLE, 100, Damage.QUEUES_PURGED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, isLate ? 290 : 70).stoppedAt = 250;
    incident.recoveredAt = 320;
    retainFrom(-3_000);

    assertThat(finalGaps())
        .hasSize(isLate ? 1 : 0)
        .allMatch(gap -> gap.contains("lacks those that were already lost"));
  }

  @Test
  void reportsLostSlicesInEveryRun() {
    prepare(RecoverySimulationTest.withTier(NEW_TABLE), 600, Damage.OBJECTS_DELETED);
    IntStream.range(0, 20).forEach(i -> workload.messageWithoutId(10 + i, 2_500));
    incident.beforeRecovery =
        () -> {
          s.env().bucket().objects().clear();
          incident.retainFrom(SimEnvironment.instant(20));
        };

    assertThat(finalGaps()).anyMatch(gap -> gap.contains("slices are missing"));
    assertThat(incident.dryRun().gaps()).anyMatch(gap -> gap.contains("slices are missing"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsMessagesThatTheTopicDeletesAfterThePlan(boolean replicasRun) {
    prepare(NEW_TABLE, 100, Damage.QUEUES_PURGED);
    if (replicasRun) {
      incident.whileRunning(160);
    }
    workload.messageWithoutId(10, 500);
    TrackedRecord retained = workload.messageWithoutId(70, 440);
    incident.beforeMessages = () -> incident.retainFrom(SimEnvironment.instant(60));

    assertThat(finalGaps()).anyMatch(gap -> gap.startsWith("1 messages were deleted"));
    s.run(520);
    assertThat(retained.delivered()).isTrue();
  }

  @Test
  void reportsCancelsThatTheTopicDeletesAfterThePlan() {
    prepare(NEW_TABLE, 100, Damage.QUEUES_PURGED);
    workload.cancelByDue(workload.message(10, 2_000), 20);
    incident.runUntilRecovery();
    deleteAll(ItemKind.MARKERS);
    var recovery = incident.plan();
    assertThat(recovery.plan().gaps()).isEmpty();
    incident.retainFrom(SimEnvironment.instant(60));

    recovery.restoreRequests(incident.table());
    recovery.restoreMessages(incident.table());

    assertThat(recovery.plan().gaps()).anyMatch(gap -> gap.contains("cancels and series are lost"));
  }

  @Test
  void reportsNoLossForALargeMessageThatTheReplicasReadAgain() {
    prepare(NEW_TABLE, 50, Damage.QUEUES_PURGED);
    s.env().catalog().useLargeRecords(1, s.env().table());
    IntStream.range(0, 40).forEach(_ -> workload.message(5, 1));
    s.failCalls(20, 150, RemoteOperation.COMMIT, CallFault.THROTTLE, 1);
    var uncommitted = IntStream.range(0, 10).mapToObj(_ -> workload.message(30, 2_000)).toList();
    incident.beforeRecovery = () -> deleteAll(ItemKind.CHUNKS);

    assertThat(incident.run().gaps()).isEmpty();
    s.run(2_100);
    assertThat(uncommitted).allMatch(TrackedRecord::delivered);
  }

  @Test
  void reportsNoLossForALargeMessageThatArrivesDuringTheRecovery() {
    purge(NEW_TABLE, 100, 200);
    incident.damagedUntil = Double.MAX_VALUE;
    s.env().catalog().useLargeRecords(1, s.env().table());
    var promotedAfterLoss =
        IntStream.range(0, 10).mapToObj(_ -> workload.message(10, 1_050)).toList();
    incident.beforeMessages =
        () -> {
          s.run(1_100);
          incident.retainFrom(SimEnvironment.instant(60));
          deleteAll(ItemKind.CHUNKS);
        };

    assertThat(finalGaps()).isEmpty();
    assertThat(promotedAfterLoss).allMatch(TrackedRecord::delivered);
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUES_PURGED", "TABLE_DELETED"})
  void reportsTheRecordsOfADelayTopicThatWasRecreated(Damage damage) {
    prepare(NEW_TABLE, 200, damage);
    if (damage == Damage.QUEUES_PURGED) {
      incident.whileRunning(260);
    } else {
      incident.withCopy(Copy.UNDER_ANOTHER_NAME, 70);
    }
    workload.messageWithoutId(10, 1_000);
    workload.messageWithoutId(130, damage == Damage.QUEUES_PURGED ? 800 : 2_000);
    s.at(150, () -> incident.kafka.erase(SimEnvironment.DELAY_TOPIC));
    workload.messageWithoutId(170, 2_000);

    assertThat(finalGaps())
        .anyMatch(gap -> gap.contains("written before " + SimEnvironment.instant(170)));
  }

  /** The table has no message of the old topic. */
  @ParameterizedTest
  @CsvSource({"true, true", "false, true", "true, false", "false, false"})
  void reportsADelayTopicWhoseLogHasChanged(boolean replicasRun, boolean isRecreated) {
    prepare(NEW_TABLE, 200, Damage.QUEUES_PURGED);
    if (replicasRun) {
      incident.whileRunning(260);
    }
    // 0.8.0 gave even the first log a start if the group already had commits.
    s.env()
        .table()
        .markers()
        .putTopicLog(
            new DelayTopicLog(SimEnvironment.DELAY_TOPIC, "old", SimEnvironment.instant(0)));
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "old", false));
    workload.messageWithoutId(130, 800);
    if (isRecreated) {
      var log = new SourceLog(SimEnvironment.DELAY_TOPIC, "new", false);
      s.at(150, () -> incident.kafka.erase(SimEnvironment.DELAY_TOPIC));
      s.at(150, () -> s.env().topics().reportLog(log));
    }
    s.at(151, () -> s.env().fleet().stop("a", 1));

    assertThat(String.join(" ", finalGaps()))
        .matches(
            isRecreated ? "The delay topic has deleted records that were written before .*" : "");
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void reportsTheLostLastOccurrenceOfAnEndedSeries(boolean isStopped, boolean isLost) {
    purge(NEW_TABLE, 100, 170);
    SeriesWorkload series = s.env().series();
    var daily = series.define("s", "t0", Placement.on(0, 10), Timetable.every(86_400, 90));
    if (isLost) {
      HangingService.TARGET.refuse(s, 80, 110, "t0");
    }
    s.at(99, () -> s.env().fleet().kill("a", 5));
    if (isStopped) {
      series.stop("s", "t0", Placement.on(0, 95));
    } else {
      series.define("s", "t0", Placement.on(0, 95), Timetable.every(86_400, 5_000));
    }

    assertThat(finalGaps())
        .hasSize(isLost ? 1 : 0)
        .allMatch(gap -> gap.contains("last occurrence of 1 stopped or replaced series"));

    s.run(250);
    incident.stopReplicas();
    s.run(300);
    incident.recoverUntilInterrupted(-1);
    s.env().fleet().startAll();
    s.run(430);
    assertThat(incident.plans.getLast().gaps()).isEmpty();
    assertThat(daily.delivered()).containsExactly(90.0);
  }

  @Test
  void reportsNoLastOccurrenceThatWasMoved() {
    purge(NEW_TABLE, 100, 170);
    SeriesWorkload series = s.env().series();
    var daily = series.define("s", "t0", Placement.on(0, 10), Timetable.every(86_400, 90));
    new IdIndexWorkload(s.env()).move("s", Placement.on(0, 30), 90, 60);
    series.stop("s", "t0", Placement.on(0, 95));

    assertThat(finalGaps()).isEmpty();
    assertThat(daily.delivered()).isEmpty();
  }
}
