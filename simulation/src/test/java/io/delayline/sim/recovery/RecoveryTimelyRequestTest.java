package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Copy;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Incidents in which messages wait for requests that the replicas have not read. */
class RecoveryTimelyRequestTest extends IncidentTestBase {

  private long results(EventType kind) {
    return s.env().cancelResults().allResults().stream()
        .filter(each -> each.kind() == kind)
        .count();
  }

  private void loseQueue(double at, boolean replicasRun) {
    prepare(NEW_TABLE, at, Damage.QUEUES_PURGED);
    if (replicasRun) {
      incident.whileRunning(at + 200);
    }
  }

  /** Returns a message that is cancelled by id, and one that is cancelled by its due time. */
  private List<TrackedRecord> cancelledAt(double at, double due) {
    TrackedRecord byId = workload.message(10, due - 10);
    TrackedRecord byDue = workload.message(10, due - 10);
    workload.cancelById(byId, at);
    workload.cancelByDue(byDue, at);
    return List.of(byId, byDue);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void namesTheTimeThatRestoresWhatWaitedInALostQueue(boolean replicasRun) {
    loseQueue(2_000, replicasRun);
    incident.stallIntake(50, 2_010);
    TrackedRecord punctual = workload.message(10, 20);
    List<TrackedRecord> waiting = List.of(workload.message(10, 190), workload.message(10, 1_200));
    List<TrackedRecord> cancelled = cancelledAt(100, 300);

    incident.run();
    assertThat(incident.plans.getLast().gaps())
        .singleElement()
        .asString()
        .contains("--damaged-at " + SimEnvironment.instant(200));

    incident.punctualAt = 200;
    incident.recoverUntilInterrupted(-1);
    s.run(2_500);

    assertThat(incident.plans.getLast().gaps()).isEmpty();
    assertThat(waiting).allMatch(TrackedRecord::delivered);
    assertThat(cancelled).noneMatch(TrackedRecord::delivered);
    assertThat(punctual.appends).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void reportsAWaitingMessageThatOnlyAPromotedRowHas(boolean replicasRun) {
    loseQueue(3_000, replicasRun);
    incident.stallIntake(1_100, 3_010);
    workload.message(10, 1_190);
    retainFrom(20);

    assertThat(incident.run().gaps())
        .anyMatch(gap -> gap.contains("--damaged-at " + SimEnvironment.instant(1_200)));
  }

  @Test
  void doesNotTakeMessagesWithLostMarkersForWaitingOnes() {
    prepare(NEW_TABLE, 600, Damage.TABLE_DELETED);
    cancelledAt(20, 100);

    assertThat(recoverAndCheck(900).gaps()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restoresAnOccurrenceThatWaitedInALostQueue(boolean replicasRun) {
    loseQueue(600, replicasRun);
    incident.stallIntake(50, 850);
    var daily =
        s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(86_400, 200));

    incident.run();
    s.run(1_000);

    assertThat(daily.delivered()).containsExactly(200.0);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 100})
  void cancelsMessagesThatWaitedInTheQueueWhenTheTableWasLost(int requestedAt) {
    prepare(NEW_TABLE, 600, Damage.TABLE_DELETED);
    incident.stallIntake(50, 1_300);
    List<TrackedRecord> cancelled = cancelledAt(requestedAt, 200);
    TrackedRecord kept = workload.message(10, 190);

    incident.run();
    s.run(1_700);

    assertThat(cancelled).noneMatch(TrackedRecord::delivered);
    assertThat(kept.delivered()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(Copy.class)
  void reportsNoSuccessForADeliveredMessageAfterTheWatermarkIsLost(Copy copy) {
    prepare(NEW_TABLE, 100, Damage.TABLE_DELETED);
    incident.withCopy(copy, 50);
    if (copy == Copy.IN_PLACE) {
      incident.beforeRecovery =
          () ->
              s.env()
                  .table()
                  .markers()
                  .raiseWatermark(Lane.ALL, SimEnvironment.instant(50).getEpochSecond());
    }
    List<TrackedRecord> delivered = cancelledAt(250, 90);

    recoverAndCheck(450);

    assertThat(delivered).allMatch(TrackedRecord::delivered);
    assertThat(results(EventType.CANCELLED)).isZero();
  }

  /** The replicas stop at 160, the recovery runs at 300, and they start again at 360. */
  @ParameterizedTest
  @ValueSource(ints = {110, 200, 299, 301})
  void appliesTimelyRequestsThatWereWrittenDuringTheIncident(int at) {
    prepare(NEW_TABLE, 100, Damage.TABLE_DELETED);
    List<TrackedRecord> cancelled = cancelledAt(at, at + 30);
    var daily =
        s.env().series().define("s", "t0", Placement.on(0, 10), Timetable.every(86_400, at + 30));
    s.env().series().stop("s", "t0", Placement.on(0, at));

    recoverAndCheck(700);

    assertThat(cancelled).noneMatch(TrackedRecord::delivered);
    assertThat(daily.delivered()).isEmpty();
    assertThat(results(EventType.TOO_LATE)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {143, 148, 160})
  void keepsTheSuccessOfARequestThatWasLateByItsTimestamp(int at) {
    prepare(NEW_TABLE, 300, Damage.TABLE_DELETED);
    incident.stallIntake(50, 200);
    List<TrackedRecord> cancelled = cancelledAt(at, 150);
    incident.beforeRecovery = () -> assertThat(results(EventType.CANCELLED)).isEqualTo(2);

    recoverAndCheck(700);

    assertThat(cancelled).noneMatch(TrackedRecord::delivered);
  }
}
