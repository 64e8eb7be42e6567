package io.delayline.adapter.aws.dynamodb;

import io.delayline.payload.ChunkStore.Chunk;
import io.delayline.payload.ChunkStore.ChunkKey;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.enhanced.dynamodb.Key;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;

/** The table item that holds one chunk of a large record. */
final class ChunkItem extends AbstractKeyedItem {
  static final TableSchema<ChunkItem> SCHEMA =
      AbstractKeyedItem.schema(ChunkItem.class, ChunkItem::new)
          .addAttribute(
              StrictAttributeConverter.BINARY.attribute(
                  ChunkItem.class,
                  TableAttributes.CHUNK,
                  item -> item.bytes,
                  (item, value) -> item.bytes = value))
          .addAttribute(
              StrictAttributeConverter.NUMBER.attribute(
                  ChunkItem.class,
                  TableAttributes.EXPIRES_AT,
                  item -> item.expiresAt,
                  (item, value) -> item.expiresAt = value))
          .build();

  private @Nullable SdkBytes bytes;
  private @Nullable Long expiresAt;

  static ChunkItem of(Chunk chunk) {
    ChunkItem item = new ChunkItem();
    item.partitionKey = partitionKey(chunk.key());
    item.sortKey = TableAttributes.CHUNK;
    item.bytes = SdkBytes.fromByteArrayUnsafe(chunk.bytes());
    item.expiresAt = chunk.expiresAt().getEpochSecond();
    return item;
  }

  static String partitionKey(ChunkKey key) {
    return TableAttributes.CHUNK + "#" + key.id() + "#" + key.number();
  }

  static Key key(ChunkKey key) {
    return Key.builder().partitionValue(partitionKey(key)).sortValue(TableAttributes.CHUNK).build();
  }

  /** Returns the chunk that this item holds; empty if the item is malformed. */
  Optional<Chunk> toChunk(ChunkKey key) {
    return bytes == null || expiresAt == null
        ? Optional.empty()
        : Optional.of(new Chunk(key, bytes(), Instant.ofEpochSecond(expiresAt)));
  }

  /** Empty for a malformed item, which must not look missing: a missing chunk means "delivered". */
  byte[] bytes() {
    return bytes == null ? new byte[0] : bytes.asByteArrayUnsafe();
  }
}
