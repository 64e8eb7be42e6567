package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsErrors;
import io.delayline.testkit.table.RequestExecutor;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.DescribeTimeToLiveRequest;
import software.amazon.awssdk.services.dynamodb.model.DescribeTimeToLiveResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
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
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;

/** A DynamoDB client that returns scripted responses in order, then empty ones. */
final class StubDynamo implements RequestExecutor {
  private final Deque<Function<DynamoDbRequest, DynamoDbResponse>> script = new ArrayDeque<>();

  final List<DynamoDbRequest> requests = new ArrayList<>();

  StubDynamo then(DynamoDbResponse response) {
    return then(request -> response);
  }

  StubDynamo then(Function<DynamoDbRequest, DynamoDbResponse> responder) {
    script.add(responder);
    return this;
  }

  StubDynamo fail(RuntimeException failure) {
    return then(request -> {
      throw failure;
    });
  }

  /** The latest call, which must be of this type. */
  <R extends DynamoDbRequest> R last(Class<R> type) {
    return type.cast(requests.getLast());
  }

  static RuntimeException error(int status, String code) {
    return AwsErrors.error(DynamoDbException.builder(), status, code);
  }

  static RuntimeException conditionFailed() {
    return AwsErrors.error(
        ConditionalCheckFailedException.builder(), 400, "ConditionalCheckFailedException");
  }

  @Override
  public DynamoDbResponse execute(DynamoDbRequest request) {
    requests.add(request);
    return script.isEmpty() ? emptyResponse(request) : script.remove().apply(request);
  }

  private static DynamoDbResponse emptyResponse(DynamoDbRequest request) {
    return switch (request) {
      case BatchWriteItemRequest _ ->
          BatchWriteItemResponse.builder().unprocessedItems(Map.of()).build();
      case DeleteItemRequest _ -> DeleteItemResponse.builder().build();
      case QueryRequest _ -> QueryResponse.builder().items(List.of()).build();
      case ExecuteStatementRequest _ -> ExecuteStatementResponse.builder().items(List.of()).build();
      case GetItemRequest _ -> GetItemResponse.builder().build();
      case PutItemRequest _ -> PutItemResponse.builder().build();
      case UpdateItemRequest _ -> UpdateItemResponse.builder().build();
      case DescribeTableRequest _ -> DescribeTableResponse.builder().build();
      case DescribeTimeToLiveRequest _ -> DescribeTimeToLiveResponse.builder().build();
      default -> throw new AssertionError("Unexpected request: " + request);
    };
  }
}
