package io.delayline.ops.fact.stored;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.relay.park.ParkedStore.StoredItem;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Streams the rows of a partition key in sort key order, reading pages lazily. {@link TableScanner}
 * reads the rows of all keys.
 */
public record StoredMessages(ParkedStore store, BundleReader bundles) {
  /** Opens the table. The bucket is opened when a slice is read. */
  public static StoredMessages of(Table table) {
    return new StoredMessages(table.stores().parkedStore(), new BundleReader(table::objects));
  }

  /**
   * Returns all rows of a key.
   *
   * @throws io.delayline.model.ServiceUnavailableException if DynamoDB is unavailable, also while
   *     the stream is consumed
   */
  public Stream<StoredItem> readAll(RowPartitionKey key) {
    return readFrom(key, store.read(key, Optional.empty()));
  }

  /** Returns the rows of {@code first} and of all following pages. */
  public Stream<StoredItem> readFrom(RowPartitionKey key, RowPage first) {
    return Stream.iterate(
            Optional.of(first),
            Optional::isPresent,
            page -> page.flatMap(RowPage::next).map(after -> store.read(key, Optional.of(after))))
        .flatMap(page -> page.orElseThrow().rows().stream());
  }

  /** Returns a row's messages, or none if the row is unreadable. A readable row is never empty. */
  public List<DelayedMessage> messages(StoredItem stored) {
    try {
      return stored instanceof ParkedStore.StoredRow row ? bundles.decode(row.bundle()) : List.of();
    } catch (NewerBundleVersionException | UnreadableBundleException e) {
      return List.of();
    }
  }

  /** Returns the slice that a row refers to; empty for an inline or unreadable row. */
  public static Optional<SliceReference> reference(StoredItem stored) {
    return stored instanceof ParkedStore.StoredRow row
        ? BundleReader.sliceOf(row.bundle())
        : Optional.empty();
  }
}
