package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.BINARY;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * The table item that holds the whole definition of a series. It is separate from the index entry
 * and the list item, because claims and sweeps are billed by item size. See
 * docs/maintainer/storage.md.
 */
final class DefinitionItem extends AbstractKeyedItem {
  static final TableSchema<DefinitionItem> SCHEMA =
      new ItemSchemaBuilder<>(DefinitionItem.class, DefinitionItem::new)
          .add(BINARY, TableAttributes.BUNDLE, it -> it.bundle, (it, v) -> it.bundle = v)
          .build();

  /** The key of an item without further attributes, which says that a definition was stored. */
  static final Map<String, AttributeValue> IN_USE =
      TableAttributes.key(TableAttributes.DEFINITION, "used");

  /**
   * Loaded on first use, because linking zstd would slow down every command that opens the table.
   */
  private static final class Codec {
    static final BundleCodec INSTANCE = new BundleCodec();
  }

  private @Nullable SdkBytes bundle;

  static DefinitionItem of(DelayedMessage occurrence) {
    DefinitionItem item = read(SCHEMA, key(SeriesStore.entryOf(occurrence)));
    Bundle bundle = Bundle.of(List.of(Codec.INSTANCE.encode(List.of(occurrence)).bytes()));
    item.bundle = SdkBytes.fromByteArrayUnsafe(bundle.bytes());
    return item;
  }

  static Map<String, AttributeValue> key(IndexEntry definition) {
    return TableAttributes.key(
        TableAttributes.DEFINITION + "#" + SeriesList.subject(definition.key()),
        definition.order());
  }

  /** Returns empty if the item is missing or malformed. */
  Optional<DelayedMessage> toOccurrence() {
    if (bundle == null || bundle.asByteArrayUnsafe().length < 2) {
      return Optional.empty();
    }
    try {
      return Optional.of(Codec.INSTANCE.decode(new Bundle(bundle.asByteArrayUnsafe())).getFirst());
    } catch (UnreadableBundleException | NewerBundleVersionException e) {
      return Optional.empty();
    }
  }
}
