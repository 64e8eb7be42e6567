package io.delayline.testkit.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromN;
import static software.amazon.awssdk.services.dynamodb.model.AttributeValue.fromS;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementResponse;
import software.amazon.awssdk.services.dynamodb.model.ListTablesRequest;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughputExceededException;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Covers what {@code InMemoryDynamoDbIT} cannot compare with the emulator. */
class InMemoryDynamoDbTest {
  private static final String TABLE = "table";

  private Instant now = Instant.parse("2026-06-01T12:00:00Z");
  private final TableItems items = new TableItems(TABLE, () -> now, Duration.ofSeconds(1));
  private final InMemoryDynamoDb table = new InMemoryDynamoDb(items, TableBehavior.KIND);

  @Test
  void failsTheTestOnWhatItDoesNotSupport() {
    assertUnsupported(() -> table.execute(ListTablesRequest.builder().build()), "ListTables");
    assertUnsupported(() -> table.query(query().indexName("index").build()), "IndexName");
    assertUnsupported(
        () -> table.query(query().keyConditionExpression("pk > :pk").build()), "pk > :pk");
    assertUnsupported(() -> table.executeStatement(each -> each.statement("SELECT 1")), "SELECT 1");
  }

  @Test
  void skipsNothingWithShortAndEmptyPages() {
    var inA = IntStream.range(10, 25).mapToObj(i -> key("a", "" + i)).toList();
    var inB = List.of(key("b", "1"), key("b", "2"));
    var all = Stream.concat(inA.stream(), inB.stream()).toList();
    all.forEach(this::put);
    var random = new Random(1);
    TableBehavior shortPages =
        new TableBehavior() {
          @Override
          public OptionalInt shortPage(int size) {
            return random.nextInt(4) == 0
                ? OptionalInt.empty()
                : OptionalInt.of(Math.min(size, random.nextInt(3)));
          }
        };
    var client = new InMemoryDynamoDb(items, shortPages);
    QueryRequest.Builder between =
        query()
            .keyConditionExpression("pk = :pk AND sk BETWEEN :from AND :to")
            .expressionAttributeValues(
                Map.of(":pk", fromS("a"), ":from", fromS("10"), ":to", fromS("24")));

    for (int i = 0; i < 50; i++) {
      QueryRequest.Builder query = i % 2 == 0 ? query() : between;
      assertThat(client.queryPaginator(query.scanIndexForward(true).build()).items())
          .containsExactlyElementsOf(inA);
      assertThat(client.queryPaginator(query.scanIndexForward(false).build()).items())
          .containsExactlyElementsOf(inA.reversed());
      assertThat(client.scanPaginator(scan -> scan.tableName(TABLE).consistentRead(true)).items())
          .containsExactlyInAnyOrderElementsOf(all);
      assertThat(selectAll(client)).isEqualTo(all.reversed());
    }
  }

  private static List<Map<String, AttributeValue>> selectAll(InMemoryDynamoDb client) {
    var request =
        ExecuteStatementRequest.builder()
            .statement("SELECT * FROM \"table\" WHERE pk IN [?, ?, ?] ORDER BY pk DESC, sk DESC")
            .parameters(fromS("a"), fromS("c"), fromS("b"));
    List<Map<String, AttributeValue>> found = new ArrayList<>();
    ExecuteStatementResponse page;
    do {
      page = client.executeStatement(request.build());
      found.addAll(page.items());
      request.nextToken(page.nextToken());
    } while (page.nextToken() != null);
    return found;
  }

  @Test
  void throttlesABatchOnlyIfItProcessesNoEntry() {
    TableBehavior hotKey =
        new TableBehavior() {
          @Override
          public boolean admitsWrite(String partitionKey) {
            return !partitionKey.equals("hot");
          }
        };
    var client = new InMemoryDynamoDb(items, hotKey);
    BatchWriteItemRequest hot = batch(Stream.of(key("hot", "1")));

    var response = client.batchWriteItem(batch(Stream.of(key("hot", "1"), key("a", "1"))));

    assertThat(response.unprocessedItems()).isEqualTo(hot.requestItems());
    assertThatThrownBy(() -> client.batchWriteItem(hot))
        .isInstanceOf(ProvisionedThroughputExceededException.class);
    assertThat(items.select(_ -> true))
        .extracting(TableItem::attributes)
        .containsExactly(key("a", "1"));
  }

  @Test
  void readsStaleItemsUnlessTheReadIsConsistent() {
    TableBehavior stale =
        new TableBehavior() {
          @Override
          public Duration staleness() {
            return Duration.ofSeconds(1);
          }
        };
    var client = new InMemoryDynamoDb(items, stale);
    put(key("a", "old"));
    now = now.plusSeconds(1);
    items.remove(new ItemKey("a", "old"));
    put(key("a", "new"));

    assertThat(client.query(query().build()).items()).containsExactly(key("a", "old"));
    assertThat(client.query(query().consistentRead(true).build()).items())
        .containsExactly(key("a", "new"));
    now = now.plusSeconds(1);
    assertThat(client.query(query().build()).items()).containsExactly(key("a", "new"));
  }

  @Test
  void limitsItemsPagesAndBatches() {
    // The names and the key take 7 bytes.
    var largest = fromS("x".repeat(400 * 1_024 - 7));
    Stream.of("1", "2", "3").forEach(sort -> put(item(sort, "v", largest)));
    var keys = IntStream.range(0, 26).mapToObj(i -> key("b", "" + i)).toList();

    assertThatThrownBy(() -> put(item("10", "v", largest))).hasMessageContaining("409601 bytes");
    assertThatThrownBy(() -> put(key("a", "é".repeat(513)))).hasMessageContaining("1024 bytes");
    assertThat(table.queryPaginator(query().build()))
        .extracting(page -> page.items().size())
        .containsExactly(2, 1);
    assertThatThrownBy(() -> table.batchWriteItem(batch(keys.stream()))).hasMessageContaining("25");
    table.batchWriteItem(batch(keys.stream().skip(1)));
    assertThat(items.select("b")).hasSize(25);
  }

  @Test
  void keepsExpiredItemsReadable() {
    var item = item("1", "expiresAt", fromN(Long.toString(now.getEpochSecond())));
    put(item);
    now = now.plus(Duration.ofDays(30));

    assertThat(table.query(query().build()).items()).containsExactly(item);
  }

  private static void assertUnsupported(Runnable call, String name) {
    assertThatThrownBy(call::run).isInstanceOf(AssertionError.class).hasMessageContaining(name);
  }

  private void put(Map<String, AttributeValue> item) {
    table.putItem(put -> put.tableName(TABLE).item(item));
  }

  private static QueryRequest.Builder query() {
    return QueryRequest.builder()
        .tableName(TABLE)
        .keyConditionExpression("pk = :pk")
        .expressionAttributeValues(Map.of(":pk", fromS("a")));
  }

  private static BatchWriteItemRequest batch(Stream<Map<String, AttributeValue>> items) {
    var puts = items.map(item -> WriteRequest.builder().putRequest(put -> put.item(item)).build());
    return BatchWriteItemRequest.builder().requestItems(Map.of(TABLE, puts.toList())).build();
  }

  private static Map<String, AttributeValue> key(String partition, String sort) {
    return new ItemKey(partition, sort).attributes();
  }

  private static Map<String, AttributeValue> item(String sort, String name, AttributeValue value) {
    return Map.of("pk", fromS("a"), "sk", fromS(sort), name, value);
  }
}
