package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.MessageId;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Incidents after a message has arrived although its cancel was written in time. */
class RecoveryFailedCancelTest extends IncidentTestBase {

  /** Replicas that do not wait for intake deliver the message before they read its cancel. */
  private void prepareLag(Damage damage, boolean readsEvents) {
    prepare(NEW_TABLE.with("CANCEL_MAX_WAIT", "0s"), 600, damage);
    incident.stallIntake(50, 200);
    if (!readsEvents) {
      incident.kafka.deny(Incident.EVENTS_TOPIC);
    }
  }

  private List<EventType> resultsOf(TrackedRecord message) {
    String id = new MessageId(message.id, message.due).toString();
    return s.env().cancelResults().allResults().stream()
        .filter(result -> id.equals(String.valueOf(result.properties().get("id"))))
        .map(LifecycleEvent::kind)
        .toList();
  }

  /** With an intact table, the refused cancel has left no marker either. */
  @ParameterizedTest
  @CsvSource({
    "TABLE_DELETED, false",
    "QUEUES_PURGED, false",
    "TABLE_DELETED, true" // The result is older than the events that the plan reads.
  })
  void aLaterCancelByIdIsTooLateForTheDeliveredMessage(Damage damage, boolean readsEvents) {
    prepareLag(damage, readsEvents);
    TrackedRecord message = workload.message(10, 140);
    TrackedRecord replacement = workload.replaceByDue(message, 100, 1_100);
    workload.cancelById(replacement, 950);

    incident.run();
    s.run(1_300);

    assertThat(message.appends).hasSize(1);
    assertThat(resultsOf(message)).containsExactly(EventType.TOO_LATE, EventType.TOO_LATE);
    assertThat(replacement.delivered()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"TABLE_DELETED, false", "QUEUES_PURGED, false", "TABLE_DELETED, true"})
  void aFailedReplacementByIdLeavesNoMarker(Damage damage, boolean readsEvents) {
    prepareLag(damage, readsEvents);
    TrackedRecord message = workload.message(10, 140);
    TrackedRecord replacement = workload.replaceById(message, 100, 1_100);
    workload.cancelByDue(message, 950);

    incident.run();
    s.run(1_300);

    assertThat(message.appends).hasSize(1);
    assertThat(resultsOf(message)).containsExactly(EventType.TOO_LATE, EventType.TOO_LATE);
    assertThat(replacement.delivered()).isTrue();
  }

  @Test
  void aMessageThatWasSentAgainDoesNotVoidTheCancelOfTheFirst() {
    prepare(NEW_TABLE, 200, Damage.TABLE_DELETED);
    incident.kafka.deny(Incident.EVENTS_TOPIC);
    TrackedRecord first = workload.message(10, 140);
    workload.cancelByDue(first, 20);
    TrackedRecord again = new IdIndexWorkload(s.env()).message(first.id, Placement.on(0, 30), 120);

    incident.run();
    s.run(700);

    assertThat(again.due).isEqualTo(first.due);
    assertThat(again.appends).hasSize(1);
    assertThat(first.delivered()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aReportedSuccessHoldsAlthoughADamagedTableHasLetTheMessageThrough(boolean byId) {
    prepare(NEW_TABLE, 100, Damage.TABLE_EMPTIED);
    TrackedRecord message = workload.message(10, 130);
    if (byId) {
      workload.replaceById(message, 20, 1_000);
    } else {
      workload.cancelByDue(message, 20);
    }
    workload.cancelByDue(message, 450);

    incident.run();
    s.run(500);

    assertThat(message.appends).hasSize(1);
    assertThat(resultsOf(message)).hasSize(2).doesNotContain(EventType.TOO_LATE);
  }

  /** The replica is killed before it can delete the bundle, so SQS returns the message again. */
  @Test
  void withoutTheEventsADeliveryFromADamagedTableCountsAsAFailedCancel() {
    prepare(NEW_TABLE, 100, Damage.TABLE_EMPTIED);
    incident.kafka.deny(Incident.EVENTS_TOPIC);
    incident.killsReplicas = true;
    s.failCalls(130, 170, RemoteOperation.DELETE, CallFault.THROTTLE, 1);
    TrackedRecord message = workload.message(10, 130);
    workload.cancelByDue(message, 20);
    workload.cancelByDue(message, 450);

    RecoveryPlan plan = incident.run();
    s.run(500);

    assertThat(message.appends).hasSize(2);
    assertThat(resultsOf(message)).containsExactly(EventType.CANCELLED, EventType.TOO_LATE);
    assertThat(workload.violations(plan, false)).isEmpty();
  }
}
