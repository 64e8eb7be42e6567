package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsErrors;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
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
final class StubDynamo implements DynamoDbClient {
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

  private <R extends DynamoDbResponse> R respond(DynamoDbRequest request, R empty) {
    requests.add(request);
    Function<DynamoDbRequest, DynamoDbResponse> responder = script.poll();
    @SuppressWarnings("unchecked") // a scripted response of the wrong type fails the test
    R response = responder == null ? empty : (R) responder.apply(request);
    return response;
  }

  @Override
  public BatchWriteItemResponse batchWriteItem(BatchWriteItemRequest request) {
    return respond(request, BatchWriteItemResponse.builder().unprocessedItems(Map.of()).build());
  }

  @Override
  public DeleteItemResponse deleteItem(DeleteItemRequest request) {
    return respond(request, DeleteItemResponse.builder().build());
  }

  @Override
  public QueryResponse query(QueryRequest request) {
    return respond(request, QueryResponse.builder().items(List.of()).build());
  }

  @Override
  public ExecuteStatementResponse executeStatement(ExecuteStatementRequest request) {
    return respond(request, ExecuteStatementResponse.builder().items(List.of()).build());
  }

  @Override
  public GetItemResponse getItem(GetItemRequest request) {
    return respond(request, GetItemResponse.builder().build());
  }

  @Override
  public PutItemResponse putItem(PutItemRequest request) {
    return respond(request, PutItemResponse.builder().build());
  }

  @Override
  public UpdateItemResponse updateItem(UpdateItemRequest request) {
    return respond(request, UpdateItemResponse.builder().build());
  }

  @Override
  public DescribeTableResponse describeTable(DescribeTableRequest request) {
    return respond(request, DescribeTableResponse.builder().build());
  }

  @Override
  public DescribeTimeToLiveResponse describeTimeToLive(DescribeTimeToLiveRequest request) {
    return respond(request, DescribeTimeToLiveResponse.builder().build());
  }

  @Override
  public String serviceName() {
    return "dynamodb";
  }

  @Override
  public void close() {}
}
