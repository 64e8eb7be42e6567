package io.delayline.local.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.Tables;
import io.delayline.local.drill.LimitViolationLog.LimitViolation;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Rejects writes that exceed the limits in the DynamoDB API reference, which an emulator may
 * ignore. Collection attributes are not counted, because rows have none.
 */
final class DynamoDbLimitEnforcer implements Fault {
  /** An expected rejection: the relay then writes the batch's rows individually. */
  static final String DUPLICATE_KEY = "the same key twice in one call";

  private static final int MAX_ENTRIES = 25;
  private static final int MAX_ITEM_BYTES = 400 * 1024;
  private static final int MAX_PARTITION_KEY_BYTES = 2048;
  private static final int MAX_SORT_KEY_BYTES = 1024;

  private final LimitViolationLog violations;

  DynamoDbLimitEnforcer(LimitViolationLog violations) {
    this.violations = violations;
  }

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    Optional<String> violation =
        switch (call.action()) {
          case "BatchWriteItem" -> checkBatch(new AwsBatchRequest(call).entries());
          case "PutItem" -> checkItem(AwsBatchRequest.json(call.body()).path("Item"));
          default -> Optional.empty();
        };
    return violation.isPresent()
        ? violations.reject(call, new LimitViolation("ValidationException", violation.get()))
        : api.answer(call);
  }

  private static Optional<String> checkBatch(JsonNode entries) {
    if (entries.size() > MAX_ENTRIES) {
      return Optional.of(entries.size() + " entries");
    }
    Set<List<JsonNode>> keys = new HashSet<>();
    for (JsonNode entry : entries) {
      JsonNode item = item(entry);
      Optional<String> violation = checkItem(item);
      if (violation.isPresent()) {
        return violation;
      }
      if (!keys.add(List.of(item.path(Tables.PARTITION_KEY), item.path(Tables.SORT_KEY)))) {
        return Optional.of(DUPLICATE_KEY);
      }
    }
    return Optional.empty();
  }

  /** The item that a batch entry writes, or the key that it deletes. */
  static JsonNode item(JsonNode entry) {
    return entry.has("PutRequest") ? entry.at("/PutRequest/Item") : entry.at("/DeleteRequest/Key");
  }

  private static Optional<String> checkItem(JsonNode item) {
    int partitionKey = valueBytes(item.path(Tables.PARTITION_KEY));
    int sortKey = valueBytes(item.path(Tables.SORT_KEY));
    if (partitionKey == 0 || partitionKey > MAX_PARTITION_KEY_BYTES) {
      return Optional.of("a partition key of " + partitionKey + " bytes");
    }
    if (sortKey == 0 || sortKey > MAX_SORT_KEY_BYTES) {
      return Optional.of("a sort key of " + sortKey + " bytes");
    }
    return bytes(item) > MAX_ITEM_BYTES
        ? Optional.of("an item of " + bytes(item) + " bytes")
        : Optional.empty();
  }

  /** The item's size, including attribute names. */
  static int bytes(JsonNode item) {
    int bytes = 0;
    for (Map.Entry<String, JsonNode> attribute : item.properties()) {
      bytes += utf8(attribute.getKey()) + valueBytes(attribute.getValue());
    }
    return bytes;
  }

  /** The size of a value in wire format, such as {@code {"S": "text"}}. */
  private static int valueBytes(JsonNode value) {
    if (value.has("B")) {
      String base64 = value.path("B").asText();
      long padding =
          base64.chars().skip(Math.max(0, base64.length() - 2)).filter(c -> c == '=').count();
      return base64.length() / 4 * 3 - (int) padding;
    }
    // A number takes one byte per two digits, plus one byte.
    return value.has("N")
        ? value.path("N").asText().length() / 2 + 1
        : utf8(value.path("S").asText());
  }

  private static int utf8(String text) {
    return text.getBytes(UTF_8).length;
  }
}
