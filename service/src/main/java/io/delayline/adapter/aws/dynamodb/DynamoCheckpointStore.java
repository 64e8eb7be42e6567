package io.delayline.adapter.aws.dynamodb;

import io.delayline.relay.checkpoint.CheckpointProblem;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.relay.checkpoint.StoredCursors;
import io.delayline.runtime.CallPurpose;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.enhanced.dynamodb.Expression;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** Stores the frontier and the cursors in DynamoDB. Thread-safe. */
final class DynamoCheckpointStore implements CheckpointStore {
  private final DynamoDbTable<CheckpointItemMapper.CheckpointItem> checkpointTable;
  private final DynamoCaller calls;
  private final CheckpointItemMapper items;

  DynamoCheckpointStore(DynamoCaller calls) {
    this.checkpointTable = calls.bind(CheckpointItemMapper.SCHEMA);
    this.items = new CheckpointItemMapper(calls.table());
    this.calls = calls;
  }

  @Override
  public Optional<Frontier> frontier() {
    return get(CheckpointItemMapper.frontierKey(), items::frontier);
  }

  @Override
  public boolean createFrontier(Frontier frontier) {
    return put(CheckpointItemMapper.item(frontier), WriteConditions.ABSENT);
  }

  @Override
  public boolean raiseFrontier(long second) {
    return raise(TableAttributes.SECOND, second);
  }

  @Override
  public boolean raiseShards(int shards) {
    return raise(TableAttributes.SHARDS, shards);
  }

  @Override
  public Optional<Cursor> cursor(int shard) {
    return get(CheckpointItemMapper.cursorKey(shard), items::cursor);
  }

  @Override
  public boolean createCursor(int shard, Cursor cursor) {
    return put(CheckpointItemMapper.item(shard, cursor), WriteConditions.ABSENT);
  }

  @Override
  public boolean moveCursor(int shard, Cursor from, Cursor to) {
    return put(CheckpointItemMapper.item(shard, to), WriteConditions.cursorAt(from));
  }

  @Override
  public StoredCursors cursorItems() {
    Map<Integer, Cursor> valid = new TreeMap<>();
    List<CheckpointProblem> invalid = new ArrayList<>();
    var query = DynamoCaller.prefixQuery(TableAttributes.CONTROL, TableAttributes.CURSOR);
    calls.forEachItem(
        CallPurpose.TICKS,
        query,
        item -> {
          try {
            valid.put(items.shard(item), items.cursor(item));
          } catch (InvalidCheckpointException e) {
            invalid.addAll(e.items());
          }
        });
    return new StoredCursors(valid, invalid);
  }

  private <T> Optional<T> get(
      Map<String, AttributeValue> key, Function<Map<String, AttributeValue>, T> read) {
    GetItemResponse response = calls.get(DynamoAction.GET, key);
    return response.hasItem() ? Optional.of(response.item()).map(read) : Optional.empty();
  }

  private boolean put(CheckpointItemMapper.CheckpointItem item, Expression condition) {
    return calls.put(DynamoAction.PUT, checkpointTable, item, condition);
  }

  /** The condition fails for a missing attribute, so this never creates the frontier. */
  private boolean raise(String attribute, long value) {
    return calls.update(
        DynamoAction.UPDATE,
        UpdateItemRequest.builder()
            .key(CheckpointItemMapper.frontierKey())
            .updateExpression("SET #number = :number")
            .conditionExpression("#number < :number")
            .expressionAttributeNames(Map.of("#number", attribute))
            .expressionAttributeValues(Map.of(":number", TableAttributes.number(value))));
  }
}
