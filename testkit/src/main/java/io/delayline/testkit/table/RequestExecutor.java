package io.delayline.testkit.table;

import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementResponse;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemResponse;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;

/** A DynamoDB client that handles all supported actions in one method. */
@FunctionalInterface
public interface RequestExecutor extends DynamoDbClient {
  /** Returns the response of the type that belongs to the request. */
  DynamoDbResponse execute(DynamoDbRequest request);

  @Override
  default GetItemResponse getItem(GetItemRequest request) {
    return (GetItemResponse) execute(request);
  }

  @Override
  default PutItemResponse putItem(PutItemRequest request) {
    return (PutItemResponse) execute(request);
  }

  @Override
  default UpdateItemResponse updateItem(UpdateItemRequest request) {
    return (UpdateItemResponse) execute(request);
  }

  @Override
  default DeleteItemResponse deleteItem(DeleteItemRequest request) {
    return (DeleteItemResponse) execute(request);
  }

  @Override
  default BatchWriteItemResponse batchWriteItem(BatchWriteItemRequest request) {
    return (BatchWriteItemResponse) execute(request);
  }

  @Override
  default QueryResponse query(QueryRequest request) {
    return (QueryResponse) execute(request);
  }

  @Override
  default DescribeTableResponse describeTable(DescribeTableRequest request) {
    return (DescribeTableResponse) execute(request);
  }

  @Override
  default ScanResponse scan(ScanRequest request) {
    return (ScanResponse) execute(request);
  }

  @Override
  default ExecuteStatementResponse executeStatement(ExecuteStatementRequest request) {
    return (ExecuteStatementResponse) execute(request);
  }

  @Override
  default String serviceName() {
    return SERVICE_NAME;
  }

  @Override
  default void close() {}
}
