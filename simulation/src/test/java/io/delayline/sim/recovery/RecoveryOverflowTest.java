package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Rows overflow to the delay queue, and then the chunks or objects that they refer to are lost. A
 * replica parks these rows after the recovery has restored their messages.
 */
class RecoveryOverflowTest extends IncidentTestBase {
  private static final double DAMAGED_AT = 150;
  private static final double END = 6_000;

  /** The command's size limit differs from the replicas', so it does not restore their chunks. */
  @Test
  void aRowWhoseChunksAreLostDoesNotReplaceARestoredRow() {
    prepare(SETUP, DAMAGED_AT, Damage.TABLE_EMPTIED);
    s.env().catalog().useLargeRecords(1, s.env().table());
    List<TrackedRecord> messages = overflowingMessages();

    recoverAndCheck(END);

    assertThat(messages).allSatisfy(message -> assertThat(message.appends).hasSize(1));
  }

  /** The command writes the same slices as the replica, but all into one object. */
  @Test
  void aRowWhoseObjectIsLostDoesNotReplaceARestoredRow() {
    prepare(RecoverySimulationTest.withTier(SETUP), DAMAGED_AT, Damage.OBJECTS_DELETED);
    s.env().catalog().useRandomValues(3_000); // A smaller record is cheaper in the table.
    List<TrackedRecord> messages = overflowingMessages();
    incident.beforeRecovery = () -> s.env().bucket().objects().clear();

    recoverAndCheck(END);

    assertThat(messages).allSatisfy(message -> assertThat(message.appends).hasSize(1));
  }

  /** Each message is alone in its row and in its window. */
  private List<TrackedRecord> overflowingMessages() {
    s.failCalls(1, DAMAGED_AT, RemoteOperation.PUT_ROWS, CallFault.THROTTLE, 1);
    return IntStream.range(0, 8)
        .mapToObj(i -> workload.messageWithoutId(10 + 10 * i, 3_000 + 300 * i))
        .toList();
  }
}
