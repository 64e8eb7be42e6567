package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.tier.SliceReader;
import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads the messages of rows, slices and chunks, and notes the slices that are lost. Thread-safe.
 */
final class RowContents {

  private final BundleCodec codec = new BundleCodec();
  private final SliceReader slices;
  private final PayloadChunker chunker;
  private final List<ChunkStore> chunkStores;
  private final Set<String> lostSlices = ConcurrentHashMap.newKeySet();

  /** A read of stored bytes. */
  private interface Read<T> {
    T get() throws UnreadableBundleException, NewerBundleVersionException;
  }

  /** Looks for chunks in the copy too, because a recovery restores them. */
  RowContents(RecoveryContext context, Optional<RecoveryTable> table) {
    var tier = context.tier(new ShardCountCache());
    this.slices = new SliceReader(context.objects(), codec);
    this.chunker = new PayloadChunker(codec, ChunkStore.MAX_CHUNK_BYTES, tier.payloads());
    this.chunkStores =
        Stream.concat(table.stream(), context.copy().stream())
            .map(each -> each.stores().chunkStore())
            .toList();
  }

  /**
   * Returns a row's messages; empty if the row or its slice is unreadable.
   *
   * @param dueFrom a slice that has only earlier messages is not read
   * @param dueUntil a slice that has only later messages is not read
   */
  Optional<List<DelayedMessage>> messages(ScannedItem.Row row, Instant dueFrom, Instant dueUntil) {
    Optional<SliceReference> slice = sliceOf(row);
    if (slice
        .filter(each -> each.lastDue().isBefore(dueFrom) || each.firstDue().isAfter(dueUntil))
        .isPresent()) {
      return Optional.of(List.of());
    }
    Optional<List<DelayedMessage>> messages =
        read(() ->
            row.bundle().isReference()
                ? slices.read(SliceReferenceCodec.decode(row.bundle()).getFirst())
                : codec.decode(row.bundle()));
    slice.filter(_ -> messages.isEmpty()).ifPresent(lost -> lostSlices.add(lost.checksum()));
    return messages;
  }

  static Optional<SliceReference> sliceOf(ScannedItem.Row row) {
    return row.bundle().isReference()
        ? read(() -> SliceReferenceCodec.decode(row.bundle()).getFirst())
        : Optional.empty();
  }

  /** Returns a stored message with its payload; empty if its chunks are missing or corrupt. */
  Optional<DelayedMessage> withPayload(DelayedMessage message) {
    return message.chunks().isEmpty()
        ? Optional.of(message)
        : read(() -> chunker.join(message, chunks(message.chunks().get())));
  }

  private List<byte[]> chunks(ChunkReference chunks) {
    return IntStream.range(0, chunks.count())
        .mapToObj(number -> new ChunkStore.ChunkKey(chunks.id(), number))
        .flatMap(key -> chunkStores.stream().flatMap(store -> store.read(key).stream()).limit(1))
        .toList();
  }

  int lostSlices() {
    return lostSlices.size();
  }

  private static <T> Optional<T> read(Read<T> read) {
    try {
      return Optional.of(read.get());
    } catch (UnreadableBundleException _) {
      return Optional.empty();
    } catch (NewerBundleVersionException e) {
      throw new ConfigurationException(
          "A newer Delayline has written some of the stored messages. Run the command of the"
              + " replicas' version.",
          e);
    }
  }
}
