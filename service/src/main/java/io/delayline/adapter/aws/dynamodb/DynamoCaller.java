package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.AwsBatchExecutor;
import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.adapter.aws.BatchOutcomes;
import io.delayline.model.CallRefusedException;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.resilience.CallRetrier;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbEnhancedClient;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.enhanced.dynamodb.Expression;
import software.amazon.awssdk.enhanced.dynamodb.TableSchema;
import software.amazon.awssdk.enhanced.dynamodb.model.PutItemEnhancedRequest;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ReturnValue;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/**
 * Makes calls to one DynamoDB table, records their metrics, and translates SDK failures into {@link
 * ServiceUnavailableException}.
 */
record DynamoCaller(DynamoDbClient dynamo, String table, DynamoMetrics metrics, Host host) {
  /** Makes a call. A failed condition is rethrown unchanged. */
  <R> R call(AwsAction action, Supplier<R> call) {
    metrics.calls().called(action);
    return invoke(action, call);
  }

  private <R> R invoke(AwsAction action, Supplier<R> call) {
    try {
      return metrics.countingThrottles(action, call);
    } catch (ConditionalCheckFailedException e) {
      throw e;
    } catch (RuntimeException e) {
      metrics.calls().failed(action, 1);
      String why = action.call() + ": " + AwsErrorClassifier.describe(e);
      if (AwsErrorClassifier.isThrottled(e)) {
        throw new ThrottledException("The table '" + table + "' is throttled: " + why, e);
      }
      String message = "The table '" + table + "' is unavailable: " + why;
      throw AwsErrorClassifier.hasCode(e, AwsErrorClassifier.DENIED)
          ? new CallRefusedException(message, e)
          : new ServiceUnavailableException(message, e);
    }
  }

  /** Reads an item with strong consistency. */
  GetItemResponse get(AwsAction action, Map<String, AttributeValue> key) {
    GetItemRequest request =
        GetItemRequest.builder()
            .tableName(table)
            .key(key)
            .consistentRead(true)
            .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
            .build();
    GetItemResponse response = call(action, () -> dynamo.getItem(request));
    metrics.read(action, response.consumedCapacity());
    return response;
  }

  /** A strongly consistent query for a whole partition. */
  static QueryRequest.Builder partitionQuery(String partitionKey) {
    return QueryRequest.builder()
        .consistentRead(true)
        .keyConditionExpression("#pk = :pk")
        .expressionAttributeNames(Map.of("#pk", TableAttributes.PK))
        .expressionAttributeValues(Map.of(":pk", TableAttributes.text(partitionKey)));
  }

  /** A strongly consistent query for the items whose sort key starts with the prefix. */
  static QueryRequest.Builder prefixQuery(String partitionKey, String prefix) {
    return QueryRequest.builder()
        .consistentRead(true)
        .keyConditionExpression("#pk = :pk AND begins_with(#sk, :sk)")
        .expressionAttributeNames(Map.of("#pk", TableAttributes.PK, "#sk", TableAttributes.SK))
        .expressionAttributeValues(
            Map.of(":pk", TableAttributes.text(partitionKey), ":sk", TableAttributes.text(prefix)));
  }

  /** Reads a page. The cost of an empty page is attributed to {@link CallPurpose#whenEmpty}. */
  QueryResponse page(CallPurpose purpose, QueryRequest.Builder query) {
    AwsAction read = DynamoAction.QUERY.withPurpose(purpose.whenEmpty());
    try {
      QueryResponse page = invoke(read, () -> completePage(query));
      if (!page.items().isEmpty()) {
        read = DynamoAction.QUERY.withPurpose(purpose);
      }
      metrics.read(read, page.consumedCapacity());
      return page;
    } finally {
      metrics.calls().called(read);
    }
  }

  /** Reads a page, and attributes its cost to the action even if the page is empty. */
  QueryResponse page(AwsAction read, QueryRequest.Builder query) {
    QueryResponse page = call(read, () -> completePage(query));
    metrics.read(read, page.consumedCapacity());
    return page;
  }

  /**
   * Reads all pages. Only a missing last evaluated key ends a query, and an empty page does not.
   */
  void forEachItem(
      CallPurpose purpose,
      QueryRequest.Builder query,
      Consumer<Map<String, AttributeValue>> visitor) {
    Map<String, AttributeValue> after = Map.of();
    do {
      QueryResponse page = retryUnlessFirstPage(after, () -> page(purpose, query));
      page.items().forEach(visitor);
      after = page.lastEvaluatedKey();
      query.exclusiveStartKey(after);
    } while (!after.isEmpty());
  }

  /**
   * A complete response always has an item list, even an empty one. Mistaking a truncated response
   * for an empty page would skip rows.
   *
   * @throws IllegalStateException if the list is missing
   */
  private QueryResponse completePage(QueryRequest.Builder query) {
    query.tableName(table).returnConsumedCapacity(ReturnConsumedCapacity.TOTAL);
    QueryResponse response = dynamo.query(query.build());
    if (!response.hasItems()) {
      throw new IllegalStateException("truncated response: Items is missing");
    }
    return response;
  }

  /** Binds a schema to the table, without the SDK's versioning and counter extensions. */
  <T> DynamoDbTable<T> bind(TableSchema<T> schema) {
    return DynamoDbEnhancedClient.builder()
        .dynamoDbClient(dynamo)
        .extensions(List.of())
        .build()
        .table(table, schema);
  }

