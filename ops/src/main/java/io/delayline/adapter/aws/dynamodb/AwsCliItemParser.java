package io.delayline.adapter.aws.dynamodb;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.relay.park.ParkedStore.StoredItem;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Parses table items from AWS CLI JSON output, with the same rules as the relay. */
public final class AwsCliItemParser {
  private AwsCliItemParser() {}

  /**
   * One parsed item.
   *
   * @param partitionKey empty if the item has none
   * @param isRow false for checkpoint, backlog, purge, journal, chunk and marker items
   */
  public record ParsedItem(String partitionKey, boolean isRow, StoredItem stored) {}

  /**
   * Parses {@code {"Item": …}}, {@code {"Items": […]}} or a bare item. Other JSON yields no items.
   *
   * @throws IllegalArgumentException if a binary attribute is not base64
   */
  public static List<ParsedItem> parse(JsonNode json) {
    List<ParsedItem> items = new ArrayList<>();
    if (json.path("Items").isArray()) {
      json.path("Items").forEach(item -> items.addAll(parse(item)));
    } else if (json.path("Item").isObject()) {
      items.addAll(parse(json.path("Item")));
    } else if (json.path(TableAttributes.PK).isObject()
        || json.path(TableAttributes.BUNDLE).isObject()) {
      items.add(item(json));
    }
    return items;
  }

  private static ParsedItem item(JsonNode json) {
    Map<String, AttributeValue> item = new HashMap<>();
    json.properties().forEach(field -> item.put(field.getKey(), value(field.getValue())));
    String key = json.path(TableAttributes.PK).path("S").asText();
    boolean reserved =
        key.equals(TableAttributes.CONTROL)
            || key.equals(TableAttributes.BACKLOG)
            || key.equals(PurgeStore.PARTITION_KEY)
            || key.startsWith(TableAttributes.CHUNK + "#")
            || key.startsWith(TableAttributes.JOURNAL)
            || MarkerPlace.parse(key).isPresent();
    return new ParsedItem(key, !reserved, ParkedRowItemMapper.parse(item));
  }

  /** Attribute types that rows do not use are kept as JSON text. */
  private static AttributeValue value(JsonNode value) {
    if (value.has("B")) {
      byte[] bytes = Base64.getDecoder().decode(value.path("B").asText());
      return AttributeValue.fromB(SdkBytes.fromByteArrayUnsafe(bytes));
    }
    return value.has("N")
        ? AttributeValue.fromN(value.path("N").asText())
        : TableAttributes.text(value.path("S").asText(value.toString()));
  }
}
