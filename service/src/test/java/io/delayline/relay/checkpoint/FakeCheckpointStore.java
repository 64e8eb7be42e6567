package io.delayline.relay.checkpoint;

import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FaultScript;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An in-memory {@link CheckpointStore} with fault injection. */
public final class FakeCheckpointStore implements CheckpointStore {
  /** The calls that can be made to fail and are counted. */
  public enum CheckpointCall {
    FRONTIER,
    CREATE_FRONTIER,
    RAISE_FRONTIER,
    RAISE_SHARDS,
    CURSOR,
    CREATE_CURSOR,
    MOVE_CURSOR,
    CURSORS
  }

  private final FaultScript<CheckpointCall> script = new FaultScript<>();
  private final Map<Integer, Cursor> cursors = new TreeMap<>();
  private final Map<Integer, CheckpointProblem> malformedCursors = new TreeMap<>();
  private final Map<CheckpointCall, CheckpointProblem> invalidReads =
      new EnumMap<>(CheckpointCall.class);
  private @Nullable Frontier frontier;

  /** Appends faults to the script. Each fails one call of this kind. */
  public synchronized void fail(CheckpointCall call, CallFault... faults) {
    script.fail(call, faults);
  }

  /** Makes reads of this kind report an invalid item. An empty message clears the problem. */
  public synchronized void reportInvalid(CheckpointCall call, String what) {
    if (what.isEmpty()) {
      invalidReads.remove(call);
    } else {
      invalidReads.put(call, new CheckpointProblem("spoilt", what, ""));
    }
  }

  /** Deletes a shard's cursor. */
  public synchronized void remove(int shard) {
    cursors.remove(shard);
  }

  /** Deletes the frontier, as an operator does to repair it. */
  public synchronized void removeFrontier() {
    frontier = null;
    invalidReads.remove(CheckpointCall.FRONTIER);
  }

  /** Overwrites the frontier unconditionally. */
  public synchronized void put(Frontier written) {
    frontier = written;
  }

  /** Overwrites a cursor unconditionally. */
  public synchronized void put(int shard, Cursor cursor) {
    malformedCursors.remove(shard);
    cursors.put(shard, cursor);
  }

  /** Replaces the frontier with a malformed item. */
  public synchronized void corruptFrontier() {
    invalidReads.put(
        CheckpointCall.FRONTIER,
        new CheckpointProblem(
            "frontier", "The frontier is malformed.", CheckpointProblem.REPAIR_FRONTIER));
  }

  /** Replaces a cursor with a malformed item. */
  public synchronized void corruptCursor(int shard) {
    cursors.remove(shard);
    String wrong = "The cursor of shard " + shard + " is malformed.";
    malformedCursors.put(
        shard, new CheckpointProblem("cursor#" + shard, wrong, CheckpointProblem.REPAIR_CURSOR));
  }

  private <R> Supplier<R> unlessInvalid(CheckpointCall call, Supplier<R> read) {
    return () -> {
      if (invalidReads.containsKey(call)) {
        throw new InvalidCheckpointException(invalidReads.get(call));
      }
      return read.get();
    };
  }

  /** Discards the remaining scripted faults. */
  public synchronized void heal() {
    script.clearFaults();
  }

  /** How many calls of this kind have been made, the failed ones included. */
  public synchronized int calls(CheckpointCall call) {
    return script.calls(call);
  }

  @Override
  public synchronized Optional<Frontier> frontier() {
    return script.call(
        CheckpointCall.FRONTIER,
        unlessInvalid(CheckpointCall.FRONTIER, () -> Optional.ofNullable(frontier)));
  }

  @Override
  public synchronized boolean createFrontier(Frontier created) {
    return script.call(
        CheckpointCall.CREATE_FRONTIER,
        () -> {
          boolean absent = frontier == null;
          frontier = absent ? created : frontier;
          return absent;
        });
  }

  @Override
  public synchronized boolean raiseFrontier(long second) {
    return script.call(CheckpointCall.RAISE_FRONTIER, raise(new Raise(second, 0)));
  }

  @Override
  public synchronized boolean raiseShards(int shards) {
    return script.call(CheckpointCall.RAISE_SHARDS, raise(new Raise(Long.MIN_VALUE, shards)));
  }

  /** Lower bounds for the frontier's two values. */
  private record Raise(long second, int shards) {}

  private Supplier<Boolean> raise(Raise to) {
    return () -> {
      Frontier from = frontier;
      if (from == null) {
        return false;
      }
      frontier =
          new Frontier(Math.max(from.second(), to.second()), Math.max(from.shards(), to.shards()));
      return !frontier.equals(from);
    };
  }

  @Override
  public synchronized Optional<Cursor> cursor(int shard) {
    return script.call(
        CheckpointCall.CURSOR,
        unlessInvalid(
            CheckpointCall.CURSOR,
            () -> {
              if (malformedCursors.containsKey(shard)) {
                throw new InvalidCheckpointException(malformedCursors.get(shard));
              }
              return Optional.ofNullable(cursors.get(shard));
            }));
  }

  @Override
  public synchronized boolean createCursor(int shard, Cursor cursor) {
    return script.call(
        CheckpointCall.CREATE_CURSOR,
        () -> !malformedCursors.containsKey(shard) && cursors.putIfAbsent(shard, cursor) == null);
  }

  @Override
  public synchronized boolean moveCursor(int shard, Cursor from, Cursor to) {
    return script.call(CheckpointCall.MOVE_CURSOR, () -> cursors.replace(shard, from, to));
  }

  @Override
  public synchronized StoredCursors cursorItems() {
    return script.call(
        CheckpointCall.CURSORS,
        () -> {
          List<CheckpointProblem> bad = new ArrayList<>(malformedCursors.values());
          Stream.ofNullable(invalidReads.get(CheckpointCall.CURSORS)).forEach(bad::add);
          return new StoredCursors(cursors, bad);
        });
  }
}
