package io.delayline.testkit.table;

import java.util.List;
import java.util.Map;
import java.util.Set;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.util.SdkAutoConstructList;
import software.amazon.awssdk.core.util.SdkAutoConstructMap;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/**
 * A DynamoDB client for one table in memory. Several clients can share the items, each with its own
 * behavior. Thread-safe.
 */
public record InMemoryDynamoDb(TableItems items, TableBehavior behavior)
    implements RequestExecutor {

  /** The parameters that the table implements for every action that has them. */
  private static final Set<String> PARAMETERS =
      Set.of(
          "ConditionExpression",
          "ConsistentRead",
          "ExclusiveStartKey",
          "ExpressionAttributeNames",
          "ExpressionAttributeValues",
          "Item",
          "Key",
          "KeyConditionExpression",
          "Limit",
          "NextToken",
          "Parameters",
          "RequestItems",
          "ReturnConsumedCapacity",
          "ReturnValues",
          "ScanIndexForward",
          "Segment",
          "Statement",
          "TableName",
          "TotalSegments",
          "UpdateExpression");

  @Override
  public DynamoDbResponse execute(DynamoDbRequest request) {
    request.sdkFields().forEach(field -> check(request, field));
    var reads = new TableReads(items, behavior);
    var writes = new TableWrites(items, behavior);
    synchronized (items) {
      return switch (request) {
        case GetItemRequest get -> reads.get(get);
        case QueryRequest query -> reads.query(query);
        case DescribeTableRequest _ ->
            DescribeTableResponse.builder().table(it -> it.tableName(items.name())).build();
        case ScanRequest scan -> reads.scan(scan);
        case ExecuteStatementRequest select -> reads.select(select);
        case PutItemRequest put -> writes.put(put);
        case UpdateItemRequest update -> writes.update(update);
        case DeleteItemRequest delete -> writes.delete(delete);
        case BatchWriteItemRequest batch -> writes.writeAll(entries(batch));
        default -> throw TableErrors.unsupported(request.getClass().getSimpleName());
      };
    }
  }

  private void check(DynamoDbRequest request, SdkField<?> field) {
    Object value = field.getValueOrDefault(request);
    if (value == null
        || value instanceof SdkAutoConstructMap
        || value instanceof SdkAutoConstructList) {
      return;
    }
    String name = field.memberName();
    if (!PARAMETERS.contains(name)) {
      throw TableErrors.unsupported("the parameter " + name);
    }
    if (value instanceof Map<?, ?> map && map.isEmpty()) {
      throw TableErrors.invalid(name + " must not be empty");
    }
    if (name.equals("TableName") && !value.equals(items.name())) {
      throw TableErrors.missingTable(value.toString());
    }
  }

  private List<WriteRequest> entries(BatchWriteItemRequest batch) {
    List<WriteRequest> entries = batch.requestItems().get(items.name());
    if (entries == null || batch.requestItems().size() > 1) {
      throw TableErrors.missingTable(batch.requestItems().keySet().toString());
    }
    return entries;
  }
}
