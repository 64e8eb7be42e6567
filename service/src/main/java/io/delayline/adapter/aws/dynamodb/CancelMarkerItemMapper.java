package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.BINARY;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.TEXT;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.StoredMarker;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Maps cancel markers and their packs to and from table items. */
final class CancelMarkerItemMapper {
  /** A cancel marker or a pack as it is stored. */
  static final class MarkerItem extends AbstractKeyedItem {
    private @Nullable String state;
    private @Nullable String subject;
    private @Nullable Long upTo;
    private @Nullable String by;
    private @Nullable SdkBytes pack;
    private @Nullable Long expiresAt;
  }

  static final TableSchema<MarkerItem> SCHEMA =
      new ItemSchemaBuilder<>(MarkerItem.class, MarkerItem::new)
          .add(TEXT, TableAttributes.STATE, it -> it.state, (it, v) -> it.state = v)
          .add(TEXT, TableAttributes.SUBJECT, it -> it.subject, (it, v) -> it.subject = v)
          .add(NUMBER, TableAttributes.UP_TO, it -> it.upTo, (it, v) -> it.upTo = v)
          .add(TEXT, TableAttributes.BY, it -> it.by, (it, v) -> it.by = v)
          .add(BINARY, TableAttributes.PACK, it -> it.pack, (it, v) -> it.pack = v)
          .add(NUMBER, TableAttributes.EXPIRES_AT, it -> it.expiresAt, (it, v) -> it.expiresAt = v)
          .build();

  private CancelMarkerItemMapper() {}

  static Map<String, AttributeValue> key(CancelMarker marker) {
    return TableAttributes.key(marker.shard().partitionKey(), marker.sortKey());
  }

  static Map<String, AttributeValue> key(MarkerPack pack) {
    return TableAttributes.key(pack.place().partitionKey(), pack.sortKey());
  }

  static MarkerItem item(CancelMarker marker, MarkerState state, Instant expiresAt) {
    MarkerItem item = new MarkerItem();
    item.partitionKey = marker.shard().partitionKey();
    item.sortKey = marker.sortKey();
    item.state = text(state);
    StoredMarker stored = StoredMarker.of(marker);
    item.subject = stored.subject();
    item.upTo = stored.upTo().timestamp().toEpochMilli();
    item.by = stored.upTo().origin().toString();
    item.expiresAt = expiresAt.getEpochSecond();
    return item;
  }

  static Map<String, AttributeValue> item(MarkerPack pack, Duration retention) {
    MarkerItem item = new MarkerItem();
    item.partitionKey = pack.place().partitionKey();
    item.sortKey = pack.sortKey();
    item.state = pack.place() instanceof MarkerPlace.Log ? text(pack.state()) : null;
    item.pack = SdkBytes.fromByteArrayUnsafe(pack.content());
    item.expiresAt = pack.expiry(retention).map(Instant::getEpochSecond).orElse(null);
    return SCHEMA.itemToMap(item, /* ignoreNulls= */ true);
  }

  static AttributeValue state(MarkerState state) {
    return TableAttributes.text(text(state));
  }

  private static String text(MarkerState state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  /** Empty if the item is missing or has no valid state. */
  static Optional<MarkerState> stateOf(MarkerItem item) {
    return Arrays.stream(MarkerState.values())
        .filter(state -> text(state).equals(item.state))
        .findFirst();
  }

  static MarkerPage page(
      MarkerPlace place, List<Map<String, AttributeValue>> items, Optional<MarkerRange> next) {
    Map<CancelMarker, MarkerState> markers = new LinkedHashMap<>();
    List<MarkerPack> packs = new ArrayList<>();
    for (Map<String, AttributeValue> attributes : items) {
      MarkerItem item = AbstractKeyedItem.read(SCHEMA, attributes);
      if (place instanceof MarkerShard key
          && !item.sortKey.startsWith(MarkerPack.SORT_KEY_PREFIX)) {
        addMarker(key, item, markers);
      } else {
        packs.add(pack(place, item));
      }
    }
    return new MarkerPage(markers, packs, next);
  }

  /** A malformed item becomes a cancelled pack without content, which is unreadable. */
  private static MarkerPack pack(MarkerPlace place, MarkerItem item) {
    Optional<MarkerState> state =
        place instanceof MarkerPlace.Log ? stateOf(item) : Optional.of(MarkerState.CANCELLED);
    byte[] content =
        item.pack == null || state.isEmpty() ? new byte[0] : item.pack.asByteArrayUnsafe();
    return new MarkerPack(place, item.sortKey, state.orElse(MarkerState.CANCELLED), content);
  }

  /** A malformed item is skipped and cancels nothing. */
  private static void addMarker(
      MarkerShard key, MarkerItem item, Map<CancelMarker, MarkerState> found) {
    Optional<RecordOrigin> by = Optional.ofNullable(item.by).flatMap(RecordOrigin::parse);
    if (item.subject != null && item.upTo != null && by.isPresent()) {
      new StoredMarker(item.subject, new RecordPosition(Instant.ofEpochMilli(item.upTo), by.get()))
          .decode()
          .map(marker -> new CancelMarker(key, marker.subject(), marker.scope(), marker.position()))
          .ifPresent(marker -> stateOf(item).ifPresent(state -> found.put(marker, state)));
    }
  }
}