  /** Makes a write of one item, and returns its outcome instead of throwing. */
  SendOutcome tryWrite(AwsAction action, Supplier<ConsumedCapacity> write) {
    return batches()
        .call(
            action,
            () -> {
              try {
                metrics.wrote(action, metrics.countingThrottles(action, write));
              } catch (ConditionalCheckFailedException e) {
                // The item is not the one that the write was meant for, so nothing remains to be
                // done.
              }
            });
  }

  private AwsBatchExecutor batches() {
    return new AwsBatchExecutor(metrics.calls(), DynamoErrorCodes.CLASSIFIER);
  }

  /** Returns false if there is a condition that did not hold. */
  <T> boolean put(
      AwsAction action, DynamoDbTable<T> items, T item, @Nullable Expression condition) {
    Consumer<PutItemEnhancedRequest.Builder<T>> request =
        put ->
            put.item(item)
                .conditionExpression(condition)
                .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL);
    return write(action, () -> items.putItemWithResponse(request).consumedCapacity());
  }

  /**
   * Writes up to 25 items in one call, and returns their outcomes in order. DynamoDB rejects a
   * batch that repeats a key. Such a batch is then written item by item, in order.
   */
  List<SendOutcome> putAll(AwsAction action, List<Map<String, AttributeValue>> items) {
    return writeAll(
        action,
        items.stream()
            .map(item -> WriteRequest.builder().putRequest(put -> put.item(item)).build())
            .toList());
  }

  /** Like {@link #putAll}, for deletes. */
  List<SendOutcome> deleteAll(AwsAction action, List<Map<String, AttributeValue>> keys) {
    return writeAll(
        action,
        keys.stream()
            .map(key -> WriteRequest.builder().deleteRequest(delete -> delete.key(key)).build())
            .toList());
  }

  private List<SendOutcome> writeAll(AwsAction action, List<WriteRequest> requests) {
    return batches().call(action, requests, batch -> batchWrite(action, batch));
  }

  /**
   * A complete response always has UnprocessedItems, even if empty, which repeats each unprocessed
   * request. Without that field, all outcomes are unknown.
   */
  private List<SendOutcome> batchWrite(AwsAction action, List<WriteRequest> requests) {
    BatchWriteItemResponse response =
        metrics.countingThrottles(
            action,
            () ->
                dynamo.batchWriteItem(request ->
                    request
                        .requestItems(Map.of(table, requests))
                        .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)));
    response.consumedCapacity().forEach(used -> metrics.wrote(action, used));
    if (response.hasUnprocessedItems() && response.unprocessedItems().isEmpty()) {
      return Collections.nCopies(requests.size(), SendOutcome.ACKNOWLEDGED);
    }
    List<WriteRequest> unprocessed =
        response.unprocessedItems().values().stream().flatMap(List::stream).toList();
    metrics.unprocessed(action, unprocessed.size());
    BatchOutcomes<Map<String, AttributeValue>> result =
        new BatchOutcomes<>(
            requests.stream().map(DynamoCaller::key).toList(),
            response.hasUnprocessedItems()
                ? SendOutcome.ACKNOWLEDGED
                : SendOutcome.unknownOutcome("truncated response: UnprocessedItems is missing"));
    unprocessed.forEach(
        request -> result.set(key(request), SendOutcome.notApplied("left unprocessed")));
    return result.outcomes();
  }

  private static Map<String, AttributeValue> key(WriteRequest request) {
    return request.putRequest() == null
        ? request.deleteRequest().key()
        : ParkedRowItemMapper.keyOf(request.putRequest().item());
  }

  /** Returns false if the request has a condition that did not hold. */
  boolean update(AwsAction action, UpdateItemRequest.Builder request) {
    request.tableName(table).returnConsumedCapacity(ReturnConsumedCapacity.TOTAL);
    return write(action, () -> dynamo.updateItem(request.build()).consumedCapacity());
  }

  /** Returns the item after the update; empty if the request's condition did not hold. */
  Optional<Map<String, AttributeValue>> updateAndGet(
      AwsAction action, UpdateItemRequest.Builder request) {
    request
        .tableName(table)
        .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
        .returnValues(ReturnValue.ALL_NEW);
    try {
      UpdateItemResponse response = call(action, () -> dynamo.updateItem(request.build()));
      metrics.wrote(action, response.consumedCapacity());
      return Optional.of(response.attributes());
    } catch (ConditionalCheckFailedException e) {
      return Optional.empty();
    }
  }

  void delete(AwsAction action, Map<String, AttributeValue> key) {
    DeleteItemRequest request =
        DeleteItemRequest.builder()
            .tableName(table)
            .key(key)
            .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
            .build();
    write(action, () -> dynamo.deleteItem(request).consumedCapacity());
  }

  private boolean write(AwsAction action, Supplier<ConsumedCapacity> write) {
    try {
      metrics.wrote(action, call(action, write));
      return true;
    } catch (ConditionalCheckFailedException e) {
      return false;
    }
  }

  /**
   * Reads one page of a paginated query, and retries it unless it is the first. The caller of the
   * port can only retry the whole query, which rarely succeeds if it has many pages.
   *
   * @param startKey the query's exclusive start key; empty for the first page
   */
  QueryResponse retryUnlessFirstPage(
      Map<String, AttributeValue> startKey, Supplier<QueryResponse> page) {
    return startKey.isEmpty()
        ? page.get()
        : new CallRetrier(host, CallRetrier.Policy.STANDARD).get(page);
  }
}
