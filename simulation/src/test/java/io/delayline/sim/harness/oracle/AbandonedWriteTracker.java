package io.delayline.sim.harness.oracle;

import io.delayline.model.Bundle;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.engine.SimThread;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the failed writes that outlast a handover. A handover waits only as long as one send can
 * take, but a row that may be in the table is sent even after that wait has begun. The next owner
 * then reads its records again, so one duplicate is allowed.
 */
public final class AbandonedWriteTracker {
  /** The records of one batch's rows with an unknown outcome. */
  private record FailedWrite(SimProcess by, Set<Integer> records, Set<Integer> unsent) {}

  private final SimEnvironment env;

  /** Has a batch until the last of its sends has ended. */
  private final Map<SimThread, FailedWrite> unfinished = new LinkedHashMap<>();

  public AbandonedWriteTracker(SimEnvironment env) {
    this.env = env;
  }

  /** The running thread's write of a row has an unknown outcome. */
  void failed(Bundle row, SimProcess by) {
    FailedWrite write =
        unfinished.computeIfAbsent(
            env.scheduler().running(), _ -> new FailedWrite(by, new HashSet<>(), new HashSet<>()));
    List<Integer> records = env.catalog().recordsIn(row);
    write.records().addAll(records);
    write.unsent().addAll(records);
  }

  /** The running thread has stored this row after all, or has ended a send of it. */
  public void finished(Bundle row) {
    unfinished.computeIfPresent(
        env.scheduler().running(),
        (_, write) -> {
          env.catalog().recordsIn(row).forEach(write.unsent()::remove);
          return write.unsent().isEmpty() ? null : write;
        });
  }

  /** A handover has ended after this many seconds. */
  public void handedOver(List<Integer> uncommitted, double seconds, SimProcess by) {
    for (FailedWrite write : unfinished.values()) {
      if (write.by().equals(by) && seconds > RemoteOperation.SEND.timeout().toSeconds()) {
        env.ledger()
            .allowRereading(
                uncommitted.stream().filter(write.records()::contains).toList(),
                "a failed write and its send outlasted the handover");
      }
    }
  }
}
