package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.ApplicationId;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

/** A throttled page does not discard the pages before it. */
class PaginationRetryTest {
  private static final Map<String, AttributeValue> KEY = Map.of("sk", AttributeValue.fromS("a"));

  private final StubDynamo dynamo = new StubDynamo();

  @BeforeEach
  void throttleTheSecondPageOnce() {
    dynamo.then(QueryResponse.builder().items(List.of()).lastEvaluatedKey(KEY).build());
    dynamo.fail(StubDynamo.error(400, "ThrottlingException"));
    dynamo.thenItems(List.of());
  }

  @Test
  void markerQueryResumesAtTheThrottledPage() {
    MarkerRange.all(new MarkerShard(1, 0))
        .readAll(dynamo.storesWithRetries().markerStore(), _ -> {});
    var key = TableAttributes.key("cancel#1#0", "a");
    assertThat(startKeys()).containsExactly(Map.of(), key, key);
  }

  @Test
  void backlogQueryResumesAtTheThrottledPage() {
    new DynamoBacklogStore(dynamo.caller()).read(0, Long.MAX_VALUE);
    assertThat(startKeys()).containsExactly(Map.of(), KEY, KEY);
  }

  @Test
  void indexQueryResumesAtTheThrottledPage() {
    new DynamoIdIndexStore(dynamo.caller())
        .entriesOf(new IndexKey("orders", new ApplicationId("42")), 10);
    assertThat(startKeys()).containsExactly(Map.of(), KEY, KEY);
  }

  @Test
  void seriesListResumesAtTheThrottledShard() {
    dynamo.fail(StubDynamo.error(400, "ThrottlingException"));
    new DynamoIdIndexStore(dynamo.caller()).list(Optional.empty(), Optional.empty(), 10);
    assertThat(dynamo.requests)
        .extracting(query -> ((QueryRequest) query).expressionAttributeValues().get(":pk"))
        .extracting(AttributeValue::s)
        .startsWith("series1#0", "series1#0", "series1#0", "series1#1", "series1#1", "series1#2")
        .hasSize(SeriesStore.LIST_SHARDS + 3);
  }

  @Test
  void cursorQueryResumesAtTheThrottledPage() {
    new DynamoCheckpointStore(dynamo.caller()).cursorItems();
    assertThat(startKeys()).containsExactly(Map.of(), KEY, KEY);
  }

  /** A missing chunk means that its record was delivered. */
  @Test
  void chunkIsMissingOnlyAfterTheLastPage() {
    var chunks = new DynamoChunkStore(dynamo.caller());
    assertThat(chunks.read(new ChunkKey("id", 0))).isEmpty();
    assertThat(startKeys()).containsExactly(Map.of(), KEY, KEY);
  }

  private List<Map<String, AttributeValue>> startKeys() {
    return dynamo.requests.stream()
        .map(query -> ((QueryRequest) query).exclusiveStartKey())
        .toList();
  }
}
