package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerRange;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.DelayTopicLog;
import io.delayline.runtime.CallPurpose;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.enhanced.dynamodb.DynamoDbTable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.QueryRequest;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** Stores cancel markers and the cancel watermark in DynamoDB. Thread-safe. */
final class DynamoMarkerStore implements MarkerStore {
  private static final AwsAction GET = DynamoAction.GET.withPurpose(CallPurpose.DRAIN);
  private static final AwsAction PUT = DynamoAction.PUT.withPurpose(CallPurpose.DRAIN);
  private static final AwsAction PUT_ALL = DynamoAction.BATCH_WRITE.withPurpose(CallPurpose.DRAIN);
  private static final AwsAction QUERY = DynamoAction.QUERY.withPurpose(CallPurpose.DRAIN);
  private static final AwsAction UPDATE = DynamoAction.UPDATE.withPurpose(CallPurpose.DRAIN);

  private final DynamoDbTable<CancelMarkerItemMapper.MarkerItem> markers;
  private final DynamoCaller calls;

  DynamoMarkerStore(DynamoCaller calls) {
    this.markers = calls.bind(CancelMarkerItemMapper.SCHEMA);
    this.calls = calls;
  }

  @Override
  public MarkerState createIfAbsent(CancelMarker marker, MarkerState state, Instant expiresAt) {
    var item = CancelMarkerItemMapper.item(marker, state, expiresAt);
    boolean written = calls.put(PUT, markers, item, WriteConditions.ABSENT);
    return written
        ? state
        : stateOf(CancelMarkerItemMapper.key(marker)).orElseThrow(() -> markerMissing(marker));
  }

  @Override
  public void putCancelled(CancelMarker marker, Instant expiresAt) {
    var item = CancelMarkerItemMapper.item(marker, MarkerState.CANCELLED, expiresAt);
    calls.put(PUT, markers, item, /* condition= */ null);
  }

  @Override
  public List<SendOutcome> putAll(List<CancelMarker> batch, Duration retention) {
    return calls.putAll(
        PUT_ALL,
        batch.stream()
            .map(marker ->
                CancelMarkerItemMapper.item(marker, MarkerState.ASKED, marker.expiry(retention)))
            .map(item -> CancelMarkerItemMapper.SCHEMA.itemToMap(item, /* ignoreNulls= */ true))
            .toList());
  }

  private static ServiceUnavailableException markerMissing(CancelMarker marker) {
    return new ServiceUnavailableException(
        "A cancel marker under the DynamoDB key 'cancel#"
            + marker.shard()
            + "' was missing or malformed when read back. The cancel is retried. If this persists,"
            + " delete the item there that has no valid 'state'.");
  }

  @Override
  public MarkerState decide(CancelMarker marker, MarkerState decision) {
    return decide(CancelMarkerItemMapper.key(marker), decision);
  }

  private MarkerState decide(Map<String, AttributeValue> key, MarkerState decision) {
    UpdateItemRequest.Builder request =
        UpdateItemRequest.builder()
            .key(key)
            .updateExpression("SET #state = :decision")
            .conditionExpression("#state = :asked")
            .expressionAttributeNames(Map.of("#state", TableAttributes.STATE))
            .expressionAttributeValues(
                Map.of(
                    ":decision", CancelMarkerItemMapper.state(decision),
                    ":asked", CancelMarkerItemMapper.state(MarkerState.ASKED)));
    return calls.update(UPDATE, request) ? decision : stateOf(key).orElse(MarkerState.TOO_LATE);
  }

  private Optional<MarkerState> stateOf(Map<String, AttributeValue> key) {
    Map<String, AttributeValue> item = calls.get(GET, key).item();
    return CancelMarkerItemMapper.stateOf(
        AbstractKeyedItem.read(CancelMarkerItemMapper.SCHEMA, item));
  }

  @Override
  public MarkerPage read(MarkerRange range) {
    String partition = range.place().partitionKey();
    QueryRequest.Builder query = query(partition, range.start(), range.below());
    query.exclusiveStartKey(
        range.after().map(sortKey -> TableAttributes.key(partition, sortKey)).orElse(null));
    QueryResponse page = calls.page(QUERY, query);
    return CancelMarkerItemMapper.page(
        range.place(),
        page.items(),
        Optional.ofNullable(page.lastEvaluatedKey().get(TableAttributes.SK))
            .map(sortKey -> range.continuedAfter(sortKey.s())));
  }

  /** DynamoDB refuses an empty string in a key condition. */
  private static QueryRequest.Builder query(
      String partition, String start, Optional<String> below) {
    if (below.isEmpty()) {
      return start.isEmpty()
          ? DynamoCaller.partitionQuery(partition)
          : DynamoCaller.prefixQuery(partition, start);
    }
    QueryRequest.Builder query = DynamoCaller.prefixQuery(partition, below.get());
    return start.isEmpty()
        ? query.keyConditionExpression("#pk = :pk AND #sk < :sk")
        : query
            .keyConditionExpression("#pk = :pk AND #sk BETWEEN :start AND :sk")
            .expressionAttributeValues(
                Map.of(
                    ":pk", TableAttributes.text(partition),
                    ":start", TableAttributes.text(start),
                    ":sk", TableAttributes.text(below.get())));
  }

  @Override
  public List<SendOutcome> putPacks(List<MarkerPack> packs, Duration retention) {
    return calls.putAll(
        PUT_ALL, packs.stream().map(pack -> CancelMarkerItemMapper.item(pack, retention)).toList());
  }

  @Override
  public MarkerState decidePack(MarkerPack pack, MarkerState decision) {
    return decide(CancelMarkerItemMapper.key(pack), decision);
  }

  @Override
  public List<SendOutcome> deletePacks(List<MarkerPack> packs) {
    return calls.deleteAll(PUT_ALL, packs.stream().map(CancelMarkerItemMapper::key).toList());
  }

  @Override
  public Watermarks readWatermarks() {
    return WatermarkItemMapper.watermarks(calls.get(GET, WatermarkItemMapper.key()).item());
  }

  @Override
  public void raiseWatermark(Lane lane, long second) {
    calls.update(UPDATE, WatermarkItemMapper.raise(lane, second));
  }

  @Override
  public void raiseSkipped(long second) {
    calls.update(UPDATE, WatermarkItemMapper.raiseSkipped(second));
  }

  @Override
  public void removeLane(Lane lane, long second) {
    calls.update(UPDATE, WatermarkItemMapper.remove(lane, second));
  }

  @Override
  public List<DelayTopicLog> readTopicLogs() {
    var query = DynamoCaller.prefixQuery(TableAttributes.CONTROL, TableAttributes.LOG);
    List<DelayTopicLog> logs = new ArrayList<>();
    QueryResponse page;
    do {
      page = calls.page(QUERY, query);
      for (Map<String, AttributeValue> item : page.items()) {
        AbstractKeyedItem.read(DelayTopicLogItem.SCHEMA, item).toLog().ifPresent(logs::add);
      }
      query.exclusiveStartKey(page.lastEvaluatedKey());
    } while (!page.lastEvaluatedKey().isEmpty());
    return logs;
  }

  @Override
  public void putTopicLog(DelayTopicLog log) {
    calls.put(
        PUT,
        calls.bind(DelayTopicLogItem.SCHEMA),
        DelayTopicLogItem.of(log),
        /* condition= */ null);
  }
}
