package io.delayline.ops.query.inspect;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.adapter.aws.dynamodb.RawItemParser;
import io.delayline.adapter.aws.dynamodb.TableAttributes;
import io.delayline.relay.park.ParkedStore.StoredItem;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Parses table items from AWS CLI JSON output, with the same rules as the relay. */
final class AwsCliItemParser {
  private AwsCliItemParser() {}

  /**
   * One parsed item.
   *
   * @param partitionKey empty if the item has none
   * @param isRow false for checkpoint, backlog, purge, journal, chunk and marker items
   */
  record ParsedItem(String partitionKey, boolean isRow, StoredItem stored) {}

  /**
   * Parses {@code {"Item": …}}, {@code {"Items": […]}} or a bare item. Other JSON yields no items.
   *
   * @throws IllegalArgumentException if a binary attribute is not base64
   */
  static List<ParsedItem> parse(JsonNode json) {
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
    return new ParsedItem(key, !RawItemParser.isReserved(key), RawItemParser.parseRow(item));
  }

  /** Attribute types that rows do not use are kept as JSON text. */
  private static AttributeValue value(JsonNode value) {
    if (value.has("B")) {
      byte[] bytes = Base64.getDecoder().decode(value.path("B").asText());
      return AttributeValue.fromB(SdkBytes.fromByteArrayUnsafe(bytes));
    }
    return value.has("N")
        ? AttributeValue.fromN(value.path("N").asText())
        : AttributeValue.fromS(value.path("S").asText(value.toString()));
  }
}
