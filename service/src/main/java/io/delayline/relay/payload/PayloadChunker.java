package io.delayline.relay.payload;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Sha256;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Splits large messages into chunks and reassembles them. The chunks hold a single-message bundle
 * and are keyed by their hash. A reread record therefore produces the same chunks, and chunks from
 * another encoder or compressor never mix with them. Thread-safe. Its methods may block.
 *
 * @param chunkBytes the maximum size of a chunk
 * @param offloader if it takes a payload, the chunks hold only a reference
 */
public record PayloadChunker(BundleCodec codec, int chunkBytes, PayloadOffloader offloader) {

  /**
   * A message split into chunks.
   *
   * @param reference the payload-free message that is queued or parked instead
   */
  public record ChunkedMessage(DelayedMessage reference, List<Chunk> chunks) {}

  /** Splits the bundle that contains only this message. */
  public ChunkedMessage split(DelayedMessage message, Bundle bundle, Instant expiresAt) {
    byte[] bytes = offloader.store(message, bundle.size()).orElse(bundle).bytes();
    List<byte[]> pieces = new ArrayList<>();
    for (int from = 0; from < bytes.length; from += chunkBytes) {
      pieces.add(Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + chunkBytes)));
    }
    int footprint = (int) Math.min(Integer.MAX_VALUE, message.source().footprint());
    ChunkReference chunks = new ChunkReference(hash(pieces), pieces.size(), footprint, expiresAt);
    return new ChunkedMessage(
        message.storedIn(chunks),
        IntStream.range(0, pieces.size())
            .mapToObj(i -> new Chunk(new ChunkKey(chunks.id(), i), pieces.get(i), expiresAt))
            .toList());
  }

  /**
   * Reassembles a message.
   *
   * @param pieces all chunks, in order
   * @throws UnreadableBundleException if the chunks are corrupt or belong to another message
   * @throws NewerBundleVersionException if a newer release wrote the chunks
   */
  public DelayedMessage join(DelayedMessage reference, List<byte[]> pieces)
      throws UnreadableBundleException, NewerBundleVersionException {
    String hash = hash(pieces);
    if (reference.chunks().filter(chunks -> chunks.id().equals(hash)).isEmpty()) {
      throw new UnreadableBundleException(
          "The stored payload of a large record does not match its checksum.");
    }
    byte[] joined = BundleCodec.concatenate(pieces);
    if (joined.length < 2) {
      throw new UnreadableBundleException("The stored payload of a large record is empty.");
    }
    Bundle bundle = new Bundle(joined);
    List<DelayedMessage> messages =
        bundle.isReference() ? offloader.load(bundle) : codec.decode(bundle);
    DelayedMessage whole = messages.getFirst();
    if (messages.size() > 1 || whole.chunks().isPresent() || !matches(reference, whole)) {
      throw new UnreadableBundleException("The stored payload belongs to another record.");
    }
    return whole;
  }

  /** Returns whether {@link #join} calls the offloader for these chunks. */
  public static boolean isOffloaded(List<byte[]> pieces) {
    return !pieces.isEmpty()
        && pieces.getFirst().length >= 2
        && new Bundle(Arrays.copyOf(pieces.getFirst(), 2)).isReference();
  }

  private static boolean matches(DelayedMessage reference, DelayedMessage whole) {
    return whole.id().equals(reference.id())
        && whole.target().equals(reference.target())
        && whole.source().origin().equals(reference.source().origin());
  }

  /** SHA-256 over the lengths and the bytes of all pieces. */
  private static String hash(List<byte[]> pieces) {
    MessageDigest hash = Sha256.newDigest();
    for (byte[] piece : pieces) {
      hash.update(ByteBuffer.allocate(Integer.BYTES).putInt(piece.length).array());
      hash.update(piece);
    }
    return HexFormat.of().formatHex(hash.digest());
  }
}
