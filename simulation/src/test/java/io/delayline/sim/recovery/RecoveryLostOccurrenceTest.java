package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.SeriesWorkload;
import io.delayline.sim.harness.workload.SeriesWorkload.Request;
import io.delayline.sim.harness.workload.SeriesWorkload.Timetable;
import io.delayline.sim.recovery.Incident.Damage;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The queue is purged at second 200, and recovered at 270 while the replicas run. */
class RecoveryLostOccurrenceTest extends IncidentTestBase {

  private Request prepareSeries(int period, double start) {
    prepare(NEW_TABLE, 200, Damage.QUEUES_PURGED);
    incident.whileRunning(270);
    return define("s", 10, period, start);
  }

  private Request define(String id, double at, int period, double start) {
    return s.env().series().define(id, "t0", Placement.on(0, at), Timetable.every(period, start));
  }

  private RecoveryPlan recover(double until) {
    RecoveryPlan plan = incident.run();
    s.run(until);
    return plan;
  }

  /** An occurrence that was overdue must arrive right after the recovery. */
  private static void assertOnTime(Request series, Double... dueTimes) {
    assertThat(series.delivered()).containsExactly(dueTimes);
    for (SeriesWorkload.Output output : series.outputs) {
      double due = SeriesWorkload.seconds(output.due());
      double expected = due < 200 ? due : Math.max(due, 270);
      assertThat(SeriesWorkload.seconds(output.at())).isBetween(due, expected + Guarantees.ON_TIME);
    }
  }

  @ParameterizedTest
  @ValueSource(doubles = {215, 269, 271, 300, 500})
  void deliversTheLostOccurrenceAndTheNextOnTime(double due) {
    Request series = prepareSeries(60, due);
    incident.onCall = call -> assertThat(call).doesNotEndWith("scan");

    assertThat(recover(due + 70).series()).isOne();

    assertOnTime(series, due, due + 60);
  }

  @Test
  void restoresADistantSuccessor() {
    Request series = prepareSeries(2_000, 150);

    recover(2_160);

    assertOnTime(series, 150.0, 2_150.0);
  }

  @Test
  void repeatsNoOccurrenceThatWasNotLost() {
    Request parked = prepareSeries(60, 1_300);
    Request queued = define("later", 265, 600, 300);

    recover(280);
    incident.recoverUntilInterrupted(-1);
    s.run(1_370);

    assertOnTime(parked, 1_300.0, 1_360.0);
    assertOnTime(queued, 300.0, 900.0);
  }

  @Test
  void restoresOnlyWhatWasDueBeforeAStop() {
    Request overdue = prepareSeries(60, 220);
    Request waiting = define("waiting", 10, 60, 300);
    s.env().series().stop("s", "t0", Placement.on(0, 240));
    s.env().series().stop("waiting", "t0", Placement.on(0, 240));

    assertThat(recover(400).series()).isOne();

    assertOnTime(overdue, 220.0);
    assertOnTime(waiting);
  }

  @Test
  void continuesOnlyTheLatestDefinition() {
    Request replaced = prepareSeries(150, 150);
    Request latest = define("s", 180, 60, 310);

    recover(400);

    assertOnTime(replaced, 150.0);
    assertOnTime(latest, 310.0, 370.0);
  }

  @Test
  void keepsAnOccurrenceMoved() {
    Request series = prepareSeries(60, 300);
    TrackedRecord moved = new IdIndexWorkload(s.env()).move("s", Placement.on(0, 100), 300, 380);

    recover(400);

    assertOnTime(series, 360.0);
    assertThat(moved.appends).hasSize(1);
  }

  @Test
  void repeatsASendThatSqsHasPartlyRefused() {
    List<Request> series = List.of(prepareSeries(60, 300), define("other", 10, 60, 301));
    incident.beforeRecovery =
        () ->
            s.env()
                .queue()
                .fail(FakeDelayQueue.QueueCall.SEND, FakeDelayQueue.CallFault.PARTLY_REFUSED);

    recover(310);

    assertThat(series).allMatch(each -> each.delivered().size() == 1);
  }

  /** More than a page of each shard, as 0.3.0 has stored them. */
  @Test
  void namesTheSeriesWhoseDefinitionIsNotStored() {
    prepareSeries(60, 300);
    incident.runUntilRecovery();
    IndexEntry model = s.env().table().contents().entries().getFirst();
    for (int i = 0; i < 2_000; i++) {
      String id = "old" + i;
      var entry =
          new IndexEntry(
              new IndexKey("t0", new ApplicationId(id)),
              model.kind(),
              model.position(),
              model.scheduled().map(first -> new MessageId(id, first.due())),
              model.upTo(),
              model.schedule());
      s.env().table().idIndex().put(entry, Instant.MAX);
    }

    RecoveryPlan plan = incident.plan().plan();

    assertThat(plan.series()).isOne();
    assertThat(plan.unrecoverable()).anyMatch(limit -> limit.contains("content of 2000 series"));
  }
}
