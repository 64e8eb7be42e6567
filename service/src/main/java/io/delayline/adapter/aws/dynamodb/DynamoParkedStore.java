package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.runtime.CallPurpose;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;

/** Stores parked rows in DynamoDB. Thread-safe. */
final class DynamoParkedStore implements ParkedStore {
  private static final AwsAction BATCH_DELETE =
      DynamoAction.BATCH_WRITE.withPurpose(CallPurpose.PROMOTION);

  private final DynamoDbTable<ParkedRowItemMapper.RowItem> rowTable;
  private final DynamoCaller calls;

  DynamoParkedStore(DynamoCaller calls) {
    this.rowTable = calls.bind(ParkedRowItemMapper.SCHEMA);
    this.calls = calls;
  }

  @Override
  public List<SendOutcome> put(List<ParkedRow> rows) {
    return calls.putAll(
        DynamoAction.BATCH_WRITE, rows.stream().map(ParkedRowItemMapper::item).toList());
  }

  @Override
  public List<SendOutcome> delete(List<RowKey> rows) {
    return calls.deleteAll(BATCH_DELETE, rows.stream().map(ParkedRowItemMapper::key).toList());
  }

  @Override
  public SendOutcome rollBack(ParkedRow row) {
    return calls.tryWrite(DynamoAction.DELETE, () -> deleteIfStamped(row));
  }

  /** A row that was deleted or overwritten fails the condition, and needs no rollback. */
  private ConsumedCapacity deleteIfStamped(ParkedRow row) {
    return rowTable
        .deleteItemWithResponse(request ->
            request
                .key(key -> key.partitionValue(row.key().toString()).sortValue(row.sortKey()))
                .conditionExpression(WriteConditions.hasStamp(row.stamp()))
                .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL))
        .consumedCapacity();
  }

  @Override
  public RowPage read(RowPartitionKey key, Optional<String> after) {
    QueryRequest.Builder query = DynamoCaller.partitionQuery(key.toString());
    after.ifPresent(
        sortKey -> query.exclusiveStartKey(ParkedRowItemMapper.key(new RowKey(key, sortKey))));
    return read(query);
  }

  @Override
  public RowPage readFirst(RowPartitionKey key) {
    return read(DynamoCaller.partitionQuery(key.toString()).limit(1));
  }

  private RowPage read(QueryRequest.Builder query) {
    QueryResponse response = calls.page(CallPurpose.PROMOTION, query);
    return new RowPage(
        response.items().stream().map(ParkedRowItemMapper::parse).toList(),
        Stream.of(response.lastEvaluatedKey())
            .filter(last -> !last.isEmpty())
            .map(ParkedRowItemMapper::sortKey)
            .findFirst());
  }
}
