package io.delayline.relay.payload;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FaultScript;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An in-memory chunk store. An oversized chunk fails the test. Expired chunks remain until {@link
 * #sweep}.
 */
public final class FakeChunkStore implements ChunkStore {
  /** The calls that can be made to fail and are counted. */
  public enum ChunkCall {
    PUT,
    READ,
    DELETE
  }

  private final Map<ChunkKey, Chunk> chunks = new LinkedHashMap<>();
  private final FaultScript<ChunkCall> script = new FaultScript<>();
  private int chunkBytes = MAX_CHUNK_BYTES;

  /** Lowers the chunk size, so that tests can use small payloads. */
  public synchronized void chunkBytes(int maxBytes) {
    chunkBytes = maxBytes;
  }

  /** Queues faults for the next calls of this kind, one per call. */
  public synchronized void fail(ChunkCall call, CallFault... faults) {
    script.fail(call, faults);
  }

  /** Runs an action during each later call of this kind. */
  public synchronized void during(ChunkCall call, Runnable action) {
    script.during(call, action);
  }

  /** How many calls of this kind have been made, the failed ones included. */
  public synchronized int calls(ChunkCall call) {
    return script.calls(call);
  }

  /** All chunks that are there, the expired ones included. */
  public synchronized List<Chunk> all() {
    return List.copyOf(chunks.values());
  }

  /** Returns a chunk directly, bypassing faults and call counts. */
  public synchronized Optional<Chunk> find(ChunkKey key) {
    return Optional.ofNullable(chunks.get(key));
  }

  /** Stores a chunk directly, bypassing validation and faults. */
  public synchronized void putDirectly(Chunk chunk) {
    chunks.put(chunk.key(), chunk);
  }

  /** Removes expired chunks, as DynamoDB TTL eventually does. */
  public synchronized void sweep(InstantSource clock) {
    Instant now = clock.instant();
    chunks.values().removeIf(chunk -> chunk.expiresAt().isBefore(now));
  }

  @Override
  public synchronized int chunkBytes() {
    return chunkBytes;
  }

  @Override
  public synchronized SendOutcome put(Chunk chunk) {
    assertThat(chunk.bytes()).as("a chunk").isNotEmpty().hasSizeLessThanOrEqualTo(chunkBytes);
    assertThat(chunk.expiresAt())
        .as("TTL in whole seconds")
        .isEqualTo(chunk.expiresAt().truncatedTo(ChronoUnit.SECONDS));
    return singleCall(ChunkCall.PUT, () -> chunks.put(chunk.key(), chunk));
  }

  @Override
  public synchronized Optional<byte[]> read(ChunkKey key) {
    return script.call(
        ChunkCall.READ, () -> Optional.ofNullable(chunks.get(key)).map(Chunk::bytes));
  }

  @Override
  public synchronized SendOutcome delete(ChunkKey key) {
    return singleCall(ChunkCall.DELETE, () -> chunks.remove(key));
  }

  private SendOutcome singleCall(ChunkCall call, Runnable effect) {
    return script
        .batch(
            call,
            List.of(effect),
            only -> {
              only.run();
              return SendOutcome.ACKNOWLEDGED;
            })
        .getFirst();
  }
}
