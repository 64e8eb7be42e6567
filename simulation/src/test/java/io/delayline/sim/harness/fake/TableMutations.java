package io.delayline.sim.harness.fake;

import static io.delayline.sim.harness.Safeguard.CANCEL_WATERMARK;
import static io.delayline.sim.harness.Safeguard.CHUNKS_RETAINED;
import static io.delayline.sim.harness.Safeguard.CLAIM_TOKENS;
import static io.delayline.sim.harness.Safeguard.CONDITIONAL_CURSOR;
import static io.delayline.sim.harness.Safeguard.CONDITIONAL_DECISION;
import static io.delayline.sim.harness.Safeguard.CONDITIONAL_DEFINITION;
import static io.delayline.sim.harness.Safeguard.CONSISTENT_READS;
import static io.delayline.sim.harness.Safeguard.DURABLE_WRITES;
import static io.delayline.sim.harness.Safeguard.INHERITED_CLAIMS;
import static io.delayline.sim.harness.Safeguard.PURGE_REFRESH;
import static io.delayline.sim.harness.Safeguard.RANDOM_MARKER_TAGS;
import static io.delayline.sim.harness.Safeguard.READ_BEFORE_DROP;
import static io.delayline.sim.harness.Safeguard.REPEATED_CLAIM;
import static io.delayline.sim.harness.Safeguard.TOMBSTONES;
import static io.delayline.sim.harness.Safeguard.TTL_AFTER_GRACE;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.testkit.table.ItemKey;
import io.delayline.testkit.table.RequestExecutor;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemResponse;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.GetItemRequest;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.PutItemRequest;
import software.amazon.awssdk.services.dynamodb.model.PutItemResponse;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemResponse;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/** Changes the adapters' requests as if they lacked the safeguard that a test has disabled. */
record TableMutations(SimEnvironment env, RequestExecutor table) {

  DynamoDbResponse execute(TableCall call, DynamoDbRequest request) {
    Safeguard disabled = env.disabledSafeguard().orElse(null);
    if (disabled == null) {
      return table.execute(request);
    }
    return switch (request) {
      case GetItemRequest get -> get(disabled, call, get);
      case QueryRequest query -> query(disabled, call, query);
      case PutItemRequest put -> put(disabled, call, put);
      case UpdateItemRequest update -> update(disabled, call, update);
      case BatchWriteItemRequest batch -> writeAll(disabled, call, batch);
      default -> table.execute(request);
    };
  }

  private GetItemResponse get(Safeguard disabled, TableCall call, GetItemRequest request) {
    if ((disabled == PURGE_REFRESH && call == TableCall.READ_PURGES)
        || (disabled == CANCEL_WATERMARK && call == TableCall.READ_WATERMARK)) {
      return GetItemResponse.builder().build();
    }
    boolean stale = disabled == READ_BEFORE_DROP && call == TableCall.READ_PURGES;
    return table.getItem(
        request.copy(it -> it.consistentRead(!stale).key(untagged(request.key()))));
  }

  private QueryResponse query(Safeguard disabled, TableCall call, QueryRequest request) {
    if (disabled == TOMBSTONES
        && call == TableCall.READ_INDEX
        && Optional.ofNullable(request.expressionAttributeValues().get(":lowest"))
            .filter(key -> key.s().startsWith("r#"))
            .isPresent()) {
      return QueryResponse.builder().items(List.of()).build();
    }
    boolean stale = disabled == CONSISTENT_READS && call == TableCall.READ_ROWS;
    QueryResponse page =
        table.query(stale ? request.copy(it -> it.consistentRead(false)) : request);
    if (disabled == CHUNKS_RETAINED && call == TableCall.READ_CHUNK) {
      page.items().forEach(chunk -> env.table().items().remove(ItemKey.of(chunk)));
    }
    return page;
  }

  private PutItemResponse put(Safeguard disabled, TableCall call, PutItemRequest request) {
    if (call == TableCall.PUT_CHUNK && env.dropsWrite(DURABLE_WRITES)) {
      return PutItemResponse.builder().build();
    }
    PutItemRequest.Builder put = request.toBuilder().item(untagged(request.item()));
    if ((disabled == CONDITIONAL_CURSOR && call == TableCall.MOVE_CURSOR)
        || (disabled == CONDITIONAL_DEFINITION && call == TableCall.PUT_INDEX_ENTRY)) {
      put.conditionExpression(null).expressionAttributeNames(null).expressionAttributeValues(null);
    }
    return table.putItem(put.build());
  }

  private UpdateItemResponse update(Safeguard disabled, TableCall call, UpdateItemRequest request) {
    UpdateItemRequest.Builder update = request.toBuilder().key(untagged(request.key()));
    Map<String, AttributeValue> values = new HashMap<>(request.expressionAttributeValues());
    boolean claims = values.containsKey(":token");
    if (disabled == INHERITED_CLAIMS && request.expressionAttributeNames().containsKey("#start")) {
      return UpdateItemResponse.builder().build();
    } else if (disabled == CLAIM_TOKENS && claims) {
      values.put(":token", AttributeValue.fromS("same"));
    } else if (disabled == REPEATED_CLAIM && claims) {
      update.conditionExpression("(" + request.conditionExpression() + ") AND #CLAIMED < :DUE");
    } else if (disabled == CONDITIONAL_DECISION
        && RemoteOperation.of(call) == RemoteOperation.DECIDE_MARKER) {
      if (env.table().items().get(ItemKey.of(request.key())).isEmpty()) {
        return UpdateItemResponse.builder().build();
      }
      update.conditionExpression(request.conditionExpression() + " OR attribute_exists(pk)");
    }
    return table.updateItem(update.expressionAttributeValues(values).build());
  }

  private BatchWriteItemResponse writeAll(
      Safeguard disabled, TableCall call, BatchWriteItemRequest request) {
    if (call != TableCall.PUT_ROWS && call != TableCall.PUT_MARKER) {
      return table.batchWriteItem(request);
    }
    Map<ItemKey, WriteRequest> entries = new LinkedHashMap<>();
    for (WriteRequest entry : TableCall.entriesOf(request)) {
      Map<String, AttributeValue> item = new HashMap<>(untagged(entry.putRequest().item()));
      if (disabled == TTL_AFTER_GRACE && call == TableCall.PUT_ROWS) {
        long due = Long.parseLong(Objects.requireNonNull(item.get("due")).n()) / 1_000;
        item.put("expiresAt", AttributeValue.fromN(Long.toString(due)));
      }
      entries.put(ItemKey.of(item), entry.copy(it -> it.putRequest(put -> put.item(item))));
    }
    BatchWriteItemResponse response =
        table.batchWriteItem(
            request.copy(it -> it.requestItems(Map.of(TestTable.NAME, entries.values()))));
    if (call == TableCall.PUT_ROWS) {
      entries.keySet().stream()
          .filter(_ -> env.dropsWrite(DURABLE_WRITES))
          .forEach(env.table().items()::remove);
    }
    return response;
  }

  /** Removes the random tag from a marker or its key, if that safeguard is disabled. */
  private Map<String, AttributeValue> untagged(Map<String, AttributeValue> item) {
    if (!env.isDisabled(RANDOM_MARKER_TAGS)
        || !ItemKey.of(item).partition().startsWith("cancel#")) {
      return item;
    }
    Map<String, AttributeValue> changed = new HashMap<>(item);
    for (String name : List.of("sk", "by")) {
      changed.computeIfPresent(
          name,
          (_, text) -> AttributeValue.fromS(text.s().replaceFirst("~\\S*(-\\d+-\\d+)$", "~$1")));
    }
    return changed;
  }
}
