package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsErrors;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.Host;
import io.delayline.runtime.ManualClock;
import io.delayline.testkit.table.InMemoryDynamoDb;
import io.delayline.testkit.table.RequestExecutor;
import io.delayline.testkit.table.TableBehavior;
import io.delayline.testkit.table.TableItems;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DescribeTimeToLiveRequest;
import software.amazon.awssdk.services.dynamodb.model.DescribeTimeToLiveResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

/** A DynamoDB client that returns scripted responses in order, then those of a table in memory. */
final class StubDynamo implements RequestExecutor {
  private final Deque<Function<DynamoDbRequest, DynamoDbResponse>> script = new ArrayDeque<>();
  private final InMemoryDynamoDb table =
      new InMemoryDynamoDb(new TableItems("parked"), TableBehavior.KIND);

  final List<DynamoDbRequest> requests = new ArrayList<>();
  final SimpleMeterRegistry registry = new SimpleMeterRegistry();

  /** Returns a caller for the table "parked" that counts its calls in {@link #registry}. */
  DynamoCaller caller() {
    return new DynamoCaller(this, "parked", new DynamoMetrics(registry), Host.real());
  }

  /** Returns the stores with retries, which take no real time. */
  DynamoStores storesWithRetries() {
    var host = new FakeHost(new ManualClock(Instant.EPOCH));
    return DynamoStores.of(this, "parked", host, registry)
        .through(() -> ResourceCaller.unmonitored(host));
  }

  StubDynamo then(DynamoDbResponse response) {
    return then(request -> response);
  }

  StubDynamo then(Function<DynamoDbRequest, DynamoDbResponse> responder) {
    script.add(responder);
    return this;
  }

  /** Answers a query with its last page. */
  StubDynamo thenItems(List<Map<String, AttributeValue>> items) {
    return then(QueryResponse.builder().items(items).build());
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

  @Override
  public DynamoDbResponse execute(DynamoDbRequest request) {
    requests.add(request);
    return script.isEmpty() ? table.execute(request) : script.remove().apply(request);
  }

  @Override
  public DescribeTimeToLiveResponse describeTimeToLive(DescribeTimeToLiveRequest request) {
    return (DescribeTimeToLiveResponse) execute(request);
  }
}
