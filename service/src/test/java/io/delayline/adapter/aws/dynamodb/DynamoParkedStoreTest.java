package io.delayline.adapter.aws.dynamodb;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.aws.AwsErrors;
import io.delayline.codec.SampleMessages;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.ParkedStore.MalformedItem;
import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.runtime.MeterNames;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.DeleteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

class DynamoParkedStoreTest {
  private static final RowPartitionKey KEY = new RowPartitionKey(1_780_315_200L, 3);
  private static final AttributeValue PK = AttributeValue.fromS("1780315200#3");
  private static final ParkedRow ROW =
      new ParkedRow(
          KEY,
          "a",
          Instant.ofEpochSecond(KEY.second()),
          1,
          SampleMessages.bundle(SampleMessages.message(1, SampleMessages.NOON, 20)),
          Instant.ofEpochSecond(KEY.second()),
          42);

  private final StubDynamo dynamo = new StubDynamo();
  private final DynamoParkedStore store = new DynamoParkedStore(dynamo.caller());
  private final ParkedStore retrying = dynamo.storesWithRetries().parkedStore();

  @Test
  void rollsBackOnlyIfStampMatches() {
    assertThat(store.rollBack(ROW)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    DeleteItemRequest request = dynamo.last(DeleteItemRequest.class);
    assertThat(request.key()).isEqualTo(Map.of("pk", PK, "sk", AttributeValue.fromS("a")));
    assertThat(request.conditionExpression()).isEqualTo("#stamp = :stamp");
    assertThat(request.expressionAttributeNames()).isEqualTo(Map.of("#stamp", "stamp"));
    assertThat(request.expressionAttributeValues())
        .isEqualTo(Map.of(":stamp", AttributeValue.fromN("42")));
  }

  @Test
  void rollbackSucceedsForDeletedOrOverwrittenRow() {
    assertThat(store.rollBack(ROW)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(dynamo.requests).hasSize(1);
    assertThat(dynamo.registry.find(MeterNames.DYNAMODB_FAILURES).counters()).isEmpty();
  }

  @Test
  void retriesRollbackUpToTheLimit() {
    dynamo.fail(AwsErrors.timedOut()).fail(StubDynamo.error(400, "ThrottlingException"));
    assertThat(retrying.rollBack(ROW)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(count(MeterNames.DYNAMODB_THROTTLES, "DeleteItem")).isEqualTo(1);
    assertThat(count(MeterNames.DYNAMODB_FAILURES, "DeleteItem")).isEqualTo(2);
    Collections.nCopies(12, AwsErrors.timedOut()).forEach(dynamo::fail);
    assertThat(retrying.rollBack(ROW)).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(dynamo.requests).hasSize(3 + 12);
  }

  @Test
  void readsAKeyConsistently() {
    dynamo.then(
        QueryResponse.builder()
            .items(List.of(item("a", new byte[] {1, 2}), item("b", new byte[] {1, 3, 4})))
            .consumedCapacity(ConsumedCapacity.builder().capacityUnits(1.5).build())
            .build());
    RowPage page = store.read(KEY, Optional.empty());
    assertThat(page.next()).isEmpty();
    assertThat(page.rows()).extracting(StoredItem::sortKey).containsExactly("a", "b");
    assertThat(((StoredRow) page.rows().get(1)).bundle().bytes()).containsExactly(1, 3, 4);
    QueryRequest request = dynamo.last(QueryRequest.class);
    assertThat(request.tableName()).isEqualTo("parked");
    assertThat(request.consistentRead()).isTrue();
    assertThat(request.keyConditionExpression()).isEqualTo("#pk = :pk");
    assertThat(request.expressionAttributeValues()).isEqualTo(Map.of(":pk", PK));
    assertThat(request.hasExclusiveStartKey()).isFalse();
    assertThat(count(MeterNames.DYNAMODB_READ_UNITS, "Query")).isEqualTo(1.5);
  }

  @Test
  void readFirstRequestsOneRow() {
    assertThat(store.readFirst(KEY)).isEqualTo(new RowPage(List.of(), Optional.empty()));
    assertThat(dynamo.last(QueryRequest.class).limit()).isEqualTo(1);
    assertThat(dynamo.last(QueryRequest.class).consistentRead()).isTrue();
  }

  @Test
  void emptyPageCanHaveNextKey() {
    dynamo.then(
        QueryResponse.builder()
            .items(List.of())
            .lastEvaluatedKey(Map.of("pk", PK, "sk", AttributeValue.fromS("k")))
            .build());
    assertThat(store.read(KEY, Optional.of("j")))
        .isEqualTo(new RowPage(List.of(), Optional.of("k")));
    assertThat(dynamo.last(QueryRequest.class).exclusiveStartKey())
        .isEqualTo(Map.of("pk", PK, "sk", AttributeValue.fromS("j")));
  }

  /** Mistaking a truncated response for an empty page would let the cursor skip rows. */
  @Test
  void rejectsTruncatedQueryResponse() {
    dynamo.then(QueryResponse.builder().build());
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> store.read(KEY, Optional.empty()))
        .withMessageContaining("Items is missing");
    assertThat(count(MeterNames.DYNAMODB_FAILURES, "Query")).isEqualTo(1);
  }

  @Test
  void returnsMalformedItemsAlongsideRows() {
    Map<String, AttributeValue> strange =
        Map.of(
            "pk", PK,
            "sk", AttributeValue.fromS("b"),
            "bundle", AttributeValue.fromS("text"),
            "n", AttributeValue.fromN("1.50"),
            "bytes", AttributeValue.fromB(SdkBytes.fromByteArray(new byte[] {-1})),
            "list",
                AttributeValue.fromL(
                    List.of(AttributeValue.fromNul(true), AttributeValue.fromBool(true))),
            "map", AttributeValue.fromM(Map.of("x", AttributeValue.fromSs(List.of("y")))));
    dynamo.thenItems(List.of(item("a", new byte[] {1, 2}), strange, item("c", new byte[] {1})));
    List<StoredItem> rows = store.read(KEY, Optional.empty()).rows();
    assertThat(rows).extracting(StoredItem::sortKey).containsExactly("a", "b", "c");
    assertThat(rows.get(0)).isInstanceOf(StoredRow.class);
    assertThat(text(rows.get(1)))
        .isEqualTo(
            "{\"bundle\":\"text\",\"bytes\":\"/w==\",\"list\":[null,true],"
                + "\"map\":{\"x\":[\"y\"]},\"n\":\"1.50\",\"pk\":\"1780315200#3\",\"sk\":\"b\"}");
    assertThat(((MalformedItem) rows.get(1)).reason()).contains("bundle");
    assertThat(text(rows.get(2))).contains("\"bundle\":\"AQ==\"");
  }

  @Test
  void truncatesMalformedItemContent() {
    Map<String, AttributeValue> item =
        Map.of(
            "pk",
            PK,
            "sk",
            AttributeValue.fromS("a"),
            "x",
            AttributeValue.fromS("x".repeat(400_000)));
    dynamo.thenItems(List.of(item));
    assertThat(text(store.read(KEY, Optional.empty()).rows().getFirst()))
        .startsWith("{\"pk\":")
        .hasSize(256 * 1024);
  }

  private static String text(StoredItem stored) {
    return new String(((MalformedItem) stored).content(), UTF_8);
  }

  @Test
  void reportsFailedReadWithTableAndOperation() {
    assertReadFails(StubDynamo.error(400, "ProvisionedThroughputExceededException"));
    assertReadFails(StubDynamo.error(400, "ThrottlingException"));
    assertReadFails(StubDynamo.error(400, "RequestLimitExceeded"));
    assertReadFails(StubDynamo.error(400, "ResourceNotFoundException"));
    assertReadFails(StubDynamo.error(500, "InternalServerError"));
    assertReadFails(AwsErrors.timedOut());
    assertThat(count(MeterNames.DYNAMODB_CALLS, "Query")).isEqualTo(6);
    assertThat(count(MeterNames.DYNAMODB_FAILURES, "Query")).isEqualTo(6);
    assertThat(count(MeterNames.DYNAMODB_THROTTLES, "Query")).isEqualTo(3);
  }

  private void assertReadFails(RuntimeException failure) {
    dynamo.fail(failure);
    assertThatExceptionOfType(ServiceUnavailableException.class)
        .isThrownBy(() -> store.read(KEY, Optional.empty()))
        .withMessageContaining("'parked'")
        .withMessageContaining("Query");
  }

  @Test
  void attributesEmptyReadsToIdle() {
    store.read(KEY, Optional.empty());
    store.put(List.of(ROW));
    store.readFirst(KEY);
    for (String meter : List.of(MeterNames.DYNAMODB_CALLS, MeterNames.DYNAMODB_READ_UNITS)) {
      assertThat(dynamo.registry.get(meter).tag("purpose", "idle").counter().count()).isEqualTo(1);
      assertThat(dynamo.registry.get(meter).tag("purpose", "promotion").counter().count())
          .isEqualTo(1);
    }
  }

  private static Map<String, AttributeValue> item(String sortKey, byte[] bundle) {
    return Map.of(
        "pk", PK,
        "sk", AttributeValue.fromS(sortKey),
        "bundle", AttributeValue.fromB(SdkBytes.fromByteArray(bundle)));
  }

  private double count(String meter, String action) {
    return dynamo.registry.get(meter).tag("action", action).counter().count();
  }
}
