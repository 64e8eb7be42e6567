package io.delayline.sim.harness.oracle;

import io.delayline.model.Bundle;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tracks the writes that outlast a handover. A handover waits only as long as one send can take,
 * but a row that may be in the table is sent even after that wait has begun. The next owner then
 * reads the records of that send again, so one duplicate is allowed.
 */
public final class AbandonedWriteTracker {
  private static final class Writer {
    /** The records whose rows may be in the table, and those that shared a send with them. */
    final Set<Integer> written = new HashSet<>();

    /** The records that were uncommitted after a handover had waited in vain. */
    final Set<Integer> abandoned = new HashSet<>();
  }

  private final SimEnvironment env;
  private final Map<SimProcess, Writer> writers = new HashMap<>();

  public AbandonedWriteTracker(SimEnvironment env) {
    this.env = env;
  }

  /** The write of a row was acknowledged, or its outcome is unknown. */
  void written(Bundle row, SimProcess by) {
    writer(by).written.addAll(env.catalog().recordsIn(row));
    allowDuplicates(writer(by));
  }

  /** A send to the delay queue starts. */
  public void sending(List<Bundle> bundles, SimProcess by) {
    Writer writer = writer(by);
    List<Integer> records =
        bundles.stream().flatMap(bundle -> env.catalog().recordsIn(bundle).stream()).toList();
    if (records.stream().anyMatch(writer.written::contains)) {
      writer.written.addAll(records);
      allowDuplicates(writer);
    }
  }

  /** A handover has ended after this many seconds. */
  public void handedOver(List<Integer> uncommitted, double seconds, SimProcess by) {
    if (seconds > RemoteOperation.SEND.timeout().toSeconds()) {
      writer(by).abandoned.addAll(uncommitted);
      allowDuplicates(writer(by));
    }
  }

  private void allowDuplicates(Writer writer) {
    List<Integer> records = writer.abandoned.stream().filter(writer.written::contains).toList();
    records.forEach(writer.abandoned::remove);
    env.ledger().allowDuplicate(records, "a write and its send outlasted the handover");
  }

  private Writer writer(SimProcess process) {
    return writers.computeIfAbsent(process, _ -> new Writer());
  }
}
