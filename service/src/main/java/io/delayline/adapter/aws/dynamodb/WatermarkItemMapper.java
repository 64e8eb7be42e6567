package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/**
 * Maps the cancel watermarks to and from their one item. Each lane is an attribute, and {@code
 * second} is the watermark of all targets.
 */
final class WatermarkItemMapper {
  private static final String LANE_PREFIX = "except1:";
  private static final String SKIPPED = "skipped1";

  private WatermarkItemMapper() {}

  static Map<String, AttributeValue> key() {
    return TableAttributes.key(TableAttributes.CONTROL, TableAttributes.CANCEL_WATERMARK);
  }

  static Watermarks watermarks(Map<String, AttributeValue> item) {
    if (item.isEmpty()) {
      return Watermarks.NONE;
    }
    Watermarks found =
        Watermarks.NONE.raise(
            Lane.ALL, second(TableAttributes.SECOND, item.get(TableAttributes.SECOND)));
    for (Map.Entry<String, AttributeValue> attribute : item.entrySet()) {
      String name = attribute.getKey();
      if (name.startsWith(LANE_PREFIX)) {
        Lane lane = Lane.except(List.of(name.substring(LANE_PREFIX.length()).split(",", -1)));
        found = found.raise(lane, second(name, attribute.getValue()));
      } else if (name.equals(SKIPPED)) {
        found = found.skipUpTo(second(name, attribute.getValue()));
      }
    }
    return found;
  }

  private static long second(String name, @Nullable AttributeValue value) {
    try {
      return Long.parseLong(value == null || value.n() == null ? "" : value.n());
    } catch (NumberFormatException e) {
      throw new ServiceUnavailableException(
          "The cancel watermark (pk 'control', sk '%s') has no integer attribute %s. Delete the item from the table; nothing can be cancelled until then."
              .formatted(TableAttributes.CANCEL_WATERMARK, PrintableText.quoted(name)),
          e);
    }
  }

  static UpdateItemRequest.Builder raise(Lane lane, long second) {
    return raise(lane.isAll() ? TableAttributes.SECOND : LANE_PREFIX + lane.name(), second);
  }

  static UpdateItemRequest.Builder raiseSkipped(long second) {
    return raise(SKIPPED, second);
  }

  private static UpdateItemRequest.Builder raise(String attribute, long second) {
    UpdateItemRequest.Builder update =
        UpdateItemRequest.builder()
            .key(key())
            .conditionExpression("attribute_not_exists(#second) OR #second < :second");
    AttributeValue value = TableAttributes.number(second);
    return attribute.equals(TableAttributes.SECOND)
        ? update
            .updateExpression("SET #second = :second")
            .expressionAttributeNames(Map.of("#second", TableAttributes.SECOND))
            .expressionAttributeValues(Map.of(":second", value))
        : update
            .updateExpression("SET #second = :second, #all = if_not_exists(#all, :zero)")
            .expressionAttributeNames(Map.of("#second", attribute, "#all", TableAttributes.SECOND))
            .expressionAttributeValues(
                Map.of(":second", value, ":zero", TableAttributes.number(0)));
  }

  static UpdateItemRequest.Builder remove(Lane lane, long second) {
    return UpdateItemRequest.builder()
        .key(key())
        .updateExpression("REMOVE #second")
        .conditionExpression("#second <= :second")
        .expressionAttributeNames(Map.of("#second", LANE_PREFIX + lane.name()))
        .expressionAttributeValues(Map.of(":second", TableAttributes.number(second)));
  }
}
