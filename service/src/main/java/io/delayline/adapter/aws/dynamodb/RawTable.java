package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.Function;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;

/**
 * Calls to a table that no store offers, for a recovery. Each method makes one attempt, and throws
 * {@link io.delayline.model.ServiceUnavailableException} if it fails. Thread-safe.
 */
public final class RawTable {
  private final DynamoCaller calls;

  public RawTable(DynamoClients clients, String name, MeterRegistry registry) {
    this(clients.client(), name, registry);
  }

  public RawTable(DynamoDbClient client, String name, MeterRegistry registry) {
    this.calls = new DynamoCaller(client, name, new DynamoMetrics(registry), Host.real());
  }

  public String name() {
    return calls.table();
  }

  /** Makes any call, with the same metrics and error messages as the stores. */
  public <R> R call(AwsAction action, Function<DynamoDbClient, R> call) {
    return calls.call(action, () -> call.apply(calls.dynamo()));
  }

  /** Deletes the frontier and then all cursors, including malformed ones. */
  public void deleteCheckpoint() {
    calls.delete(DynamoAction.DELETE, CheckpointItemMapper.frontierKey());
    var query = DynamoCaller.prefixQuery(TableAttributes.CONTROL, TableAttributes.CURSOR);
    QueryResponse page;
    do {
      page = calls.page(DynamoAction.QUERY, query);
      page.items()
          .forEach(item -> calls.delete(DynamoAction.DELETE, ParkedRowItemMapper.keyOf(item)));
      query.exclusiveStartKey(page.lastEvaluatedKey());
    } while (!page.lastEvaluatedKey().isEmpty());
  }

  public void deletePurgeRules() {
    calls.delete(DynamoAction.DELETE, DynamoPurgeStore.KEY);
  }
}
