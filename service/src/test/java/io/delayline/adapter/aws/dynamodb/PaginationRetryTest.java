package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.cancel.CancelMarkerKey;
import io.delayline.cancel.MarkerRange;
import io.delayline.resilience.ResilientMarkerStore;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

/** A throttled page does not discard the pages before it. */
class PaginationRetryTest {
  private static final Map<String, AttributeValue> KEY = Map.of("sk", AttributeValue.fromS("a"));

  private final StubDynamo dynamo = new StubDynamo();
  private final DynamoMetrics metrics = new DynamoMetrics(new SimpleMeterRegistry());

  @BeforeEach
  void throttleTheSecondPageOnce() {
    dynamo.then(QueryResponse.builder().items(List.of()).lastEvaluatedKey(KEY).build());
    dynamo.fail(StubDynamo.error(400, "ThrottlingException"));
    dynamo.then(QueryResponse.builder().items(List.of()).build());
  }

  @Test
  void markerQueryResumesAtTheThrottledPage() {
    var store = new DynamoMarkerStore(new DynamoCaller(dynamo, "parked", metrics));
    var host = new FakeHost(new ManualClock(Instant.EPOCH));
    MarkerRange.all(new CancelMarkerKey(1, 0))
        .readAll(new ResilientMarkerStore(store, ResourceCaller.unmonitored(host)), _ -> {});
    var key = TableAttributes.key("cancel#1#0", "a");
    assertThat(startKeys()).containsExactly(Map.of(), key, key);
  }

  @Test
  void backlogQueryResumesAtTheThrottledPage() {
    new DynamoBacklogStore(new DynamoCaller(dynamo, "parked", metrics)).read(0, Long.MAX_VALUE);
    assertThat(startKeys()).containsExactly(Map.of(), KEY, KEY);
  }

  private List<Map<String, AttributeValue>> startKeys() {
    return dynamo.requests.stream()
        .map(query -> ((QueryRequest) query).exclusiveStartKey())
        .toList();
  }
}
