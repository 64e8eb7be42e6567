package io.delayline.ops.fact.stored;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.feature.tier.SliceReader;
import io.delayline.model.Bundle;
import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.relay.payload.PayloadOffloader;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Decodes what the table stores of messages: bundles, the slices that they refer to, and chunks.
 * Thread-safe.
 *
 * @param objects called only when a slice is read
 */
public record BundleReader(Supplier<ObjectStore> objects) implements PayloadOffloader {
  /** Bounds the memory of a query, because a decoded slice takes up to 2 MiB. */
  public static final int MAX_CONCURRENT_SLICES = 8;

  private static final BundleCodec CODEC = new BundleCodec();

  /** Decodes the bundle of a row, or the slice that it refers to. */
  public List<DelayedMessage> decode(Bundle bundle)
      throws NewerBundleVersionException, UnreadableBundleException {
    return bundle.isReference() ? load(bundle) : CODEC.decode(bundle);
  }

  /** Reads a slice from S3, as {@link SliceReader#read} does. */
  public List<DelayedMessage> read(SliceReference slice) throws UnreadableBundleException {
    return new SliceReader(objects.get(), CODEC).read(slice);
  }

  /** Returns the slice that a bundle refers to; empty for an inline or unreadable bundle. */
  public static Optional<SliceReference> sliceOf(Bundle bundle) {
    try {
      return bundle.isReference()
          ? Optional.of(SliceReferenceCodec.decode(bundle).getFirst())
          : Optional.empty();
    } catch (UnreadableBundleException _) {
      return Optional.empty();
    }
  }

  /**
   * Returns a stored message with its key, value and headers.
   *
   * @throws UnreadableBundleException if its chunks are missing or corrupt
   */
  public DelayedMessage withPayload(
      DelayedMessage message, Function<ChunkStore.ChunkKey, Optional<byte[]>> chunks)
      throws NewerBundleVersionException, UnreadableBundleException {
    if (message.chunks().isEmpty()) {
      return message;
    }
    ChunkReference stored = message.chunks().get();
    List<byte[]> pieces =
        IntStream.range(0, stored.count())
            .mapToObj(number -> chunks.apply(new ChunkStore.ChunkKey(stored.id(), number)))
            .flatMap(Optional::stream)
            .toList();
    return new PayloadChunker(CODEC, ChunkStore.MAX_CHUNK_BYTES, this).join(message, pieces);
  }

  @Override
  public List<DelayedMessage> load(Bundle reference) throws UnreadableBundleException {
    return read(SliceReferenceCodec.decode(reference).getFirst());
  }

  @Override
  public Optional<Bundle> store(DelayedMessage message, int encodedBytes) {
    return Optional.empty();
  }
}
