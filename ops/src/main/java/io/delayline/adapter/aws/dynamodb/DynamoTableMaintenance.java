package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.model.ApplicationId;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.relay.payload.ChunkStore.ChunkKey;
import io.delayline.resilience.BulkRetrier;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/** Scans and repairs a DynamoDB table. Thread-safe. */
public final class DynamoTableMaintenance implements TableMaintenance {

  /** Not a {@link DynamoAction}, because replicas neither call it nor have its permission. */
  private static final AwsAction SCAN = new AwsAction("Scan", "dynamodb:Scan", CallPurpose.IDLE);

  private final DynamoCaller calls;
  private final BulkRetrier retrier;
  private final ScanPacer pacer;

  public DynamoTableMaintenance(DynamoClients clients, String table, MeterRegistry registry) {
    this(clients.client(), table, registry, Host.real(), BulkRetrier.SHARED);
  }

  DynamoTableMaintenance(
      DynamoDbClient client, String table, MeterRegistry registry, Host host, BulkRetrier retrier) {
    this.calls = new DynamoCaller(client, table, new DynamoMetrics(registry));
    this.retrier = retrier;
    this.pacer = new ScanPacer(host);
  }

  @Override
  public void scan(int segment, Consumer<ScannedItem> visitor) {
    ScanRequest.Builder request =
        ScanRequest.builder()
            .tableName(calls.table())
            .consistentRead(true)
            .segment(segment)
            .totalSegments(SEGMENTS);
    ScanResponse page;
    do {
      page =
          retrier.get(() ->
              pacer.read(limit -> calls.call(SCAN, () -> completePage(request.limit(limit)))));
      page.items().forEach(item -> visit(item, visitor));
      request.exclusiveStartKey(page.lastEvaluatedKey());
    } while (!page.lastEvaluatedKey().isEmpty());
  }

  /** Mistaking a truncated response for the last page would lose the remaining items. */
  private ScanResponse completePage(ScanRequest.Builder request) {
    ScanResponse page = calls.dynamo().scan(request.build());
    if (!page.hasItems()) {
      throw new IllegalStateException("truncated response: Items is missing");
    }
    return page;
  }

  private static void visit(Map<String, AttributeValue> item, Consumer<ScannedItem> visitor) {
    String partitionKey = item.getOrDefault(TableAttributes.PK, TableAttributes.text("")).s();
    MarkerPlace.parse(partitionKey)
        .map(place -> CancelMarkerItemMapper.page(place, List.of(item), Optional.empty()))
        .ifPresentOrElse(
            page -> ScannedItem.Marker.forEachIn(page, visitor),
            () -> parse(partitionKey, item).ifPresent(visitor));
  }

  private static Optional<ScannedItem> parse(
      String partitionKey, Map<String, AttributeValue> item) {
    String[] parts = partitionKey.split("#", 3);
    if (parts.length < 3) {
      return RowPartitionKey.parse(partitionKey).flatMap(key -> row(key, item));
    }
    return switch (parts[0]) {
      case TableAttributes.CHUNK -> chunk(parts[1], parts[2], item);
      case TableAttributes.ID_INDEX ->
          entry(new IndexKey(parts[1], new ApplicationId(parts[2])), item);
      default -> Optional.empty();
    };
  }

  private static Optional<ScannedItem> row(RowPartitionKey key, Map<String, AttributeValue> item) {
    return ParkedRowItemMapper.parse(item) instanceof ParkedStore.StoredRow row
        ? Optional.of(new ScannedItem.Row(new RowKey(key, row.sortKey()), row.bundle()))
        : Optional.empty();
  }

  private static Optional<ScannedItem> chunk(
      String id, String number, Map<String, AttributeValue> item) {
    return number.matches("\\d{1,9}")
        ? AbstractKeyedItem.read(ChunkItem.SCHEMA, item)
            .toChunk(new ChunkKey(id, Integer.parseInt(number)))
            .map(ScannedItem.Chunk::new)
        : Optional.empty();
  }

  private static Optional<ScannedItem> entry(IndexKey key, Map<String, AttributeValue> attributes) {
    IdIndexItem item = AbstractKeyedItem.read(IdIndexItem.SCHEMA, attributes);
    return item.toEntry(key).map(entry -> new ScannedItem.Entry(entry, item.toState(key)));
  }

  @Override
  public void deleteCheckpoint() {
    retrier.run(this::deleteCheckpointOnce);
  }

  private void deleteCheckpointOnce() {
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

  @Override
  public void deletePurgeRules() {
    calls.delete(DynamoAction.DELETE, DynamoPurgeStore.KEY);
  }
}
