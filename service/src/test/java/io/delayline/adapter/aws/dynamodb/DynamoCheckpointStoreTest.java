package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.TableAttributes.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.aws.AwsErrors;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.runtime.MeterNames;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

class DynamoCheckpointStoreTest {
  private static final AttributeValue PK = AttributeValue.fromS("control");
  private static final AttributeValue FRONTIER = AttributeValue.fromS("frontier");

  private final StubDynamo dynamo = new StubDynamo();
  private final DynamoCheckpointStore checkpoints = new DynamoCheckpointStore(dynamo.caller());

  @Test
  void readsTheFrontierConsistently() {
    assertThat(checkpoints.frontier()).isEmpty();
    checkpoints.createFrontier(new Frontier(1_000, 16));
    assertThat(checkpoints.frontier()).contains(new Frontier(1_000, 16));
    GetItemRequest request = dynamo.last(GetItemRequest.class);
    assertThat(request.consistentRead()).isTrue();
    assertThat(request.key()).isEqualTo(Map.of("pk", PK, "sk", FRONTIER));
  }

  @Test
  void createsItemsOnlyIfAbsent() {
    assertThat(checkpoints.createFrontier(new Frontier(1_000, 16))).isTrue();
    PutItemRequest request = dynamo.last(PutItemRequest.class);
    assertThat(request.conditionExpression()).isEqualTo("attribute_not_exists(#pk)");
    assertThat(request.expressionAttributeNames()).isEqualTo(Map.of("#pk", "pk"));
    assertThat(request.hasExpressionAttributeValues()).isFalse();
    assertThat(request.item())
        .isEqualTo(Map.of("pk", PK, "sk", FRONTIER, "second", number(1_000), "shards", number(16)));
    assertThat(checkpoints.createCursor(3, new Cursor(1_000, "k"))).isTrue();
    assertThat(dynamo.last(PutItemRequest.class).item())
        .isEqualTo(
            Map.of(
                "pk", PK,
                "sk", AttributeValue.fromS("cursor#3"),
                "second", number(1_000),
                "after", AttributeValue.fromS("k")));
  }

  @Test
  void raisesAttributeOnlyIfLower() {
    checkpoints.createFrontier(new Frontier(1_000, 16));
    assertThat(checkpoints.raiseFrontier(1_060)).isTrue();
    assertRaises("second", 1_060);
    assertThat(checkpoints.raiseShards(32)).isTrue();
    assertRaises("shards", 32);
  }

  private void assertRaises(String attribute, long value) {
    UpdateItemRequest request = dynamo.last(UpdateItemRequest.class);
    assertThat(request.key()).isEqualTo(Map.of("pk", PK, "sk", FRONTIER));
    assertThat(request.conditionExpression()).isEqualTo("#number < :number");
    assertThat(request.updateExpression()).isEqualTo("SET #number = :number");
    assertThat(request.expressionAttributeNames()).isEqualTo(Map.of("#number", attribute));
    assertThat(request.expressionAttributeValues()).isEqualTo(Map.of(":number", number(value)));
  }

  @Test
  void movesCursorConditionally() {
    checkpoints.createCursor(3, Cursor.at(1_000));
    assertThat(checkpoints.moveCursor(3, Cursor.at(1_000), new Cursor(1_000, "k"))).isTrue();
    PutItemRequest first = dynamo.last(PutItemRequest.class);
    assertThat(first.conditionExpression())
        .isEqualTo("#second = :second AND attribute_not_exists(#after)");
    assertThat(first.expressionAttributeValues()).isEqualTo(Map.of(":second", number(1_000)));
    assertThat(checkpoints.moveCursor(3, new Cursor(1_000, "k"), Cursor.at(1_001))).isTrue();
    PutItemRequest second = dynamo.last(PutItemRequest.class);
    assertThat(second.conditionExpression()).isEqualTo("#second = :second AND #after = :after");
    assertThat(second.expressionAttributeNames())
        .isEqualTo(Map.of("#second", "second", "#after", "after"));
    assertThat(second.expressionAttributeValues())
        .isEqualTo(Map.of(":second", number(1_000), ":after", AttributeValue.fromS("k")));
    assertThat(second.item()).isEqualTo(cursor(3, 1_001));
  }

