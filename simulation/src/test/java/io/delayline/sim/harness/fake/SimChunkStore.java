package io.delayline.sim.harness.fake;

import io.delayline.adapter.aws.dynamodb.ItemSizes;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.FakeChunkStore;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.fault.RemoteOperation;
import java.util.List;
import java.util.Optional;

/** One process's chunk store, with simulated latency and faults. */
public final class SimChunkStore implements ChunkStore {
  private final SimQuery queries;
  private final RemoteCallSimulator calls;
  private final FakeChunkStore store;

  public SimChunkStore(SimQuery queries) {
    this.queries = queries;
    this.calls = queries.calls();
    this.store = calls.env().table().chunks();
  }

  @Override
  public int chunkBytes() {
    return store.chunkBytes();
  }

  @Override
  public SendOutcome put(Chunk chunk) {
    return calls
        .writeAll(
            RemoteOperation.PUT_CHUNK,
            List.of(chunk),
            each -> each.key().toString(),
            this::applyPut,
            ItemSizes::chunk)
        .getFirst();
  }

  private void applyPut(Chunk chunk) {
    if (!calls.env().dropsWrite(Safeguard.DURABLE_WRITES)) {
      var _ = store.put(chunk);
    }
  }

  @Override
  public Optional<byte[]> read(ChunkKey key) {
    var request =
        new SimQuery.Request<Chunk>(
            RemoteOperation.READ_CHUNK,
            key.toString(),
            /* consistent= */ true,
            (last, _) -> last.isPresent() ? List.of() : store.find(key).stream().toList(),
            ItemSizes::chunk);
    Optional<byte[]> bytes = queries.readAll(request).stream().findFirst().map(Chunk::bytes);
    if (calls.env().isDisabled(Safeguard.CHUNKS_RETAINED)) {
      store.delete(key);
    }
    return bytes;
  }

  @Override
  public SendOutcome delete(ChunkKey key) {
    return calls
        .writeAll(
            RemoteOperation.DELETE_CHUNK,
            List.of(key),
            ChunkKey::toString,
            store::delete,
            each -> store.find(each).map(ItemSizes::chunk).orElse(0))
        .getFirst();
  }
}
