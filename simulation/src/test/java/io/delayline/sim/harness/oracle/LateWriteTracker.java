package io.delayline.sim.harness.oracle;

import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.RowKey;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.engine.SimThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Tracks rows that were written behind the frontier, or whose frontier check failed. Their writer
 * also sends them to SQS, so one duplicate is allowed if a promoter reads such a row.
 */
public final class LateWriteTracker {
  /** Exceeds the backoff before a writer retries the rejected rows of its batch. */
  private static final Duration RETRY_TIME = Duration.ofMillis(200);

  /** The acknowledged rows of a batch whose writer has not read the frontier yet. */
  private static final class WrittenBatch {
    final SimProcess process;
    final List<ParkedRow> rows = new ArrayList<>();

    /** Until then the writer may still be writing, so a read may not be its own. */
    long writingUntil;

    WrittenBatch(SimProcess process) {
      this.process = process;
    }
  }

  private final SimEnvironment env;
  private final Map<SimThread, WrittenBatch> unchecked = new LinkedHashMap<>();
  private final Map<RowKey, ParkedRow> lateRows = new HashMap<>();
  private final Set<ParkedRow> marked = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<RowKey> read = new HashSet<>();

  public LateWriteTracker(SimEnvironment env) {
    this.env = env;
  }

  /** The running thread starts a write. */
  public void writing(SimProcess by) {
    batch(by).writingUntil = Long.MAX_VALUE;
  }

  /**
   * The write of the running thread has ended.
   *
   * @param complete false if the writer may retry other rows before it reads the frontier
   */
  public void written(List<ParkedRow> rows, boolean complete, SimProcess by) {
    WrittenBatch batch = batch(by);
    batch.rows.addAll(rows);
    rows.forEach(marked::remove);
    batch.writingUntil = env.scheduler().now() + (complete ? 0 : RETRY_TIME.toNanos());
  }

  private WrittenBatch batch(SimProcess by) {
    return unchecked.computeIfAbsent(env.scheduler().running(), _ -> new WrittenBatch(by));
  }

  /** A frontier read starts. Returns the rows of all writers in the process that share it. */
  public List<ParkedRow> beginCheck(SimProcess by) {
    List<ParkedRow> rows = new ArrayList<>();
    for (var batches = unchecked.values().iterator(); batches.hasNext(); ) {
      WrittenBatch batch = batches.next();
      if (batch.process.equals(by)) {
        rows.addAll(batch.rows);
        if (batch.writingUntil <= env.scheduler().now()) {
          batches.remove();
        }
      }
    }
    return rows;
  }

  /**
   * Each write of a row is marked only once, even if several reads covered it.
   *
   * @param frontier empty if it was deleted, in which case any write may be late
   */
  public void checked(List<ParkedRow> rows, Optional<Frontier> frontier) {
    rows.stream()
        .filter(row -> frontier.map(known -> known.hasPassed(row.key())).orElse(true))
        .filter(marked::add)
        .forEach(this::markLate);
  }

  /**
   * These are writes in progress in an outage. If their writer stops before it can roll them back,
   * they are stored twice long before a promoter reads them.
   */
  public void checkFailed(List<ParkedRow> rows) {
    rows.stream().filter(marked::add).forEach(this::allowDuplicate);
  }

  private void markLate(ParkedRow row) {
    if (read.contains(row.rowKey())) {
      allowDuplicate(row);
    } else {
      lateRows.put(row.rowKey(), row);
    }
  }

  /** A promoter has read the row. Returns whether it is the first to do so. */
  public boolean read(RowKey key) {
    ParkedRow row = lateRows.remove(key);
    if (row != null) {
      allowDuplicate(row);
    }
    return read.add(key);
  }

  private void allowDuplicate(ParkedRow row) {
    env.ledger()
        .allowDuplicate(env.catalog().recordsIn(row.bundle()), "late write was also promoted");
    env.catalog().messages(row.bundle()).forEach(env.ledger().fuzzLedger()::allowDuplicate);
  }
}
