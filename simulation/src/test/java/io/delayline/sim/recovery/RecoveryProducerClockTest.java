package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourceLog;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Recovers messages whose producer's clock is ahead by more than their delay. */
class RecoveryProducerClockTest extends IncidentTestBase {
  @ParameterizedTest
  @EnumSource(names = {"QUEUES_PURGED", "TABLE_DELETED", "OFFSETS_EXPIRED"})
  void cancelledMessagesStayCancelledAfterTheirTimestamp(Damage damage) {
    prepare(SETUP, 200, damage);
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
    var ids = new IdIndexWorkload(s.env());
    for (int due : List.of(80, 300)) {
      var writtenAt50 = new Placement(0, due + 20, 30 - due);
      ids.messageUntil("kept" + due, writtenAt50, due);
      ids.messageUntil("byId" + due, writtenAt50, due);
      ids.messageUntil("byDue" + due, writtenAt50, due);
      ids.cancel("byId" + due, Placement.on(0, 55));
      ids.cancelByDueTime("byDue" + due, Placement.on(0, 55), due);
    }

    incident.run();
    s.run(650);

    assertThat(s.env().ledger().entries())
        .filteredOn(TrackedRecord::delivered)
        .extracting(record -> record.id)
        .containsExactly("kept80", "kept300");
  }

  @ParameterizedTest
  @EnumSource(names = {"QUEUES_PURGED", "TABLE_DELETED"})
  void aMessageWithAnUnknownOrderStillBecomesADeadLetter(Damage damage) {
    prepare(SETUP, 200, damage);
    s.env().topics().reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", true));
    var ids = new IdIndexWorkload(s.env());
    List<TrackedRecord> messages = new ArrayList<>();
    for (double at : List.of(49.95, 50.05)) {
      messages.add(ids.messageUntil("byId" + at, Placement.on(0, 50), 300));
      messages.add(ids.messageUntil("byDue" + at, Placement.on(0, 50), 300));
      ids.cancel("byId" + at, Placement.on(1, at));
      ids.cancelByDueTime("byDue" + at, Placement.on(1, at), 300);
    }

    incident.run();
    s.run(650);

    assertThat(messages).allMatch(message -> message.hasUnknownOrder && !message.delivered());
  }
}
