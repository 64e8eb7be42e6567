package io.delayline.sim.harness.oracle;

import io.delayline.model.Bundle;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.StoredCursors;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.fake.SimTickQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Tells the oracles what one process has learned from its row and checkpoint stores. */
public record ObservedPromotionStores(
    ParkedStore rows,
    CheckpointStore checkpoints,
    SimEnvironment env,
    SimProcess process,
    CrashExposureTracker inFlight)
    implements ParkedStore, CheckpointStore {

  /** In seconds; within the age up to which a frontier is accepted as plausible. */
  private static final long STALE_FRONTIER_SECONDS = 90 * 86_400;

  private static final String ROW_DELETER_THREADS = "sweep";

  @Override
  public List<SendOutcome> put(List<ParkedRow> batch) {
    env.lateWrites().writing(process);
    List<SendOutcome> outcomes = rows.put(batch);
    List<ParkedRow> written = new ArrayList<>();
    for (int i = 0; i < batch.size(); i++) {
      if (outcomes.get(i) instanceof SendOutcome.Retriable later && later.unknown()) {
        allowDuplicate(batch.get(i).bundle(), "write with unknown outcome");
        env.abandonedWrites().failed(batch.get(i).bundle(), process);
      } else if (outcomes.get(i) instanceof SendOutcome.Acknowledged) {
        written.add(batch.get(i));
        env.abandonedWrites().finished(batch.get(i).bundle());
      }
    }
    env.lateWrites().written(written, written.size() == batch.size(), process);
    return outcomes;
  }

  private void allowDuplicate(Bundle bundle, String reason) {
    env.ledger().allowDuplicate(env.catalog().recordsIn(bundle), reason);
  }

  @Override
  public List<SendOutcome> delete(List<RowKey> keys) {
    return rows.delete(keys);
  }

  @Override
  public SendOutcome rollBack(ParkedRow row) {
    SendOutcome outcome = rows.rollBack(row);
    if (!(outcome instanceof SendOutcome.Acknowledged)) {
      allowDuplicate(row.bundle(), "row rollback failed");
    }
    return outcome;
  }

  @Override
  public RowPage read(RowPartitionKey key, Optional<String> after) {
    return observe(key, rows.read(key, after));
  }

  @Override
  public RowPage readFirst(RowPartitionKey key) {
    return observe(key, rows.readFirst(key));
  }

  private RowPage observe(RowPartitionKey key, RowPage page) {
    if (env.scheduler().running().name().startsWith(ROW_DELETER_THREADS)) {
      return page; // it sends nothing, so its reads explain no duplicate
    }
    for (StoredItem stored : page.rows()) {
      if (stored instanceof StoredRow(String sortKey, Bundle bundle)) {
        inFlight.read(key.shard(), new Cursor(key.second(), sortKey), bundle);
        boolean again = !env.lateWrites().read(new RowKey(key, sortKey));
        if (again) {
          env.ledger().promotedAgain(env.catalog().recordsIn(bundle));
        }
        if (again && SimTickQueue.hasExpiringAssignments(env)) {
          allowDuplicate(bundle, "assignment expired");
        }
        if (env.ledger().tracing()) {
          env.ledger()
              .addTrace(env.catalog().recordsIn(bundle), process, "read from the table, " + key);
        }
      }
    }
    return page;
  }

  @Override
  public Optional<Frontier> frontier() {
    List<ParkedRow> unchecked = env.lateWrites().beginCheck(process);
    try {
      Optional<Frontier> frontier = checkpoints.frontier();
      if (!unchecked.isEmpty() && env.isDisabled(Safeguard.LATE_WRITE_CHECK)) {
        return frontier.map(
            known -> new Frontier(known.second() - STALE_FRONTIER_SECONDS, known.shards()));
      }
      env.lateWrites().checked(unchecked, frontier);
      return frontier;
    } catch (ServiceUnavailableException e) {
      env.lateWrites().checkFailed(unchecked);
      throw e;
    }
  }

  @Override
  public boolean createFrontier(Frontier frontier) {
    return checkpoints.createFrontier(frontier);
  }

  @Override
  public boolean raiseFrontier(long second) {
    return checkpoints.raiseFrontier(second);
  }

  @Override
  public boolean raiseShards(int shards) {
    throw new IllegalStateException("only an operator raises the number of shards");
  }

  @Override
  public Optional<Cursor> cursor(int shard) {
    return checkpoints.cursor(shard);
  }

  @Override
  public boolean createCursor(int shard, Cursor cursor) {
    return checkpoints.createCursor(shard, cursor);
  }

  /** If the update fails, the next promoter may send the page again. */
  @Override
  public boolean moveCursor(int shard, Cursor from, Cursor to) {
    try {
      boolean moved = checkpoints.moveCursor(shard, from, to);
      if (moved) {
        inFlight.cursorMoved(shard, to);
      } else {
        inFlight.pageFinished(shard);
      }
      return moved;
    } catch (ServiceUnavailableException e) {
      env.ledger().allowDuplicate(inFlight.page(shard), "cursor update failed");
      throw e;
    }
  }

  @Override
  public StoredCursors cursorItems() {
    return checkpoints.cursorItems();
  }
}
