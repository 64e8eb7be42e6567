package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.model.ApplicationId;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Parses table items of any kind with the rules of the stores, for the operator commands. */
public final class RawItemParser {
  private RawItemParser() {}

  /** Returns whether a partition key belongs to a kind of item other than rows. */
  public static boolean isReserved(String key) {
    return key.equals(TableAttributes.CONTROL)
        || key.equals(TableAttributes.BACKLOG)
        || key.equals(PurgeStore.PARTITION_KEY)
        || Stream.of(
                TableAttributes.CHUNK,
                TableAttributes.ID_INDEX,
                TableAttributes.DEFINITION,
                TableAttributes.SERIES_LIST)
            .anyMatch(prefix -> key.startsWith(prefix + "#"))
        || key.startsWith(TableAttributes.JOURNAL)
        || MarkerPlace.parse(key).isPresent();
  }

  /** Parses an item as a row, which may be malformed. */
  public static ParkedStore.StoredItem parseRow(Map<String, AttributeValue> item) {
    return ParkedRowItemMapper.parse(item);
  }

  /**
   * Passes an item's row, chunk, index entry or markers to the visitor, and ignores other items.
   */
  public static void visit(Map<String, AttributeValue> item, Consumer<ScannedItem> visitor) {
    String partitionKey = item.getOrDefault(TableAttributes.PK, TableAttributes.text("")).s();
    MarkerPlace.parse(partitionKey)
        .map(place -> CancelMarkerItemMapper.page(place, List.of(item), Optional.empty()))
        .ifPresentOrElse(
            page -> ScannedItem.Marker.forEachIn(page, visitor),
            () -> parse(partitionKey, item).ifPresent(visitor));
  }

  private static Optional<ScannedItem> parse(
      String partitionKey, Map<String, AttributeValue> item) {
    String[] parts = partitionKey.split("#", 3);
    if (parts.length < 3) {
      return RowPartitionKey.parse(partitionKey).map(key -> row(key, item));
    }
    return switch (parts[0]) {
      case TableAttributes.CHUNK -> chunk(parts[1], parts[2], item);
      case TableAttributes.ID_INDEX ->
          entry(new IndexKey(parts[1], new ApplicationId(parts[2])), item);
      default -> Optional.empty();
    };
  }

  private static ScannedItem row(RowPartitionKey key, Map<String, AttributeValue> item) {
    ParkedStore.StoredItem stored = ParkedRowItemMapper.parse(item);
    var rowKey = new RowKey(key, stored.sortKey());
    return stored instanceof ParkedStore.StoredRow row
        ? new ScannedItem.Row(rowKey, row.bundle())
        : new ScannedItem.MalformedRow(rowKey);
  }

  private static Optional<ScannedItem> chunk(
      String id, String number, Map<String, AttributeValue> item) {
    return number.matches("\\d{1,9}")
        ? AbstractKeyedItem.read(ChunkItem.SCHEMA, item)
            .toChunk(new ChunkKey(id, Integer.parseInt(number)))
            .map(ScannedItem.Chunk::new)
        : Optional.empty();
  }

  private static Optional<ScannedItem> entry(IndexKey key, Map<String, AttributeValue> attributes) {
    IdIndexItem item = AbstractKeyedItem.read(IdIndexItem.SCHEMA, attributes);
    return item.toEntry(key).map(entry -> new ScannedItem.Entry(entry, item.toState(key)));
  }
}
