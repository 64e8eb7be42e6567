package io.delayline.local.drill;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.local.Tables;
import io.delayline.local.drill.Fault.Reply;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Answers the relay's only PartiQL statement with queries, because emulators lack all or a part of
 * PartiQL. As the DynamoDB documentation allows, a page has at most ten items, and a full page has
 * a token even if no item remains.
 */
final class PartiQlSelect {
  static final String ACTION = "ExecuteStatement";

  private static final int PAGE_ITEMS = 10;
  private static final int BAD_REQUEST = 400;

  private static final Pattern STATEMENT =
      Pattern.compile(
          "SELECT \\* FROM \"(.+)\" WHERE pk IN \\[\\?(, \\?){0,49}] ORDER BY pk DESC, sk DESC");

  private PartiQlSelect() {}

  /** Forwards a statement as queries, and any other call unchanged. */
  static Reply forward(Fault.Call call, Fault.Api api) throws InterruptedException {
    if (!call.action().equals(ACTION)) {
      return api.answer(call);
    }
    Map<String, String> headers = new HashMap<>(call.headers());
    headers.put(AwsProxy.TARGET_HEADER, "DynamoDB_20120810.Query");
    ObjectNode request = AwsBatchRequest.json(call.body());
    Matcher statement = STATEMENT.matcher(request.path("Statement").asText());
    if (!statement.matches()) {
      return AwsReplies.error(BAD_REQUEST, "ValidationException", "Not supported: this statement");
    }
    ObjectNode start =
        AwsBatchRequest.json(
            request.path("NextToken").asText("{}").getBytes(StandardCharsets.UTF_8));
    String startKey = start.at("/pk/S").asText();
    NavigableSet<String> keys = new TreeSet<>(request.path("Parameters").findValuesAsText("S"));
    int limit = Math.min(PAGE_ITEMS, request.path("Limit").asInt(PAGE_ITEMS));
    ObjectNode response = request.objectNode();
    ArrayNode items = response.putArray("Items");
    double units = 0;
    for (String key : (start.isEmpty() ? keys : keys.headSet(startKey, true)).reversed()) {
      ObjectNode query = query(request, statement.group(1), key).put("Limit", limit - items.size());
      if (key.equals(startKey)) {
        query.set("ExclusiveStartKey", start);
      }
      Reply reply = api.answer(new Fault.Call("Query", headers, AwsBatchRequest.bytes(query)));
      ObjectNode page = AwsBatchRequest.json(reply.body());
      if (!page.has("Items")) {
        return reply;
      }
      page.path("Items").forEach(items::add);
      units += page.path("ConsumedCapacity").path("CapacityUnits").asDouble();
      if (items.size() == limit || page.has("LastEvaluatedKey")) {
        ObjectNode last = items.get(items.size() - 1).deepCopy();
        response.put("NextToken", last.retain(Tables.PARTITION_KEY, Tables.SORT_KEY).toString());
        break;
      }
    }
    response.putObject("ConsumedCapacity").put("CapacityUnits", units);
    return AwsReplies.success(response);
  }

  private static ObjectNode query(ObjectNode statement, String table, String key) {
    ObjectNode query =
        statement
            .objectNode()
            .put("TableName", table)
            .put("KeyConditionExpression", "#pk = :pk")
            .put("ScanIndexForward", false)
            .put("ConsistentRead", statement.path("ConsistentRead").asBoolean())
            .put("ReturnConsumedCapacity", "TOTAL");
    query.putObject("ExpressionAttributeNames").put("#pk", Tables.PARTITION_KEY);
    query.putObject("ExpressionAttributeValues").putObject(":pk").put("S", key);
    return query;
  }
}
