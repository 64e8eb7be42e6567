package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.testkit.table.ItemKey;
import io.delayline.testkit.table.TableItem;
import io.delayline.testkit.table.TableItems;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Changes a table's items as no store does, without making a request. */
public record TableEditor(TableItems items) {

  /** Overwrites the frontier. */
  public void put(Frontier frontier) {
    put(CheckpointItemMapper.SCHEMA.itemToMap(CheckpointItemMapper.item(frontier), true));
  }

  /** Overwrites a cursor. */
  public void put(int shard, Cursor cursor) {
    put(CheckpointItemMapper.SCHEMA.itemToMap(CheckpointItemMapper.item(shard, cursor), true));
  }

  /** Replaces the frontier with an item that has only its key. */
  public void corruptFrontier() {
    put(CheckpointItemMapper.frontierKey());
  }

  /** Replaces a cursor with an item that has only its key. */
  public void corruptCursor(int shard) {
    put(CheckpointItemMapper.cursorKey(shard));
  }

  public void removeFrontier() {
    items.remove(ItemKey.of(CheckpointItemMapper.frontierKey()));
  }

  public void removeCursor(int shard) {
    items.remove(ItemKey.of(CheckpointItemMapper.cursorKey(shard)));
  }

  /** Sets the format version of the purge rules. This release reads only version 1. */
  public void setPurgeVersion(long version) {
    var item =
        new HashMap<>(
            items
                .get(ItemKey.of(DynamoPurgeStore.KEY))
                .map(TableItem::attributes)
                .orElse(DynamoPurgeStore.KEY));
    item.put("version", TableAttributes.number(version));
    put(item);
  }

  /** Overwrites a marker. */
  public void put(CancelMarker marker, MarkerState state) {
    var item = CancelMarkerItemMapper.item(marker, state, MessageId.LATEST_DUE);
    put(CancelMarkerItemMapper.SCHEMA.itemToMap(item, true));
  }

  /** Stores an effective marker at the message's own position. */
  public void cancel(DelayedMessage message) {
    put(FixtureMarkers.cancelling(message), MarkerState.CANCELLED);
  }

  /** Stores a row with any bytes as its bundle. Fewer than two make it malformed. */
  public void putRow(RowPartitionKey key, String sortKey, byte[] bundle) {
    var item = new HashMap<>(TableAttributes.key(key.toString(), sortKey));
    item.put(TableAttributes.BUNDLE, AttributeValue.fromB(SdkBytes.fromByteArray(bundle)));
    put(item);
  }

  private void put(Map<String, AttributeValue> attributes) {
    items.put(TableItem.of(attributes));
  }

  /** Leaves each series as 0.3.0 has stored it, without its definition. */
  public void removeDefinitions() {
    for (TableItem item : new TableContents(items).all(ItemKind.INDEX)) {
      if (item.key().partition().startsWith(TableAttributes.DEFINITION)) {
        items.remove(item.key());
      } else {
        var attributes = new HashMap<>(item.attributes());
        List.of(
                TableAttributes.STORED,
                TableAttributes.CLAIMED_AT,
                TableAttributes.CONTINUED_AT,
                TableAttributes.KEPT)
            .forEach(attributes::remove);
        put(attributes);
      }
    }
  }

  public void delete(ItemKind kind, Predicate<TableItem> chosen) {
    new TableContents(items)
        .all(kind).stream().filter(chosen).forEach(item -> items.remove(item.key()));
  }

  public void deleteAll(ItemKind kind) {
    delete(kind, _ -> true);
  }

  /** Deletes the items whose TTL is before this time, as DynamoDB eventually does. */
  public void expire(ItemKind kind, Instant now) {
    delete(kind, item -> item.expiry().filter(now::isAfter).isPresent());
  }
}
