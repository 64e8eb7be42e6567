package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.model.SourceLog;
import io.delayline.model.SourcePartition;
import io.delayline.ops.recovery.Recovery;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.CallFaultSchedule;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Damage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovers a purged queue while the replicas run. */
class LostQueueTest extends IncidentTestBase {
  private static final double DAMAGE = 2_410;

  private final List<String> calls = new ArrayList<>();

  private void prepare(ScenarioConfig setup, double recoveredAt) {
    prepare(setup, DAMAGE, Damage.QUEUES_PURGED);
    incident.whileRunning(recoveredAt).onCall = calls::add;
  }

  private List<TrackedRecord> produceEarly(int count, double firstDue, double lastDue) {
    return IntStream.range(0, count)
        .mapToObj(i -> workload.message(10 + i * 0.01, s.between(firstDue, lastDue) - 10))
        .toList();
  }

  /** A replica has received a message that is due just after the purge, and delivers it. */
  private long arrivedWithoutRecovery(List<TrackedRecord> messages) {
    Instant recoveredAt = SimEnvironment.instant(incident.recoveredAt);
    return messages.stream()
        .filter(message -> message.delivered() && message.firstDeliveredAt().isBefore(recoveredAt))
        .count();
  }

  @Test
  void restoresPromotedRowsAndShortDelaysWithoutAScan() {
    prepare(NEW_TABLE, DAMAGE + 100);
    retainFrom(1_000);
    List<TrackedRecord> promoted = produceEarly(50, DAMAGE, DAMAGE + 800);
    IntStream.range(0, 50).forEach(i -> workload.message(DAMAGE - 10 * i - 5, 600));
    workload.cancelById(workload.message(20, DAMAGE + 500), 30);
    workload.cancelByDue(workload.message(DAMAGE - 50, 500), DAMAGE + 300);
    s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(400, 100));

    RecoveryPlan plan = recoverAndCheck(DAMAGE + 1_200);

