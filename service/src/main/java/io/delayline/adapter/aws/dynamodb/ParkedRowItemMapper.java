package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.BINARY;
import static io.delayline.adapter.aws.dynamodb.StrictAttributeConverter.NUMBER;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.model.Bundle;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore.MalformedItem;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.relay.park.RowKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Maps parked rows to and from table items. */
final class ParkedRowItemMapper {
  private static final JsonMapper JSON = new JsonMapper();

  /** Malformed items are truncated to this size, so that their dead letters fit the topic. */
  private static final int MAX_MALFORMED_BYTES = 256 * 1024;

  private static final int MIN_BUNDLE_BYTES = 2;

  /** A parked row as it is stored. */
  static final class RowItem extends AbstractKeyedItem {
    private @Nullable Long due;
    private @Nullable Long count;
    private @Nullable SdkBytes bundle;
    private @Nullable Long expiresAt;
    private @Nullable Long stamp;
  }

  static final TableSchema<RowItem> SCHEMA =
      new ItemSchemaBuilder<>(RowItem.class, RowItem::new)
          .add(NUMBER, TableAttributes.DUE, it -> it.due, (it, v) -> it.due = v)
          .add(NUMBER, TableAttributes.COUNT, it -> it.count, (it, v) -> it.count = v)
          .add(BINARY, TableAttributes.BUNDLE, it -> it.bundle, (it, v) -> it.bundle = v)
          .add(NUMBER, TableAttributes.EXPIRES_AT, it -> it.expiresAt, (it, v) -> it.expiresAt = v)
          .add(NUMBER, TableAttributes.STAMP, it -> it.stamp, (it, v) -> it.stamp = v)
          .build();

  private ParkedRowItemMapper() {}

  static Map<String, AttributeValue> key(RowKey key) {
    return TableAttributes.key(key.key().toString(), key.sortKey());
  }

  static Map<String, AttributeValue> item(ParkedRow row) {
    RowItem item = new RowItem();
    item.partitionKey = row.key().toString();
    item.sortKey = row.sortKey();
    item.due = row.due().toEpochMilli();
    item.count = (long) row.count();
    item.bundle = SdkBytes.fromByteArrayUnsafe(row.bundle().bytes());
    item.expiresAt = row.expiresAt().getEpochSecond();
    item.stamp = row.stamp();
    return SCHEMA.itemToMap(item, /* ignoreNulls= */ true);
  }

  /** The primary key attributes that are present in the item. */
  static Map<String, AttributeValue> keyOf(Map<String, AttributeValue> item) {
    Map<String, AttributeValue> key = new HashMap<>(item);
    key.keySet().retainAll(List.of(TableAttributes.PK, TableAttributes.SK));
    return key;
  }

  static String sortKey(Map<String, AttributeValue> item) {
    return item.getOrDefault(TableAttributes.SK, TableAttributes.text("")).s();
  }

  static StoredItem parse(Map<String, AttributeValue> item) {
    SdkBytes bundle = AbstractKeyedItem.read(SCHEMA, item).bundle;
    if (bundle == null) {
      return malformed(item, "The item has no binary attribute '" + TableAttributes.BUNDLE + "'.");
    }
    byte[] bytes = bundle.asByteArrayUnsafe();
    return bytes.length < MIN_BUNDLE_BYTES
        ? malformed(
            item,
            "The item's attribute '" + TableAttributes.BUNDLE + "' is too short to be a bundle.")
        : new StoredRow(sortKey(item), new Bundle(bytes));
  }

  private static MalformedItem malformed(Map<String, AttributeValue> item, String why) {
    Map<String, @Nullable Object> plain = new TreeMap<>();
    item.forEach((name, value) -> plain.put(name, toJsonValue(value)));
    byte[] content = json(plain);
    return new MalformedItem(
        sortKey(item), Arrays.copyOf(content, Math.min(content.length, MAX_MALFORMED_BYTES)), why);
  }

  private static byte[] json(Map<String, @Nullable Object> plain) {
    try {
      return JSON.writeValueAsBytes(plain);
    } catch (JsonProcessingException e) {
      return plain.toString().getBytes(StandardCharsets.UTF_8);
    }
  }

  /** Numbers stay text, so that none is rounded; bytes become base64. */
  private static @Nullable Object toJsonValue(AttributeValue value) {
    return switch (value.type()) {
      case S -> value.s();
      case N -> value.n();
      case B -> value.b().asByteArrayUnsafe();
      case BOOL -> value.bool();
      case SS -> value.ss();
      case NS -> value.ns();
      case BS -> value.bs().stream().map(SdkBytes::asByteArrayUnsafe).toList();
      case L -> {
        List<@Nullable Object> members = new ArrayList<>();
        value.l().forEach(member -> members.add(toJsonValue(member)));
        yield members;
      }
      case M -> {
        Map<String, @Nullable Object> members = new TreeMap<>();
        value.m().forEach((name, member) -> members.put(name, toJsonValue(member)));
        yield members;
      }
      case NUL, UNKNOWN_TO_SDK_VERSION -> null;
    };
  }
}
