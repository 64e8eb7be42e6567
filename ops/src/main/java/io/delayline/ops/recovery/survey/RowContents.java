package io.delayline.ops.recovery.survey;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Reads the messages of rows, slices and chunks, and notes the slices that are lost. Thread-safe.
 */
final class RowContents {

  private final BundleReader bundles;
  private final List<ChunkStore> chunkStores;
  private final Set<String> lostSlices = ConcurrentHashMap.newKeySet();

  /** A read of stored bytes. */
  private interface Read<T> {
    T get() throws UnreadableBundleException, NewerBundleVersionException;
  }

  /** Looks for chunks in the copy too, because a recovery restores them. */
  RowContents(RecoveryContext context, Optional<Table> table) {
    this.bundles = new BundleReader(context::objects);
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
    Optional<SliceReference> slice = BundleReader.sliceOf(row.bundle());
    if (slice
        .filter(each -> each.lastDue().isBefore(dueFrom) || each.firstDue().isAfter(dueUntil))
        .isPresent()) {
      return Optional.of(List.of());
    }
    Optional<List<DelayedMessage>> messages = read(() -> bundles.decode(row.bundle()));
    slice.filter(_ -> messages.isEmpty()).ifPresent(lost -> lostSlices.add(lost.checksum()));
    return messages;
  }

  /** Returns a stored message with its payload; empty if its chunks are missing or corrupt. */
  Optional<DelayedMessage> withPayload(DelayedMessage message) {
    return read(() -> bundles.withPayload(message, this::chunk));
  }

  private Optional<byte[]> chunk(ChunkStore.ChunkKey key) {
    return chunkStores.stream().flatMap(store -> store.read(key).stream()).findFirst();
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
