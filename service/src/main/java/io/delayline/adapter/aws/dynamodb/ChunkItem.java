package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.BINARY;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;

import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.enhanced.dynamodb.Key;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;

/** The table item that holds one chunk of a large record. */
final class ChunkItem extends AbstractKeyedItem {
  static final TableSchema<ChunkItem> SCHEMA =
      new ItemSchemaBuilder<>(ChunkItem.class, ChunkItem::new)
          .add(BINARY, TableAttributes.CHUNK, it -> it.bytes, (it, v) -> it.bytes = v)
          .add(NUMBER, TableAttributes.EXPIRES_AT, it -> it.expiresAt, (it, v) -> it.expiresAt = v)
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
