package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.Header;
import io.delayline.model.SourcePartition;
import io.delayline.ops.recovery.Recovery;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.CancelIntent;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single incidents with real periods. The damage is at second 600 unless a test says otherwise. */
class RecoveryScenarioTest extends IncidentTestBase {
  @ParameterizedTest
  @EnumSource(names = {"UNDER_ANOTHER_NAME", "IN_PLACE"})
  void restoresRowsAroundTheFrontierThatOnlyTheCopyHas(Copy copy) {
    prepare(SETUP, 630, Damage.TABLE_DELETED);
    incident.withCopy(copy, 100);
    retainFrom(90);
    IntStream.range(0, 100).forEach(i -> workload.message(10, 1_450 + i));

    RecoveryPlan plan = recoverAndCheck(1_600);

    assertThat(plan.restoreTo()).isEqualTo(SimEnvironment.instant(630 - 1_800));
    assertThat(plan.unrecoverable())
        .anyMatch(limit -> limit.contains("written before " + SimEnvironment.instant(90)));
  }

  @ParameterizedTest
  @EnumSource(names = {"UNDER_ANOTHER_NAME", "IN_PLACE"})
  void restoresSlicesThatWereRegroupedAfterTheCopy(Copy copy) {
    prepare(RecoverySimulationTest.withTier(SETUP), 600, Damage.TABLE_DELETED);
    incident.withCopy(copy, 30);
    retainFrom(25);
    IntStream.range(0, 300)
        .forEach(i -> workload.messageWithoutId(10 + i * 0.01, s.between(1_600, 3_000)));

    recoverAndCheck(3_100);

    assertThat(s.counterSum(MeterNames.TIER_RECORDS, "kind", "regrouped")).isGreaterThan(100);
    assertThat(s.duplicateCount()).isZero();
  }

