package io.delayline.sim.harness.fake;

import static io.delayline.sim.harness.fake.PartitionThroughput.CONTROL;

import io.delayline.adapter.aws.dynamodb.ItemSizes;
import io.delayline.model.Bundle;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointProblem;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.StoredCursors;
import io.delayline.relay.park.FakeParkedStore;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.oracle.CrashExposureTracker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** One process's row and checkpoint stores, with simulated latency and faults. */
public final class SimTableClient implements ParkedStore, CheckpointStore {
  /** In seconds; within the age up to which a frontier is accepted as plausible. */
  private static final long STALE_FRONTIER_SECONDS = 90 * 86_400;

  private static final String ROW_DELETER_THREADS = "sweep";

  private final RemoteCallSimulator calls;
  private final SimQuery queries;
  private final SimEnvironment env;
  private final CrashExposureTracker inFlight;
  private final FakeParkedStore store;
  private final CheckpointStore checkpoints;

  public SimTableClient(SimQuery queries, CrashExposureTracker inFlight) {
    this.queries = queries;
    this.calls = queries.calls();
    this.env = calls.env();
    this.inFlight = inFlight;
    this.store = env.table().rows();
    this.checkpoints = env.table().checkpoints();
  }

  @Override
  public List<SendOutcome> put(List<ParkedRow> rows) {
    env.lateWrites().writing(calls.process());
    List<SendOutcome> outcomes = calls.batch(RemoteOperation.PUT_ROWS, rows, this::applyPut);
    List<ParkedRow> written = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      if (outcomes.get(i) instanceof SendOutcome.Retriable later && later.unknown()) {
        allowDuplicate(rows.get(i), "write with unknown outcome");
      } else if (outcomes.get(i) instanceof SendOutcome.Acknowledged) {
        written.add(rows.get(i));
      }
    }
    env.lateWrites().written(written, written.size() == rows.size(), calls.process());
    return outcomes;
  }

  private void allowDuplicate(ParkedRow row, String reason) {
    env.ledger().allowDuplicate(env.catalog().recordsIn(row.bundle()), reason);
  }

  private List<SendOutcome> applyPut(List<ParkedRow> rows) {
    for (ParkedRow row : rows) {
      env.forwardedSlices().stored(row.bundle());
      trace(row.bundle(), "written to the table, " + row.key());
    }
    return env.table().put(rows, env);
  }

  private void trace(Bundle bundle, String text) {
    if (env.ledger().tracing()) {
      env.ledger().addTrace(env.catalog().recordsIn(bundle), calls.process(), text);
    }
  }

  @Override
  public List<SendOutcome> delete(List<RowKey> rows) {
    return calls.batch(
        RemoteOperation.DELETE_ROWS, rows, keys -> keys.stream().map(this::applyDelete).toList());
  }

  private SendOutcome applyDelete(RowKey key) {
    return env.table().delete(key, () -> store.delete(List.of(key)).getFirst());
  }

  @Override
  public SendOutcome rollBack(ParkedRow row) {
    SendOutcome outcome =
        calls.batch(RemoteOperation.ROLL_BACK_ROW, List.of(row), this::applyRollback).getFirst();
    if (!(outcome instanceof SendOutcome.Acknowledged)) {
      allowDuplicate(row, "row rollback failed");
    }
    return outcome;
  }

  private List<SendOutcome> applyRollback(List<ParkedRow> rows) {
    rows.forEach(row -> trace(row.bundle(), "rolled back from the table"));
    return rows.stream()
        .map(row -> env.table().delete(row.rowKey(), () -> store.rollBack(row)))
        .toList();
  }

  @Override
  public RowPage read(RowPartitionKey key, Optional<String> after) {
    return query(key, () -> env.table().read(key, after, env));
  }

  @Override
  public RowPage readFirst(RowPartitionKey key) {
    return query(key, () -> env.table().readFirst(key, env));
  }

  private RowPage query(RowPartitionKey key, Supplier<RowPage> read) {
    RowPage page =
        calls.read(
            RemoteOperation.READ_ROWS,
            key.toString(),
            read,
            found -> env.table().bytes(key, found));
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
          env.ledger().allowDuplicate(env.catalog().recordsIn(bundle), "assignment expired");
        }
        trace(bundle, "read from the table, " + key);
      }
    }
    return page;
  }

  @Override
  public Optional<Frontier> frontier() {
    List<ParkedRow> rows = env.lateWrites().beginCheck(calls.process());
    try {
      Optional<Frontier> frontier =
          calls.read(RemoteOperation.READ_FRONTIER, CONTROL, checkpoints::frontier);
      if (!rows.isEmpty() && env.isDisabled(Safeguard.LATE_WRITE_CHECK)) {
        return frontier.map(
            known -> new Frontier(known.second() - STALE_FRONTIER_SECONDS, known.shards()));
      }
      env.lateWrites().checked(rows, frontier);
      return frontier;
    } catch (ServiceUnavailableException e) {
      env.lateWrites().checkFailed(rows);
      throw e;
    }
  }

  @Override
  public boolean createFrontier(Frontier frontier) {
    return calls.write(
        RemoteOperation.CREATE_FRONTIER, CONTROL, () -> checkpoints.createFrontier(frontier));
  }

  @Override
  public boolean raiseFrontier(long second) {
    return calls.write(
        RemoteOperation.RAISE_FRONTIER, CONTROL, () -> checkpoints.raiseFrontier(second));
  }

  @Override
  public boolean raiseShards(int shards) {
    throw new IllegalStateException("only an operator raises the number of shards");
  }

  @Override
  public Optional<Cursor> cursor(int shard) {
    return calls.read(RemoteOperation.READ_CURSOR, CONTROL, () -> checkpoints.cursor(shard));
  }

  @Override
  public boolean createCursor(int shard, Cursor cursor) {
    return calls.write(
        RemoteOperation.CREATE_CURSOR, CONTROL, () -> checkpoints.createCursor(shard, cursor));
  }

  /** If the update fails, the next promoter may send the page again. */
  @Override
  public boolean moveCursor(int shard, Cursor from, Cursor to) {
    try {
      boolean moved =
          calls.write(RemoteOperation.MOVE_CURSOR, CONTROL, () -> move(shard, from, to));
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

  private boolean move(int shard, Cursor from, Cursor to) {
    Cursor old =
        env.isDisabled(Safeguard.CONDITIONAL_CURSOR)
            ? checkpoints.cursor(shard).orElse(from)
            : from;
    return env.table().move(shard, old, to);
  }

  @Override
  public StoredCursors cursorItems() {
    AtomicReference<List<CheckpointProblem>> invalid = new AtomicReference<>(List.of());
    SimQuery.ItemSource<Map.Entry<Integer, Cursor>> items =
        (last, _) -> {
          StoredCursors stored = checkpoints.cursorItems();
          invalid.set(stored.invalid());
          return List.copyOf(
              new TreeMap<>(stored.valid())
                  .tailMap(last.map(Map.Entry::getKey).orElse(-1), false)
                  .entrySet());
        };
    Map<Integer, Cursor> valid = new TreeMap<>();
    queries
        .readAll(
            new SimQuery.Request<>(
                RemoteOperation.READ_CURSOR,
                CONTROL,
                /* consistent= */ true,
                items,
                item -> ItemSizes.cursor(item.getKey(), item.getValue())))
        .forEach(item -> valid.put(item.getKey(), item.getValue()));
    return new StoredCursors(valid, invalid.get());
  }
}