  @Test
  void returnsFalseWhenConditionFails() {
    checkpoints.createFrontier(new Frontier(1, 1));
    checkpoints.createCursor(0, Cursor.at(5));
    assertThat(checkpoints.createFrontier(new Frontier(1, 1))).isFalse();
    assertThat(checkpoints.createCursor(0, Cursor.at(1))).isFalse();
    assertThat(checkpoints.raiseFrontier(1)).isFalse();
    assertThat(checkpoints.raiseShards(1)).isFalse();
    assertThat(checkpoints.moveCursor(0, Cursor.at(1), Cursor.at(2))).isFalse();
    assertThat(dynamo.registry.find(MeterNames.DYNAMODB_FAILURES).counters()).isEmpty();
  }

  @Test
  void reportsFailuresWithTableAndOperation() {
    assertFails(checkpoints::frontier, "GetItem");
    assertFails(() -> checkpoints.cursor(0), "GetItem");
    assertFails(() -> checkpoints.createFrontier(new Frontier(1, 1)), "PutItem");
    assertFails(() -> checkpoints.createCursor(0, Cursor.at(1)), "PutItem");
    assertFails(() -> checkpoints.moveCursor(0, Cursor.at(1), Cursor.at(2)), "PutItem");
    assertFails(() -> checkpoints.raiseFrontier(1), "UpdateItem");
    assertFails(() -> checkpoints.raiseShards(1), "UpdateItem");
    assertFails(checkpoints::cursors, "Query");
  }

  private void assertFails(Runnable call, String name) {
    dynamo
        .fail(StubDynamo.error(400, "ThrottlingException"))
        .fail(StubDynamo.error(400, "ValidationException"))
        .fail(AwsErrors.timedOut());
    int before = dynamo.requests.size();
    for (int i = 0; i < 3; i++) {
      assertThatExceptionOfType(ServiceUnavailableException.class)
          .isThrownBy(call::run)
          .withMessageContaining("'parked'")
          .withMessageContaining(name);
    }
    assertThat(dynamo.requests).hasSize(before + 3);
  }

  @Test
  void readsCursorPagesPastAnEmptyPage() {
    Map<String, AttributeValue> last = Map.of("pk", PK, "sk", AttributeValue.fromS("cursor#10"));
    dynamo
        .then(QueryResponse.builder().items(List.of(cursor(10, 5))).lastEvaluatedKey(last).build())
        .then(QueryResponse.builder().items(List.of()).lastEvaluatedKey(last).build())
        .thenItems(List.of(cursor(2, 7)));
    assertThat(checkpoints.cursors()).isEqualTo(Map.of(10, Cursor.at(5), 2, Cursor.at(7)));
    assertThat(dynamo.requests).hasSize(3);
    QueryRequest request = dynamo.last(QueryRequest.class);
    assertThat(request.exclusiveStartKey()).isEqualTo(last);
    assertThat(request.consistentRead())
        .as("an eventually consistent read may miss a cursor")
        .isTrue();
    assertThat(((QueryRequest) dynamo.requests.getFirst()).hasExclusiveStartKey()).isFalse();
  }

  @Test
  void rejectsTruncatedCursorResponse() {
    dynamo.then(QueryResponse.builder().build());
    assertThatExceptionOfType(ServiceUnavailableException.class).isThrownBy(checkpoints::cursors);
  }

  private static Map<String, AttributeValue> cursor(int shard, long second) {
    return Map.of(
        "pk", PK, "sk", AttributeValue.fromS("cursor#" + shard), "second", number(second));
  }
}
