package io.delayline.sim.recovery;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A possible repeat waits in SQS although it is overdue, so a damage can reach it. */
class RecoveryRepeatTest extends IncidentTestBase {
  private static final double DAMAGED_AT = 400;

  @ParameterizedTest
  @EnumSource(names = {"QUEUES_PURGED", "TABLE_DELETED"})
  void restoresAnUndoAndNoRepeat(Damage damage) {
    prepare(NEW_TABLE, DAMAGED_AT, damage);
    var ids = new IdIndexWorkload(s.env());
    List<TrackedRecord> undone = new ArrayList<>();
    List<TrackedRecord> repeated = new ArrayList<>();
    for (double due : List.of(50.0, DAMAGED_AT - 1)) {
      for (String id : List.of("undo" + due, "repeat" + due)) {
        ids.messageUntil(id, on(0, 10), due);
        ids.cancel(id, on(0, 11));
      }
      undone.add(ids.messageUntil("undo" + due, on(0, DAMAGED_AT - 8), due));
      repeated.add(ids.messageUntil("repeat" + due, on(0, DAMAGED_AT - 8), due));
      ids.cancel("repeat" + due, on(0, DAMAGED_AT - 7));
    }

    incident.run();
    s.run(DAMAGED_AT + 400);

    assertThat(undone).allMatch(TrackedRecord::delivered);
    assertThat(repeated).noneMatch(TrackedRecord::delivered);
  }
}
