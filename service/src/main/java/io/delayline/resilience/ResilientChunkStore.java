package io.delayline.resilience;

import io.delayline.health.ExternalCall;
import io.delayline.model.SendOutcome;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.resilience.CallRetrier.Policy;
import java.util.Optional;

/** Retries and monitors the calls for the chunks of large records. */
public record ResilientChunkStore(ChunkStore delegate, StoreCaller table) implements ChunkStore {
  @Override
  public int chunkBytes() {
    return delegate.chunkBytes();
  }

  @Override
  public SendOutcome put(Chunk chunk) {
    return table.single(ExternalCall.WRITE_CHUNK, Policy.STANDARD, chunk, delegate::put);
  }

  @Override
  public Optional<byte[]> read(ChunkKey key) {
    return table.get(ExternalCall.READ_CHUNK, () -> delegate.read(key));
  }

  @Override
  public SendOutcome delete(ChunkKey key) {
    return table.single(ExternalCall.DELETE_CHUNK, Policy.STANDARD, key, delegate::delete);
  }
}
