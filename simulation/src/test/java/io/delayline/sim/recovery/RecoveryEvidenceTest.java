package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.model.SourcePartition;
import io.delayline.ops.recovery.Recovery;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.HangingService;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Incidents in which an offset, a cursor, a timestamp, a row or a missing note misleads. */
class RecoveryEvidenceTest extends IncidentTestBase {
  private static final SourcePartition PARTITION =
      new SourcePartition(SimEnvironment.DELAY_TOPIC, 1);

  /** Only replicas that do not wait for intake can answer a timely cancel with too-late. */
  private static final ScenarioConfig NO_WAIT = NEW_TABLE.with("CANCEL_MAX_WAIT", "0s");

  private void throttle(RemoteOperation operation, double from, double to) {
    s.failCalls(from, to, operation, CallFault.THROTTLE, 1);
    incident.faultsEndAt = to;
  }

  @Test
  void restoresMessagesThatWereQueuedBehindAnUncommittedCancel() {
    purge(NEW_TABLE, 200, 270);
    throttle(RemoteOperation.PUT_MARKER, 90, 420);
    TrackedRecord cancelled = s.env().produce(PARTITION, 10, 490, "t0");
    CancelGenerator.write(
        s.env(), PARTITION, 100, cancelled.due, new CancelIntent(cancelled, false));
    var behind =
        IntStream.range(0, 20)
            .mapToObj(i -> s.env().produce(PARTITION, 110 + i, 400, "t0"))
            .toList();

    assertThat(incident.run().possibleDuplicates()).isEqualTo(21);
    s.run(550);

    assertThat(behind).allMatch(TrackedRecord::delivered);
    assertThat(cancelled.delivered()).isFalse();
  }

  @Test
  void keepsTheDelayThatAReplicaGaveToAnUncommittedRecord() {
    purge(NEW_TABLE.with("LEVELS", "400s"), 200, 270);
    incident.shell = NEW_TABLE.with("LEVELS", "5s").variables();
    throttle(RemoteOperation.PUT_MARKER, 90, 420);
    TrackedRecord cancelled = s.env().produce(PARTITION, 10, 490, "t0");
    CancelGenerator.write(
        s.env(), PARTITION, 100, cancelled.due, new CancelIntent(cancelled, false));
    TrackedRecord behind = workload.messageWithLevel(110, 400);

    incident.run();
    s.run(550);

    assertThat(behind.appends).hasSize(1);
    assertThat(behind.firstDeliveredAt()).isAfterOrEqualTo(behind.due);
  }

  @Test
  void restoresFromTheTopicWhatTheTableHasDeletedSinceThePlan() {
    purge(NEW_TABLE, 200, 210);
    TrackedRecord promoted = workload.messageWithoutId(10, 960);
    incident.beforeMessages = () -> deleteAll(ItemKind.ROWS);

    recoverAndCheck(1_000);

    assertThat(promoted.delivered()).isTrue();
    assertThat(incident.plans.getLast().gaps()).isEmpty();
  }

  @Test
  void namesTheUnreadableTargetOfASeriesBesideRunningReplicas() {
    purge(NEW_TABLE, 100, 160);
    s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(86_400, 90));
    incident.kafka.deny("t0");

