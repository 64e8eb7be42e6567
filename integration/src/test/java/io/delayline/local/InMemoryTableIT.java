package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.MarkerStoreContract;
import io.delayline.testkit.InMemoryTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Runs the cancel marker contract, and the calls of the id index, against the benchmark table. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class InMemoryTableIT extends MarkerStoreContract {
  private static final String TABLE = "table";

  @TempDir private static Path directory;
  private static DynamoTableFixture tables;

  private MarkerStore store;

  @BeforeAll
  static void start() {
    tables = new DynamoTableFixture(directory);
  }

  @AfterAll
  static void stop() {
    tables.close();
  }

  @BeforeEach
  void freshTable() {
    tables.server.fault(new InMemoryTable(Duration.ZERO));
    store = tables.create().markerStore();
  }

  @Override
  protected MarkerStore store() {
    return store;
  }

  @Test
  void pagesThroughARangeInBothDirections() {
    try (DynamoDbClient client = Tables.client(tables.server)) {
      List<WriteRequest> puts =
          Stream.of("c", "a", "e", "b", "d")
              .map(sortKey -> WriteRequest.builder().putRequest(put -> put.item(key(sortKey))))
              .map(WriteRequest.Builder::build)
              .toList();
      client.batchWriteItem(batch -> batch.requestItems(Map.of(TABLE, puts)));
      QueryRequest.Builder range =
          QueryRequest.builder()
              .tableName(TABLE)
              .limit(2)
              .keyConditionExpression("#pk = :pk AND #sk BETWEEN :from AND :to")
              .expressionAttributeNames(Map.of("#pk", "pk", "#sk", "sk"))
              .expressionAttributeValues(
                  Map.of(":pk", text("id"), ":from", text("b"), ":to", text("d")));
      assertThat(client.queryPaginator(range.build()).items())
          .containsExactly(key("b"), key("c"), key("d"));
      assertThat(client.query(range.scanIndexForward(false).build()).items())
          .containsExactly(key("d"), key("c"));
    }
  }

  @Test
  void rejectsWhatItDoesNotImplement() {
    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThatThrownBy(() ->
              client.updateItem(
                  update -> update.tableName(TABLE).key(key("a")).updateExpression("REMOVE at")))
          .hasMessageContaining("Not supported: REMOVE at");
      assertThatThrownBy(() -> client.scan(scan -> scan.tableName(TABLE)))
          .hasMessageContaining("Not supported: Scan");
    }
  }

  private static Map<String, AttributeValue> key(String sortKey) {
    return Map.of("pk", text("id"), "sk", text(sortKey));
  }

  private static AttributeValue text(String value) {
    return AttributeValue.fromS(value);
  }
}