    assertThat(plan.queueOnly()).isTrue();
    assertThat(plan.needsCopy()).isFalse();
    assertThat(plan.messages())
        .as("without the cancelled message")
        .isEqualTo(101 - arrivedWithoutRecovery(promoted));
    assertThat(plan.unrecoverable()).hasSize(1);
    assertThat(s.duplicateCount()).isZero();
    assertThat(calls).noneMatch(call -> call.matches("table (scan|markers (put|decide).*)"));
  }

  @Test
  void storesOneRowForEachDueSecond() {
    prepare(NEW_TABLE, DAMAGE + 10);
    IntStream.range(0, 250).forEach(i -> workload.message(DAMAGE - 10, 100 + i % 25));

    assertThat(recoverAndCheck(DAMAGE + 200).messages()).isEqualTo(250);
    assertThat(calls).as("batches of 25 rows").containsOnlyOnce("table rows put");
  }

  @Test
  void doesNoMoreWorkIfMoreMessagesWaitElsewhere() {
    List<List<Integer>> work = new ArrayList<>();
    for (int elsewhere : List.of(100, 1_000)) {
      calls.clear();
      prepare(NEW_TABLE, DAMAGE + 10);
      // No replica has received these at the purge, so both runs lose the same messages.
      produceEarly(20, DAMAGE + 30, DAMAGE + 800);
      workload.message(DAMAGE - 10, 100);
      produceEarly(elsewhere, 10_000, 500_000);

      assertThat(incident.run().messages()).isEqualTo(21);
      work.add(
          List.of(calls.size(), incident.kafka.kafka().recordsRead(SimEnvironment.DELAY_TOPIC)));
    }

    assertThat(work.getLast()).isEqualTo(work.getFirst());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void repeatsWhatWasQueuedLaterOnlyIfTheEndOfTheLossIsUnknown(boolean knowsEnd) {
    prepare(NEW_TABLE, DAMAGE + 600);
    incident.damagedUntil = knowsEnd ? DAMAGE : Double.MAX_VALUE;
    TrackedRecord lost = workload.message(10, DAMAGE + 700);
    workload.message(10, DAMAGE + 1_100);
    workload.message(DAMAGE + 200, 600);

    recoverAndCheck(DAMAGE + 1_300);

    assertThat(lost.appends).hasSize(1);
    assertThat(s.duplicateCount()).isEqualTo(knowsEnd ? 0 : 2);
  }

  @Test
  void restoresAnOldRecordThatALaggingReplicaHasQueued() {
    prepare(NEW_TABLE, DAMAGE + 100);
    var lagging = new SourcePartition(SimEnvironment.DELAY_TOPIC, 1);
    s.at(5, () -> s.env().topics().withhold(lagging));
    s.at(DAMAGE - 100, () -> s.env().topics().offer(lagging));
    s.env().produce(lagging, 10, DAMAGE + 300, "t0");

    assertThat(recoverAndCheck(DAMAGE + 400).messages()).isOne();
  }

  @Test
  void restoresLongDelaysThatHadOverflowed() {
    prepare(NEW_TABLE, DAMAGE + 100);
    s.failCalls(
        500, DAMAGE + 10, RemoteOperation.PUT_ROWS, CallFaultSchedule.CallFault.THROTTLE, 1);
    workload.message(100, 4_000);
    workload.message(600, 3_600);

    RecoveryPlan plan = recoverAndCheck(4_300);

    assertThat(plan.queueOnly()).isTrue();
    assertThat(plan.messages()).isOne();
  }

  /**
   * The first messages are regrouped in time. The others are promoted while nothing is received.
   */
  @Test
  void restoresMixedSlicesOnlyIfTheyWereNotRegrouped() {
    prepare(RecoverySimulationTest.withTier(NEW_TABLE), DAMAGE + 100);
    s.failCalls(
        2_000, DAMAGE + 10, RemoteOperation.RECEIVE, CallFaultSchedule.CallFault.THROTTLE, 1);
    for (double at : List.of(1_510.0, 1_910.0)) {
      IntStream.range(0, 1_000)
          .forEach(i -> workload.messageWithoutId(at + i * 0.05, s.between(2_500, 6_000)));
    }

    assertThat(incident.run().messages()).isBetween(500L, 1_000L);
    RecoveryPlan second = incident.plan().plan();
    s.run(8_000);

    assertThat(second.messages()).isZero();
    assertThat(s.duplicateCount()).isZero();
    assertThat(workload.violations(second, true)).isEmpty();
  }

  @Test
  void restoresOverflowThatWasQueuedAgainWithinTheRange() {
    prepare(NEW_TABLE, DAMAGE + 100);
    s.failCalls(660, 720, RemoteOperation.PUT_ROWS, CallFaultSchedule.CallFault.THROTTLE, 1);
    workload.message(670, 1_780);

    assertThat(recoverAndCheck(DAMAGE + 300).messages()).isOne();
  }

  @Test
  void storesRowsAgainThatATickHasPassedWhileTheyWereWritten() {
    prepare(NEW_TABLE, DAMAGE + 10);
    workload.message(DAMAGE - 10, 500);
    var isFirst = new AtomicBoolean(true);
    incident.onCall =
        call -> {
          if (call.equals("table rows put") && isFirst.getAndSet(false)) {
            s.run(DAMAGE + 70);
          }
        };

    recoverAndCheck(DAMAGE + 600);

    assertThat(isFirst).isFalse();
  }

  @Test
  void needsStoppedReplicasOnceThePromotedRowsMayBeDeleted() {
    prepare(NEW_TABLE, DAMAGE + 3 * 3_600);
    incident.runUntilRecovery();
    Recovery planned = incident.plan();
    s.run(DAMAGE + 3.5 * 3_600);

    assertThatThrownBy(() -> planned.restoreMessages(incident.table()))
        .hasMessageContaining("may be deleted by now");
    assertThatThrownBy(incident::plan)
        .hasMessageContaining("needs all replicas stopped")
        .hasMessageContaining("may be deleted by now");

    incident.stopReplicas();
    s.run(DAMAGE + 3.6 * 3_600);
    assertThatThrownBy(() -> planned.restoreMessages(incident.table()))
        .hasMessageContaining("The plan is out of date");
  }

  @Test
  void needsStoppedReplicasIfAnEarlierReleaseMayHavePromotedTheRows() {
    prepare(SETUP, 1_000, Damage.QUEUES_PURGED);
    incident.whileRunning(1_010);

    assertThatThrownBy(incident::run).hasMessageContaining("have kept their promoted rows");
  }

  @Test
  void warnsIfRowsAreMissingThatTheReplicasHaveCounted() {
    prepare(NEW_TABLE, DAMAGE, Damage.QUEUES_PURGED);
    incident.whileRunning(DAMAGE + 10);
    produceEarly(30, DAMAGE + 100, DAMAGE + 700);
    incident.beforeRecovery =
        () -> new SimTableMaintenance(s.env().table(), s.random()).delete(ItemKind.ROWS, 1);

    assertThat(incident.run().gaps())
        .anyMatch(limit -> limit.contains("counted 30 messages") && limit.contains("only 0"));
  }

  /** Follows the manual: the last punctual time is before the lag, not before the outage. */
  @Test
  void restoresAMessageThatLagHadMadeOverdueBeforeAnOutage() {
    purge(NEW_TABLE, 750, 830);
    // The replica then reads the topic logs when it starts, and not during the outage.
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
    var lagging = new SourcePartition(SimEnvironment.DELAY_TOPIC, 0);
    s.at(100, () -> s.env().topics().withhold(lagging));
    s.at(570, () -> s.env().topics().offer(lagging));
    TrackedRecord message = s.env().produce(lagging, 110, 60, "t0");
    s.failCalls(525, 760, RemoteOperation.READ_MARKERS, CallFaultSchedule.CallFault.THROTTLE, 1);
    incident.punctualAt = 100;

    recoverAndCheck(1_000);

    assertThat(incident.queuedAtDamage).contains(message.number);
    assertThat(message.appends).hasSize(1);
  }
}
