package io.delayline.testkit;

import static io.delayline.local.Tables.PARTITION_KEY;
import static io.delayline.local.Tables.SORT_KEY;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.local.drill.AwsBatchRequest;
import io.delayline.local.drill.AwsReplies;
import io.delayline.local.drill.DynamoDbLimitEnforcer;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.PartiQlSelect;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Keeps the items of one DynamoDB table in the proxy, for benchmarks that need more calls per
 * second than the emulator can answer. Each call has a fixed latency. The table understands the
 * expressions for rows, checkpoints, cancels and ids, and rejects others, such as those of series.
 * The emulator creates and describes the table, and keeps the backlog counts.
 */
public final class InMemoryTable implements Fault {
  private static final int BAD_REQUEST = 400;
  private static final int PAGE_BYTES = 1 << 20;
  private static final int WRITE_UNIT_BYTES = 1_024;
  private static final int READ_UNIT_BYTES = 4_096;
  private static final String FAILED_CONDITION = "ConditionalCheckFailedException";

  private final Duration latency;

  /** Items by partition key and sort key. A stored item is never modified. */
  private final Map<String, NavigableMap<String, ObjectNode>> partitions = new HashMap<>();

  public InMemoryTable(Duration latency) {
    this.latency = latency;
  }

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    Thread.sleep(latency);
    ObjectNode request = AwsBatchRequest.json(call.body());
    if (call.action().matches("CreateTable|Describe.*")
        || partitionKey(request).equals("backlog")) {
      return api.answer(call);
    }
    try {
      return call.action().equals(PartiQlSelect.ACTION)
          ? PartiQlSelect.answer(request, this::readPage)
          : execute(call.action(), request);
    } catch (UnsupportedOperationException e) {
      return AwsReplies.error(
          BAD_REQUEST, "ValidationException", "Not supported: " + e.getMessage());
    }
  }

  private synchronized ObjectNode readPage(ObjectNode request) {
    ObjectNode response = request.objectNode();
    response.putObject("ConsumedCapacity").put("CapacityUnits", query(request, response));
    return response;
  }

  private synchronized Reply execute(String action, ObjectNode request) {
    JsonNode key = request.has("Item") ? request.path("Item") : request.path("Key");
    ObjectNode old = partition(key).getOrDefault(text(key, SORT_KEY), request.objectNode());
    String condition = request.path("ConditionExpression").asText();
    if (!condition.isEmpty() && !holds(condition, old, request)) {
      return AwsReplies.error(BAD_REQUEST, FAILED_CONDITION, "The conditional request failed");
    }
    ObjectNode response = request.objectNode();
    int units =
        switch (action) {
          case "GetItem" -> get(old, response);
          case "Query" -> query(request, response);
          case "PutItem" -> put((ObjectNode) key);
          case "UpdateItem" -> put(updated(old, request));
          case "DeleteItem" -> delete(key);
          case "BatchWriteItem" -> writeBatch(request, response);
          default -> throw new UnsupportedOperationException(action);
        };
    (request.has("RequestItems")
            ? response.putArray("ConsumedCapacity").addObject()
            : response.putObject("ConsumedCapacity"))
        .put("CapacityUnits", units);
    return AwsReplies.success(response);
  }

  private static int get(ObjectNode item, ObjectNode response) {
    if (!item.isEmpty()) {
      response.set("Item", item);
    }
    return units(DynamoDbLimitEnforcer.bytes(item), READ_UNIT_BYTES);
  }

  private int query(JsonNode request, ObjectNode response) {
    var sorted = partitions.getOrDefault(partitionKey(request), new TreeMap<>());
    sorted = request.path("ScanIndexForward").asBoolean(true) ? sorted : sorted.descendingMap();
    if (request.has("ExclusiveStartKey")) {
      sorted = sorted.tailMap(text(request.path("ExclusiveStartKey"), SORT_KEY), false);
    }
    ArrayNode page = response.putArray("Items");
    int bytes = 0;
    for (ObjectNode item : sorted.values()) {
      if (holds(request.path("KeyConditionExpression").asText(), item, request)) {
        page.add(item);
        bytes += DynamoDbLimitEnforcer.bytes(item);
        if (page.size() == request.path("Limit").asInt() || bytes >= PAGE_BYTES) {
          response.set("LastEvaluatedKey", item.deepCopy().retain(PARTITION_KEY, SORT_KEY));
          break;
        }
      }
    }
    return units(bytes, READ_UNIT_BYTES);
  }

  private int put(ObjectNode item) {
    partition(item).put(text(item, SORT_KEY), item);
    return units(DynamoDbLimitEnforcer.bytes(item), WRITE_UNIT_BYTES);
  }

  private int delete(JsonNode key) {
    ObjectNode old = partition(key).remove(text(key, SORT_KEY));
    return units(old == null ? 0 : DynamoDbLimitEnforcer.bytes(old), WRITE_UNIT_BYTES);
  }

  private int writeBatch(JsonNode request, ObjectNode response) {
    response.putObject("UnprocessedItems");
    int units = 0;
    for (JsonNode entry : request.path("RequestItems").elements().next()) {
      JsonNode item = DynamoDbLimitEnforcer.item(entry);
      units += entry.has("PutRequest") ? put((ObjectNode) item) : delete(item);
    }
    return units;
  }

  private static ObjectNode updated(ObjectNode old, JsonNode request) {
    String update = request.path("UpdateExpression").asText();
    String[] words = update.split("[ (,)]+", -1);
    ObjectNode item = old.deepCopy().setAll((ObjectNode) request.path("Key"));
    if (update.matches("REMOVE #\\w+")) {
      return item.without(name(words[1], request));
    } else if (update.matches("SET #\\w+ = :\\w+, (#\\w+) = if_not_exists\\(\\1, :\\w+\\)")) {
      item.putIfAbsent(name(words[4], request), value(words[8], request));
    } else if (!update.matches("SET #\\w+ = :\\w+")) {
      throw new UnsupportedOperationException(update);
    }
    return item.set(name(words[1], request), value(words[3], request));
  }

  /** Evaluates terms that are joined by AND and OR, without parentheses. */
  private static boolean holds(String condition, JsonNode item, JsonNode request) {
    return Arrays.stream(condition.split(" OR "))
        .anyMatch(all ->
            Arrays.stream(all.split(" AND (?!:)"))
                .allMatch(term -> termHolds(term, item, request)));
  }

  private static boolean termHolds(String term, JsonNode item, JsonNode request) {
    String[] words = term.replace(")", "").split("[ (,]+", -1);
    boolean isFunction = !term.startsWith("#");
    JsonNode stored = item.path(name(words[isFunction ? 1 : 0], request));
    JsonNode given = value(words[words.length - 1], request);
    return switch (words[isFunction ? 0 : 1]) {
      case "attribute_not_exists" -> stored.isMissingNode();
      case "begins_with" -> stored.path("S").asText().startsWith(given.path("S").asText());
      case "=" -> stored.equals(given);
      case "<" -> !stored.isMissingNode() && compare(stored, given) < 0;
      case "<=" -> !stored.isMissingNode() && compare(stored, given) <= 0;
      case ">=" -> !stored.isMissingNode() && compare(stored, given) >= 0;
      case "BETWEEN" ->
          compare(stored, value(words[2], request)) >= 0 && compare(stored, given) <= 0;
      default -> throw new UnsupportedOperationException(term);
    };
  }

  private static int compare(JsonNode left, JsonNode right) {
    return left.has("N")
        ? Long.compare(left.path("N").asLong(), right.path("N").asLong())
        : left.path("S").asText().compareTo(right.path("S").asText());
  }

  private NavigableMap<String, ObjectNode> partition(JsonNode key) {
    return partitions.computeIfAbsent(text(key, PARTITION_KEY), _ -> new TreeMap<>());
  }

  /** The partition key of a query, or of a request with a key. */
  private static String partitionKey(JsonNode request) {
    return value(":pk", request).path("S").asText(text(request.path("Key"), PARTITION_KEY));
  }

  private static String name(String placeholder, JsonNode request) {
    return request.path("ExpressionAttributeNames").path(placeholder).asText();
  }

  private static JsonNode value(String placeholder, JsonNode request) {
    return request.path("ExpressionAttributeValues").path(placeholder);
  }

  private static String text(JsonNode item, String attribute) {
    return item.path(attribute).path("S").asText();
  }

  private static int units(int bytes, int unitBytes) {
    return Math.max(1, Math.ceilDiv(bytes, unitBytes));
  }
}
