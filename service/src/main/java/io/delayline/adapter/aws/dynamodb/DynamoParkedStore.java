package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.AwsBatchExecutor;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.park.ParkedRow;
import io.delayline.park.ParkedStore;
import io.delayline.park.RowKey;
import io.delayline.runtime.CallPurpose;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;

/** Stores parked rows in DynamoDB. Thread-safe. */
final class DynamoParkedStore implements ParkedStore {
  private static final AwsAction BATCH_DELETE =
      DynamoAction.BATCH_WRITE.withPurpose(CallPurpose.PROMOTION);

  private final DynamoDbTable<ParkedRowItemMapper.RowItem> rowTable;
  private final DynamoMetrics metrics;
  private final DynamoCaller calls;
  private final AwsBatchExecutor batches;

  DynamoParkedStore(DynamoDbClient dynamo, String table, DynamoMetrics metrics) {
    this.rowTable = AbstractKeyedItem.table(dynamo, table, ParkedRowItemMapper.SCHEMA);
    this.metrics = metrics;
    this.calls = new DynamoCaller(dynamo, table, metrics);
    this.batches = new AwsBatchExecutor(metrics.calls(), DynamoErrorCodes.CLASSIFIER);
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
    return batches.call(DynamoAction.DELETE, () -> deleteIfStamped(row));
  }

  private void deleteIfStamped(ParkedRow row) {
    try {
      metrics.wrote(
          DynamoAction.DELETE,
          metrics
              .countingThrottles(
                  DynamoAction.DELETE,
                  () ->
                      rowTable.deleteItemWithResponse(request ->
                          request
                              .key(key ->
                                  key.partitionValue(row.key().toString()).sortValue(row.sortKey()))
                              .conditionExpression(WriteConditions.hasStamp(row.stamp()))
                              .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)))
              .consumedCapacity());
    } catch (ConditionalCheckFailedException e) {
      // The row was deleted or overwritten, so this write needs no rollback.
    }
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
