package io.delayline.resilience;

import io.delayline.health.ExternalCall;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.StoredCursors;
import io.delayline.resilience.CallRetrier.Policy;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Retries and monitors the calls for the frontier and the cursors. A conditional write returns
 * {@code false} if an earlier attempt took effect without a response; the item then has the
 * requested value.
 */
public final class ResilientCheckpointStore implements CheckpointStore {
  private final CheckpointStore delegate;
  private final StoreCaller table;
  private final Supplier<Optional<Frontier>> frontier;

  public ResilientCheckpointStore(CheckpointStore delegate, StoreCaller table) {
    this.delegate = delegate;
    this.table = table;
    this.frontier = table.shared(delegate::frontier);
  }

  @Override
  public Optional<Frontier> frontier() {
    return table.get(ExternalCall.READ_FRONTIER, frontier);
  }

  @Override
  public boolean createFrontier(Frontier frontier) {
    return table.get(ExternalCall.CREATE_FRONTIER, () -> delegate.createFrontier(frontier));
  }

  @Override
  public boolean raiseFrontier(long second) {
    return table.get(ExternalCall.UPDATE_FRONTIER, () -> delegate.raiseFrontier(second));
  }

  @Override
  public boolean raiseShards(int shards) {
    return table.get(ExternalCall.UPDATE_FRONTIER, () -> delegate.raiseShards(shards));
  }

  @Override
  public Optional<Cursor> cursor(int shard) {
    return table.get(ExternalCall.READ_CURSOR, () -> delegate.cursor(shard));
  }

  @Override
  public boolean createCursor(int shard, Cursor cursor) {
    return table.get(ExternalCall.WRITE_CURSOR, () -> delegate.createCursor(shard, cursor));
  }

  /**
   * Not retried here, because the promoter would mistake {@code false} for the loss of its shard.
   * The promoter retries this call itself.
   */
  @Override
  public boolean moveCursor(int shard, Cursor from, Cursor to) {
    return table.get(
        ExternalCall.WRITE_CURSOR, Policy.NONE, () -> delegate.moveCursor(shard, from, to));
  }

  @Override
  public StoredCursors cursorItems() {
    return table.get(ExternalCall.LIST_CURSORS, delegate::cursorItems);
  }

  @Override
  public Map<Integer, Cursor> cursors() {
    return table.get(ExternalCall.LIST_CURSORS, delegate::cursors);
  }
}