  @Test
  void keepsMessagesCancelledThatBecomeDueBeforeTheRestart() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 100);
    TrackedRecord byId = workload.message(200, 500);
    TrackedRecord byDue = workload.message(200, 500);
    TrackedRecord kept = workload.message(200, 500);
    workload.cancelById(byId, 300);
    workload.cancelByDue(byDue, 300);

    recoverAndCheck(1_000);

    assertThat(List.of(byId, byDue, kept))
        .filteredOn(TrackedRecord::delivered)
        .containsExactly(kept);
  }

  /** Without its dead letter, the record looks like one that 0.4.0 has accepted. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restoresAMessageWithAQuotedIdUnlessItIsADeadLetter(boolean isDeadLetter) {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    String due = Long.toString(SimEnvironment.instant(3_610).toEpochMilli());
    TrackedRecord message = write(10, "\"a\"", "delay-until", due);
    s.env().catalog().registerReplacement("\"a\"", message.due, message.number);
    if (!isDeadLetter) {
      incident.kafka.deny("delay.dlt");
    }

    assertThat(incident.run().messages()).isEqualTo(isDeadLetter ? 0 : 1);
  }

  @ParameterizedTest
  @ValueSource(doubles = {500, 2_000})
  void aCancelWithAQuotedIdStopsTheMessageWithThePlainId(double delay) {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    TrackedRecord cancelled = workload.message(10, delay);
    TrackedRecord kept = workload.message(10, delay);
    write(20, '"' + cancelled.id + '"', "delay-cancel", "true");

    incident.run();
    s.run(2_100);

    assertThat(List.of(cancelled, kept)).filteredOn(TrackedRecord::delivered).containsExactly(kept);
  }

  private TrackedRecord write(double at, String id, String name, String value) {
    List<Header> headers =
        List.of(Header.of("delay-topic", "t0"), Header.of("delay-id", id), Header.of(name, value));
    return s.env()
        .produce(new SourcePartition(SimEnvironment.DELAY_TOPIC, 0), at, 3_600, "t0", _ -> headers);
  }

  @Test
  void keepsAMessageCancelledWhoseRequestOnlyTheCopyHas() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 100);
    retainFrom(90);
    TrackedRecord cancelled = workload.message(10, 1_100);
    workload.cancelByDue(cancelled, 20);

    recoverAndCheck(1_200);

    assertThat(cancelled.delivered()).isFalse();
  }

  @Test
  void deliversAMessageWhoseCancelWasReportedAsTooLate() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    var healthy = new SourcePartition(SimEnvironment.DELAY_TOPIC, 1);
    TrackedRecord message = s.env().produce(healthy, 10, 620, "t0");
    var lagging = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
    CancelGenerator.write(s.env(), lagging, 500, message.due, new CancelIntent(message, false));
    s.at(400, () -> s.env().topics().withhold(lagging));
    s.produce(1, 530, 1); // The partition counts as stuck only if another one is seen to be read.
    s.at(640, () -> s.env().topics().offer(lagging));

    recoverAndCheck(1_000);

    assertThat(s.env().cancelResults().count(LifecycleEvent.EventType.TOO_LATE)).isOne();
    assertThat(message.appends).hasSize(1);
  }

  @Test
  void advisesHowToRestoreWhatAStuckPartitionHeldInALostQueue() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    var healthy = new SourcePartition(SimEnvironment.DELAY_TOPIC, 1);
    TrackedRecord held = s.env().produce(new SourcePartition(healthy.topic(), 0), 10, 190, "t0");
    for (int at = 5; at < 560; at += 5) {
      s.env().produce(healthy, at, 20, "t0");
    }
    s.env().stalls().offline(List.of(held.partition), 50, 2_000);

    assertThat(incident.run().gaps())
        .singleElement()
        .asString()
        .contains("--damaged-at " + held.due);

    incident.punctualAt = SimEnvironment.seconds(incident.advisedTime().orElseThrow());
    incident.recoverUntilInterrupted(-1);
    s.run(2_100);

    assertThat(incident.advisedTime()).isEmpty();
    assertThat(held.appends).hasSize(1);
  }

  @Test
  void ignoresACancelThatWasRejectedForItsFutureTimestamp() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    TrackedRecord message = workload.message(10, 700);
    TrackedRecord cancel =
        new IdIndexWorkload(s.env()).cancel(message.id, new Placement(0, 500, -400));

    recoverAndCheck(1_000);

    assertThat(cancel.rejectedBy).hasSize(1);
    assertThat(message.appends).hasSize(1);
  }

  @Test
  void continuesASeriesWhoseSuccessorWasInTheQueueAndKeepsAStoppedOneStopped() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 101);
    retainFrom(90);
    var running =
        s.env().series().define("running", "t0", Placement.on(0, 10), Timetable.every(1_200, 100));
    var stopped =
        s.env().series().define("stopped", "t0", Placement.on(0, 10), Timetable.every(1_200, 100));
    s.env().series().stop("stopped", "t0", Placement.on(0, 300));

    recoverAndCheck(2_600);

    assertThat(running.delivered()).containsOnly(100.0, 1_300.0, 2_500.0);
    assertThat(stopped.delivered()).containsExactly(100.0);
  }

  @Test
  void deliversTheLostOccurrenceOfASeriesThatWasDefinedAgainSince() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    var first =
        s.env().series().define("daily", "t0", Placement.on(0, 10), Timetable.every(86_400, 620));
    s.env().series().define("daily", "t0", Placement.on(0, 640), Timetable.every(86_400, 620));

    recoverAndCheck(1_000);

    assertThat(first.delivered()).containsExactly(620.0);
  }

  @Test
  void keepsAnOccurrenceMovedAcrossAnUnchangedDefinition() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    var times = Timetable.every(86_400, 700);
    var first = s.env().series().define("daily", "t0", Placement.on(2, 10), times);
    TrackedRecord moved =
        new IdIndexWorkload(s.env()).move("daily", Placement.on(1, 100), 700, 2_200);
    var second = s.env().series().define("daily", "t0", Placement.on(0, 200), times);

    incident.run();
    s.run(2_300);

    assertThat(moved.appends).hasSize(1);
    assertThat(List.of(first, second)).allMatch(definition -> definition.outputs.isEmpty());
  }

  @Test
  void deliversTheFirstOccurrenceOfADefinitionThatWasNotReadYet() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    var lagging = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
    s.at(5, () -> s.env().topics().withhold(lagging));
    s.at(700, () -> s.env().topics().offer(lagging));
    var daily =
        s.env().series().define("daily", "t0", Placement.on(0, 10), Timetable.every(86_400, 100));

    recoverAndCheck(1_000);

    assertThat(daily.delivered()).containsExactly(100.0);
  }

  @Test
  void repeatsNothingThatTheTargetReceivedBeforeAPurgeWasNoticed() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    incident.stoppedAt = 2_000;
    incident.recoveredAt = 2_100;
    incident.restartedAt = 2_110;
    IntStream.range(0, 340).forEach(i -> workload.messageWithoutId(1 + i * 5, 100));

    RecoveryPlan plan = recoverAndCheck(2_300);

    assertThat(plan.messages()).as("due from 606 to 696").isEqualTo(19);
    assertThat(s.duplicateCount()).isZero();
  }

  @Test
  void restoresAMessageThatWasWrittenLongAfterItsDueTime() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    s.env().targetTopics().delete("t0");
    s.at(700, () -> s.env().targetTopics().create("t0", 3));
    TrackedRecord overdue = workload.message(590, -500);

    recoverAndCheck(1_000);

    assertThat(overdue.appends).hasSize(1);
  }

  @Test
  void cancelsAReplacementByIdThatOnlyTheCopyHas() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    incident.withCopy(Copy.IN_PLACE, 200);
    TrackedRecord replacement = workload.replaceByDue(workload.message(10, 60), 20, 1_500);
    workload.cancelById(replacement, 300);
    retainFrom(100);

    recoverAndCheck(1_600);

    assertThat(replacement.appends).isEmpty();
  }

  @Test
  void skipsOldRecordsAfterTheOffsetsHaveExpired() {
    prepare(SETUP, 600, Damage.OFFSETS_EXPIRED);
    incident.stoppedAt = 600;
    incident.kafka.deny("t0");
    List<TrackedRecord> old =
        IntStream.range(0, 50).mapToObj(i -> workload.message(1 + i, 100)).toList();
    TrackedRecord parked = workload.message(500, 1_300);
    TrackedRecord unread = workload.message(700, 5);

    RecoveryPlan plan = recoverAndCheck(1_900);

    assertThat(plan.commitsOffsets()).isTrue();
    assertThat(Stream.concat(old.stream(), Stream.of(parked, unread)))
        .allMatch(record -> record.appends.size() == 1 + record.sqsDuplicates);
  }

  @Test
  void deliversUnreadRecordsAfterTheOffsetsHaveExpiredIfGivenTheStartOfTheLag() {
    prepare(SETUP, 600, Damage.OFFSETS_EXPIRED);
    incident.lag(20, incident.recoveredAt - 1);
    incident.kafka.deny("t0");
    List<TrackedRecord> overdue =
        IntStream.range(0, 50).mapToObj(i -> workload.message(30 + i, 100)).toList();

    RecoveryPlan plan = recoverAndCheck(1_100);

    assertThat(overdue)
        .allMatch(TrackedRecord::delivered)
        .anyMatch(record -> record.firstDeliveredAt().isAfter(SimEnvironment.instant(600)));
    assertThat(plan.damagedAt()).isEqualTo(SimEnvironment.instant(20));
    assertThat(plan.unrecoverable()).anyMatch(limit -> limit.contains("when the lag began"));
  }

  /** The restored chunks have the keys that the references in the queue found missing. */
  @ParameterizedTest
  @ValueSource(doubles = {1, 2, 4})
  void aReplicaThatStartsDuringTheRecoveryDeletesNoRestoredChunks(double headStart) {
    prepare(SETUP, 600, Damage.TABLE_EMPTIED);
    s.env().catalog().useLargeRecords(1, s.env().table());
    List<TrackedRecord> queued =
        IntStream.range(0, 40).mapToObj(i -> workload.messageWithoutId(100 + i, 650)).toList();
    incident.beforeMessages = () -> s.run(incident.restartedAt + headStart);

    recoverAndCheck(1_100);

    assertThat(queued).allMatch(TrackedRecord::delivered);
  }

  @Test
  void restoresDeletedObjectsAndLeavesNoDeadLetters() {
    prepare(RecoverySimulationTest.withTier(SETUP), 600, Damage.OBJECTS_DELETED);
    IntStream.range(0, 200)
        .forEach(i -> workload.messageWithoutId(10 + i, s.between(2_200, 2_800)));
    incident.beforeRecovery = () -> s.env().bucket().objects().clear();

    RecoveryPlan plan = recoverAndCheck(3_100);

    assertThat(plan.messages()).isEqualTo(200);
    assertThat(plan.unrecoverable())
        .anyMatch(limit -> limit.contains("slices are missing from S3"));
    assertThat(s.counterSum(MeterNames.SLICES_LOST)).isZero();
  }

  @Test
  void restoresTheBacklogCountsAndTheShardCountOnce() {
    prepare(SETUP.shards(8), 600, Damage.TABLE_EMPTIED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 100);
    s.at(601, () -> s.env().fleet().kill("a", 1));
    IntStream.range(0, 40).forEach(i -> workload.messageWithoutId(10 + i, 90_000));

    incident.run();
    incident.recoverUntilInterrupted(-1);

    assertThat(
            s.env().table().backlog().read(0, Long.MAX_VALUE).stream()
                .mapToLong(BacklogMinute::records)
                .sum())
        .isEqualTo(40);
    assertThat(s.env().table().checkpoints().frontier().orElseThrow().shards()).isEqualTo(8);
  }

  @Test
  void storesEveryRowWhileTheTableProcessesOnlyPartsOfBatches() {
    prepare(SETUP, 600, Damage.TABLE_DELETED);
    IntStream.range(0, 60).forEach(i -> workload.messageWithoutId(10, 1_000 + i));
    var faults =
        Collections.nCopies(8, FakeDelayQueue.CallFault.PARTLY_REFUSED)
            .toArray(FakeDelayQueue.CallFault[]::new);
    incident.beforeRecovery = () -> s.env().table().fail(TableCall.PUT_ROWS, faults);

    assertThat(recoverAndCheck(1_200).messages()).isEqualTo(60);
  }

  @Test
  void takesPurgesAndUndosSinceTheCopyFromTheTable() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 100);
    s.env().purges().undo(200, s.env().purges().add(50, "t0", 0, 10));
    s.env().purges().add(300, "t0", 20, 30);

    RecoveryPlan plan = incident.run();

    assertThat(plan.purges()).containsExactly("p1");
    assertThat(plan.unrecoverable()).noneMatch(limit -> limit.contains("purges"));
  }

  @Test
  void keepsTheCopysPurgesBesideOneThatWasAddedToTheEmptiedTable() {
    prepare(SETUP, 600, Damage.TABLE_EMPTIED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 100);
    s.env().purges().add(50, "t0", 0, 10);
    Instant now = SimEnvironment.instant(620);
    s.at(
        620,
        () ->
            s.env()
                .table()
                .setPurges(
                    List.of(new PurgeRule("new", "t0", now, now, now, now.plusSeconds(9_000))),
                    List.of()));

    incident.runUntilRecovery();
    RecoveryPlan plan = incident.plan().plan();
    incident.recoverUntilInterrupted(-1);

    assertThat(s.env().table().purges().read().rules())
        .extracting(PurgeRule::id)
        .containsExactly("new", "p0");
    assertThat(plan.unrecoverable())
        .anyMatch(limit -> limit.contains("repeat those purges and undos"));
  }

  @Test
  void namesWhatNoSourceHas() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    retainFrom(400);
    s.env().produce(450, 5, "");

    RecoveryPlan plan = incident.run();

    assertThat(plan.gaps()).hasSize(1);
    assertThat(plan.unrecoverable())
        .anyMatch(limit -> limit.contains("restore a copy of the table to " + plan.restoreTo()))
        .anyMatch(limit -> limit.contains("1 MISSING_TARGET"));
  }

  @Test
  void refusesWhileAReplicaRunsOrAfterOneHasRun() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    incident.runUntilRecovery();
    Recovery recovery = incident.plan();
    s.run(1_000);

    assertThatThrownBy(() -> recovery.restoreRequests(incident.table()))
        .hasMessageContaining("needs all replicas stopped");

    s.at(1_001, () -> s.env().fleet().stop("a", 1e6));
    s.run(1_100);

    assertThatThrownBy(() -> recovery.restoreRequests(incident.table()))
        .hasMessageContaining("A replica has run");
  }

  @Test
  void readsTheTableAndTheCopyOnceBeforeTheReplicasStart() {
    prepare(NEW_TABLE, 600, Damage.TABLE_EMPTIED);
    incident.withCopy(Copy.UNDER_ANOTHER_NAME, 100);
    retainFrom(90);
    TrackedRecord kept = workload.message(10, 1_500);
    TrackedRecord cancelledBefore = workload.message(10, 1_500);
    TrackedRecord cancelledMeanwhile = workload.message(10, 1_500);
    workload.cancelById(cancelledBefore, 300);
    workload.cancelById(cancelledMeanwhile, 900);
    Map<String, Integer> calls = new HashMap<>();
    incident.beforeMessages =
        () -> {
          assertThat(calls)
              .containsEntry("table scan", TableMaintenance.SEGMENTS)
              .containsEntry("copy scan", TableMaintenance.SEGMENTS);
          s.run(1_000);
        };
    incident.runUntilRecovery();
    incident.onCall = call -> calls.merge(call, 1, Integer::sum);

    incident.recoverUntilInterrupted(-1);
    s.run(1_600);

    assertThat(List.of(kept, cancelledBefore, cancelledMeanwhile))
        .filteredOn(TrackedRecord::delivered)
        .containsExactly(kept);
  }

  @Test
  void keepsAMessageCancelledWhoseRequestOnlyTheIndexHas() {
    prepare(SETUP, 600, Damage.QUEUES_PURGED);
    TrackedRecord cancelled = workload.message(10, 2_000);
    workload.cancelById(cancelled, 20);
    incident.beforeRecovery =
        () -> {
          incident.retainFrom(SimEnvironment.instant(90));
          deleteAll(ItemKind.MARKERS);
        };

    recoverAndCheck(2_100);

    assertThat(cancelled.delivered()).isFalse();
  }

  @Test
  void refusesAHeapThatIsTooSmallBeforeItScans() {
    prepare(SETUP, 100, Damage.QUEUES_PURGED);
    IntStream.range(0, 100).forEach(i -> workload.message(10, 5_000));
    incident.heapBytes = (128 << 20) + 100_000; // enough, but for the pages of the scan
    incident.onCall = call -> assertThat(call).doesNotEndWith("scan");

    Throwable refusal = catchThrowable(incident::run);

    // The 100 messages wait in the table. The commit markers in the delay topic count as records.
    long offsets = s.env().topics().partitions().stream().mapToLong(s.env().topics()::end).sum();
    assertThat(refusal).hasMessageContaining("about %d records needs a heap of", 100 + offsets);
  }
}
