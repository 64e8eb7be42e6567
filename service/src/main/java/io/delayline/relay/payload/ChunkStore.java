package io.delayline.relay.payload;

import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.util.Optional;

/**
 * The port to payload chunks, each of which is one DynamoDB item. Keys are content hashes, so every
 * call is idempotent.
 */
public interface ChunkStore {
  /** The DynamoDB item limit of 400 KB, less 2 KB for attribute names, keys and numbers. */
  int MAX_CHUNK_BYTES = 398 * 1024;

  /**
   * The key of a chunk.
   *
   * @param id the payload hash
   * @param number the zero-based position in the payload
   */
  record ChunkKey(String id, int number) {}

  /**
   * A chunk to write.
   *
   * @param expiresAt the TTL, in whole seconds
   */
  @SuppressWarnings("ArrayRecordComponent") // an opaque carrier, never compared
  record Chunk(ChunkKey key, byte[] bytes, Instant expiresAt) {}

  /** The maximum size of one chunk. */
  default int chunkBytes() {
    return MAX_CHUNK_BYTES;
  }

  /** Writes a chunk; never throws. */
  SendOutcome put(Chunk chunk);

  /**
   * Reads a chunk with strong consistency; empty if it does not exist.
   *
   * @throws io.delayline.model.ServiceUnavailableException if the request fails or times out
   */
  Optional<byte[]> read(ChunkKey key);

  /** Deletes a chunk. Succeeds if the chunk does not exist, and never throws. */
  SendOutcome delete(ChunkKey key);
}
