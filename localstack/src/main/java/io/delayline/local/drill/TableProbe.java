package io.delayline.local.drill;

import io.delayline.local.Tables;
import io.delayline.local.World;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Reads and writes the DynamoDB table directly, bypassing the relays. */
public final class TableProbe implements AutoCloseable {
  private static final String CHECKPOINT_PARTITION = "control";

  private final DynamoDbClient client;
  private final String table;

  private TableProbe(DynamoDbClient client, String table) {
    this.client = client;
    this.table = table;
  }

  /** Creates the table with the deployed schema. */
  public static TableProbe create(World world, String name) {
    world.tables().create(name);
    return new TableProbe(Tables.client(world.dynamo()), name);
  }

  /** The parked rows, excluding checkpoint items, chunks and backlog counts. */
  public List<Map<String, AttributeValue>> rows() {
    return items().stream().filter(item -> text(item, "pk").matches("[0-9]+#[0-9]+")).toList();
  }

  /** The chunks of large records. */
  public List<Map<String, AttributeValue>> chunks() {
    return items().stream().filter(TableProbe::isChunk).toList();
  }

  /** The rows at or after their shard's cursor. Earlier rows are only waiting to expire. */
  public List<Map<String, AttributeValue>> waiting() {
    Map<String, Long> cursors = new HashMap<>();
    for (Map<String, AttributeValue> item : control()) {
      String name = text(item, "sk");
      if (name.startsWith("cursor#")) {
        cursors.put(name.substring("cursor#".length()), number(item, "second"));
      }
    }
    return rows().stream()
        .filter(row -> {
          String[] key = text(row, "pk").split("#", 2);
          return Long.parseLong(key[0]) >= cursors.getOrDefault(key[1], 0L);
        })
        .toList();
  }

  /** Whether a row is {@link #waiting} that is due at or before this time. */
  public boolean hasWaitingUntil(Instant due) {
    return waiting().stream()
        .anyMatch(row -> Long.parseLong(text(row, "pk").split("#", 2)[0]) <= due.getEpochSecond());
  }

  /** The checkpoint items: frontier and cursors. */
  public List<Map<String, AttributeValue>> control() {
    return items().stream()
        .filter(item -> isCheckpoint(item) && text(item, "sk").matches("frontier|cursor#.*"))
        .toList();
  }

  /** The frontier in epoch seconds, or 0 if it does not exist. */
  public long frontier() {
    return frontierAttribute("second");
  }

  /** The frontier's shard count, or 0 if the frontier does not exist. */
  public long shards() {
    return frontierAttribute("shards");
  }

  private long frontierAttribute(String name) {
    return control().stream()
        .filter(item -> text(item, "sk").equals("frontier"))
        .mapToLong(item -> number(item, name))
        .findAny()
        .orElse(0);
  }

  /** The seconds of all cursors, in no order. */
  public List<Long> cursors() {
    return control().stream()
        .filter(item -> text(item, "sk").startsWith("cursor#"))
        .map(item -> number(item, "second"))
        .toList();
  }

  /** Writes an arbitrary item under a parked row's key. */
  public void plant(long second, int shard, String sortKey, Map<String, AttributeValue> content) {
    Map<String, AttributeValue> item = new HashMap<>(content);
    item.put("pk", AttributeValue.fromS(second + "#" + shard));
    item.put("sk", AttributeValue.fromS(sortKey));
    client.putItem(request -> request.tableName(table).item(item));
  }

  /** Deletes a checkpoint item, simulating an operator's mistake. */
  public void remove(String sortKey) {
    client.deleteItem(request -> request.tableName(table).key(checkpointKey(sortKey)));
  }

  private static Map<String, AttributeValue> checkpointKey(String sortKey) {
    return Map.of(
        "pk", AttributeValue.fromS(CHECKPOINT_PARTITION), "sk", AttributeValue.fromS(sortKey));
  }

  /** Overwrites one attribute of a checkpoint item. */
  public void control(String sortKey, String name, AttributeValue value) {
    client.updateItem(request ->
        request
            .tableName(table)
            .key(checkpointKey(sortKey))
            .updateExpression("SET #name = :value")
            .expressionAttributeNames(Map.of("#name", name))
            .expressionAttributeValues(Map.of(":value", value)));
  }

  /** Resets a shard's cursor to the start of a second. */
  public void cursor(int shard, long second) {
    Map<String, AttributeValue> item = new HashMap<>(checkpointKey("cursor#" + shard));
    item.put("second", AttributeValue.fromN(String.valueOf(second)));
    client.putItem(request -> request.tableName(table).item(item));
  }

  /** Returns a row's {@code bundle} attribute with these bytes. */
  public static Map<String, AttributeValue> bundle(byte[] bytes) {
    return Map.of("bundle", AttributeValue.fromB(SdkBytes.fromByteArray(bytes)));
  }

  public static long number(Map<String, AttributeValue> item, String name) {
    return Long.parseLong(value(item, name).n());
  }

  public static String text(Map<String, AttributeValue> item, String name) {
    return value(item, name).s();
  }

  private static AttributeValue value(Map<String, AttributeValue> item, String name) {
    AttributeValue value = item.get(name);
    if (value == null) {
      throw new AssertionError("no attribute '" + name + "' in " + item.keySet());
    }
    return value;
  }

  private static boolean isCheckpoint(Map<String, AttributeValue> item) {
    return text(item, "pk").equals(CHECKPOINT_PARTITION);
  }

  private static boolean isChunk(Map<String, AttributeValue> item) {
    return text(item, "pk").startsWith("chunk#");
  }

  private List<Map<String, AttributeValue>> items() {
    return client
        .scanPaginator(request -> request.tableName(table).consistentRead(true))
        .items()
        .stream()
        .toList();
  }

  @Override
  public void close() {
    client.close();
  }
}