    assertThat(incident.run().unrecoverable())
        .anyMatch(warning -> warning.startsWith("These topics cannot be read: t0."));
  }

  @Test
  void warnsThatASeriesWithACompactedTargetMayRepeatAnOccurrence() {
    prepare(NEW_TABLE, 100, Damage.TABLE_DELETED);
    s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(60, 30));
    incident.beforeRecovery = () -> incident.kafka.compact("t0");

    assertThat(incident.run().unrecoverable())
        .anyMatch(warning -> warning.startsWith("The past occurrences in t0 "));
  }

  /** After a crash, only the commits show the overflow. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoresWhatOverflowedWhileTheJournalWasDown(boolean crashes) {
    purge(NEW_TABLE, 400, 890);
    HangingService.TABLE.refuse(s, 100, 800, "t0");
    IntStream.range(0, crashes ? 58 : 138)
        .forEach(i -> workload.messageWithoutId(110 + 5 * i, 1_700 - 5 * i));
    if (crashes) {
      s.at(500, () -> s.env().fleet().kill("a", 1));
    }

    assertThat(recoverAndCheck(1_820).messages()).isGreaterThanOrEqualTo(58);
  }

  @Test
  void restoresAnOldRecordWhoseLagWasNeverNoted() {
    purge(NEW_TABLE, 100, 160);
    throttle(RemoteOperation.USE_JOURNAL, 40, 200);
    new IdIndexWorkload(s.env()).messageWithoutId(new Placement(0, -5_000, 5_050), 5_300);

    assertThat(recoverAndCheck(320).messages()).isOne();
  }

  @Test
  void restoresAMessageWhoseTimestampIsAfterTheLoss() {
    purge(NEW_TABLE, 100, 300);
    new IdIndexWorkload(s.env()).messageWithoutId(new Placement(0, 250, -200), 150);

    assertThat(recoverAndCheck(420).messages()).isOne();
  }

  /** The replica has sent the row, and advances the cursor after the command has read it. */
  @Test
  void restoresARowThatWasPromotedAheadOfItsCursor() {
    purge(NEW_TABLE, 150, 160);
    workload.messageWithoutId(10, 980);
    throttle(RemoteOperation.MOVE_CURSOR, 110, 170);

    assertThat(recoverAndCheck(1_000).messages()).isOne();
  }

  @Test
  void keepsARowWhoseRollbackWasPendingWhenItsBundleWasLost() {
    purge(NEW_TABLE, 100, 170);
    s.failCalls(50, 60, RemoteOperation.PUT_ROWS, CallFault.LOST_RESPONSE, 1);
    throttle(RemoteOperation.ROLL_BACK_ROW, 50, 220);
    workload.messageWithoutId(50, 1_200);

    assertThat(recoverAndCheck(1_260).messages()).isZero();
  }

  @Test
  void restoresTheQueueBeforeItScansAndFinishesAScanOfAnyLength() {
    purge(
        NEW_TABLE
            .with("SHORT_DELAY_MAX", "60s")
            .with("TICK_PERIOD", "5s")
            .with("TICK_VISIBILITY", "5s"),
        100,
        110);
    throttle(RemoteOperation.PUT_ROWS, 50, 55);
    workload.messageWithoutId(10, 200); // Its row is promoted and deleted before the scan.
    TrackedRecord overflowed = workload.messageWithoutId(50, 1_400);
    TrackedRecord queued = workload.messageWithoutId(90, 50);
    List<String> calls = new ArrayList<>();
    incident.runUntilRecovery();
    incident.onCall = calls::add;
    incident.beforeFurtherSearch =
        () -> {
          s.run(1_400);
          assertThat(queued.delivered()).isTrue();
          assertThat(calls).doesNotContain("table scan");
        };

    incident.recoverUntilInterrupted(-1);
    s.run(1_460);

    assertThat(overflowed.delivered()).isTrue();
    assertThat(s.duplicateCount()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"QUEUES_PURGED, 150", "QUEUES_PURGED, 440", "TABLE_DELETED, 150"})
  void findsDeliveriesAndCancelsUnderTheDelayOfEarlierSettings(Damage damage, double damagedAt) {
    prepare(NEW_TABLE.with("LEVELS", "45s"), damagedAt, damage);
    if (damage == Damage.QUEUES_PURGED) {
      incident.whileRunning(damagedAt + 20);
    } else {
      incident.withCopy(Copy.UNDER_ANOTHER_NAME, 140);
    }
    TrackedRecord delivered = workload.messageWithLevel(50, 45);
    workload.cancelById(workload.messageWithLevel(50, 45), 60);
    workload.cancelByDue(workload.messageWithLevel(50, 45), 60);
    incident.deploy(100, NEW_TABLE.with("LEVELS", "420s"));

    RecoveryPlan plan = recoverAndCheck(550);

    assertThat(plan.messages()).isZero();
    assertThat(plan.unrecoverable()).noneMatch(limit -> limit.contains("delay-level"));
    assertThat(delivered.appends).hasSize(1);
  }

  @Test
  void boundsTheDuplicatesOfACheckpointThatTheReplicasHaveRecreated() {
    prepare(NEW_TABLE, 200, Damage.OBJECTS_DELETED);
    incident.stoppedAt = 340;
    IntStream.range(0, 20).forEach(i -> workload.messageWithoutId(10, 960 + i));
    s.at(201, () -> incident.table().maintenance().deleteCheckpoint());

    RecoveryPlan plan = recoverAndCheck(1_000);

    assertThat(s.duplicateCount()).isEqualTo(40);
    assertThat(plan.possibleDuplicates()).isEqualTo(40);
  }

  @Test
  void needsStoppedReplicasAfterTheyHaveRecreatedTheCheckpoint() {
    purge(NEW_TABLE, 100, 200);
    s.at(101, () -> incident.table().maintenance().deleteCheckpoint());

    assertThatThrownBy(incident::run).hasMessageContaining("needs all replicas stopped");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsNoSuccessForAnUnreadCancelWhoseMessageHasArrived(boolean byId) {
    prepare(NO_WAIT, 100, Damage.QUEUES_PURGED);
    TrackedRecord message = workload.message(10, 80);
    s.at(20, () -> s.env().topics().partitions().forEach(s.env().topics()::withhold));
    s.at(250, () -> s.env().topics().partitions().forEach(s.env().topics()::offer));
    if (byId) {
      workload.cancelById(message, 40);
    } else {
      workload.cancelByDue(message, 40);
    }

    recoverAndCheck(380);

    assertThat(s.env().cancelResults().count(LifecycleEvent.EventType.CANCELLED)).isZero();
    assertThat(message.appends).hasSize(1);
  }

  /** A replica reads the uncommitted cancel again, and finds no marker in the emptied table. */
  @Test
  void keepsAMessageCancelledByIdAlthoughACancelByDueTimeWasTooLate() {
    prepare(NEW_TABLE, 50, Damage.TABLE_EMPTIED);
    incident.stoppedAt = 200;
    incident.recoveredAt = 300;
    incident.restartedAt = 310;
    s.failCalls(100, 260, RemoteOperation.RECEIVE, CallFault.THROTTLE, 1);
    TrackedRecord message = workload.message(10, 140);
    workload.cancelById(message, 20);
    workload.cancelByDue(message, 160);

    incident.run();
    s.run(450);

    assertThat(s.env().cancelResults().count(LifecycleEvent.EventType.TOO_LATE)).isPositive();
    assertThat(message.delivered()).isFalse();
  }

  @Test
  void keepsAMessageCancelledAlthoughARepeatOfItsCancelWasTooLate() {
    prepare(NO_WAIT, 50, Damage.TABLE_EMPTIED);
    incident.stoppedAt = 200;
    incident.recoveredAt = 300;
    incident.restartedAt = 310;
    s.failCalls(15, 160, RemoteOperation.COMMIT, CallFault.THROTTLE, 1);
    s.failCalls(100, 260, RemoteOperation.RECEIVE, CallFault.THROTTLE, 1);
    TrackedRecord message = workload.message(10, 140);
    workload.cancelByDue(message, 20);
    s.at(160, () -> s.env().fleet().kill("a", 1));

    incident.run();
    s.run(450);

    assertThat(s.env().cancelResults().count(LifecycleEvent.EventType.CANCELLED)).isPositive();
    assertThat(s.env().cancelResults().count(LifecycleEvent.EventType.TOO_LATE)).isPositive();
    assertThat(message.delivered()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deliversAnOccurrenceThatWasClaimedButNotDelivered(boolean replicasRun) {
    prepare(NEW_TABLE, 100, Damage.QUEUES_PURGED);
    if (replicasRun) {
      incident.whileRunning(170);
    }
    var daily =
        s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(86_400, 90));
    HangingService.TARGET.refuse(s, 80, 110, "t0");
    s.at(99, () -> s.env().fleet().kill("a", 5));

    incident.run();
    s.run(incident.restartedAt + 70);

    assertThat(daily.delivered()).containsExactly(90.0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void warnsOfARepeatedOccurrenceIfALostQueuesTargetIsUnreadable(boolean isReadable) {
    purge(NEW_TABLE, 100, 170);
    s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(400, 90));
    if (!isReadable) {
      incident.kafka.deny("t0");
    }

    assertThat(incident.run().unrecoverable())
        .filteredOn(warning -> warning.contains("may repeat an occurrence instead"))
        .hasSize(isReadable ? 0 : 1);
  }

  @ParameterizedTest
  @EnumSource(names = {"UNDER_ANOTHER_NAME", "IN_PLACE"})
  void deliversAnOccurrenceThatOnlyTheCopyShowsAsClaimed(Copy copy) {
    prepare(NEW_TABLE, 100, Damage.TABLE_DELETED);
    incident.withCopy(copy, 95).punctualAt = 80;
    var daily =
        s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(86_400, 90));
    HangingService.TARGET.refuse(s, 80, 250, "t0");

    incident.run();
    s.run(incident.restartedAt + 70);

    assertThat(daily.delivered()).containsOnly(90.0);
  }

  @ParameterizedTest
  @EnumSource(Copy.class)
  void countsNoCancelledMessageInAFullComparison(Copy copy) {
    prepare(NEW_TABLE, 100, Damage.TABLE_DELETED);
    incident.withCopy(copy, 50);
    for (int at : List.of(20, 70)) { // The copy has only the earlier requests.
      workload.cancelById(workload.message(10, 5_000), at);
      workload.replaceByDue(workload.message(10, 500), at, 600);
    }

    assertThat(recoverAndCheck(700).messages()).as("the replacements").isEqualTo(2);
  }

  @Test
  void countsTheMessagesThatALostCancelDoesNotStop() {
    prepare(NEW_TABLE, 100, Damage.TABLE_DELETED);
    var ids = new IdIndexWorkload(s.env());
    ids.cancel("earlier", Placement.on(0, 10));
    ids.messageUntil("earlier", Placement.on(0, 20), 400);
    int other = ids.messageUntil("otherTime", Placement.on(0, 20), 400).number;
    s.env().catalog().registerReplacement("otherTime", SimEnvironment.instant(401), other);
    ids.cancelByDueTime("otherTime", Placement.on(0, 30), 401);
    ids.messageUntil("tooLate", Placement.on(0, 20), 200);
    ids.cancel("tooLate", Placement.on(0, 199));

    assertThat(incident.run().messages()).isEqualTo(3);
    s.run(500);
    assertThat(s.env().ledger().entries()).filteredOn(TrackedRecord::delivered).hasSize(3);
  }

  @Test
  void restoresAMovedRetryAndDoesNotCountACancelledOne() {
    prepare(NEW_TABLE.with("RETRY_SLOW", "380s; jitter=0%"), 100, Damage.TABLE_DELETED);
    var ids = new IdIndexWorkload(s.env());
    ids.retry("cancelled", Placement.on(0, 20), "slow", 380);
    ids.cancel("cancelled", Placement.on(0, 30));
    TrackedRecord retry = ids.retry("moved", Placement.on(0, 20), "slow", 380);
    s.env().catalog().registerReplacement(retry.id, retry.due, retry.number);
    TrackedRecord moved = ids.moveRetry("moved", Placement.on(0, 30), "slow", retry.due, 450);

    assertThat(incident.run().messages()).isEqualTo(1);
    s.run(500);
    assertThat(s.env().ledger().entries())
        .filteredOn(TrackedRecord::delivered)
        .containsExactly(moved);
  }

  @Test
  void refusesOffsetsThatHaveMovedSinceThePlan() {
    prepare(NEW_TABLE, 10, Damage.QUEUES_PURGED);
    s.env().produce(PARTITION, 150, 300, "t0");
    incident.runUntilRecovery();
    Recovery recovery = incident.plan();
    s.env().topics().resetOffset(PARTITION, 1);

    assertThatThrownBy(() -> recovery.restoreRequests(incident.table()))
        .hasMessageContaining("A replica has run");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void leavesOutWhatAnUndonePurgeHasDropped(boolean whileRunning) {
    prepare(NEW_TABLE, 100, Damage.QUEUES_PURGED);
    if (whileRunning) {
      incident.whileRunning(160).damagedUntil = 100;
    }
    TrackedRecord dropped = workload.message(10, 60);
    TrackedRecord dueAfterTheUndo = workload.message(10, 120);
    s.env().purges().undo(90, s.env().purges().add(30, "t0", 0, 20));

    RecoveryPlan plan = recoverAndCheck(600);

    assertThat(dropped.delivered()).isFalse();
    assertThat(dueAfterTheUndo.delivered()).isTrue();
    assertThat(plan.messages()).isOne();
    assertThat(plan.unrecoverable())
        .anyMatch(text -> text.startsWith("Purge p0 of t0 was in effect"));
  }

  /** The copy lacks the undo, and the repeated one makes the purge look longer than it was. */
  @Test
  void restoresWhatBecameDueBeforeALostUndoWasRepeated() {
    prepare(NEW_TABLE, 100, Damage.QUEUES_PURGED);
    incident.withCopy(Incident.Copy.IN_PLACE, 50);
    incident.beforeRecovery = s.env().purges()::repeat;
    TrackedRecord dueAfterTheUndo = workload.message(10, 120);
    s.env().purges().undo(90, s.env().purges().add(30, "t0", 0, 20));

    RecoveryPlan plan = recoverAndCheck(600);

    assertThat(dueAfterTheUndo.delivered()).isTrue();
    assertThat(plan.unrecoverable())
        .anyMatch(text -> text.contains("Messages that an undone purge has dropped can arrive"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoresNoMessageThatWasCancelledBeforeCancellationWasTurnedOff(boolean whileRunning) {
    prepare(NEW_TABLE, 200, Damage.QUEUES_PURGED);
    if (whileRunning) {
      incident.whileRunning(260).damagedUntil = 200;
    }
    TrackedRecord dropped = workload.message(10, 60);
    TrackedRecord waiting = workload.message(10, 600);
    workload.cancelByDue(dropped, 20);
    workload.cancelByDue(waiting, 20);
    incident.deploy(100, NEW_TABLE.with("CANCEL", "off"));

    RecoveryPlan plan = incident.run();
    s.run(800);

    assertThat(plan.messages()).isZero();
    assertThat(List.of(dropped, waiting)).noneMatch(TrackedRecord::delivered);
  }

  @Test
  void restoresPurgedMessagesForAnUndoButDoesNotCountThem() {
    purge(NEW_TABLE, 100, 160);
    TrackedRecord purged = workload.message(10, 300);
    s.env().purges().undo(200, s.env().purges().add(50, "t0", 0, 20));

    assertThat(recoverAndCheck(330).messages()).isZero();
    assertThat(purged.delivered()).isTrue();
  }
}
