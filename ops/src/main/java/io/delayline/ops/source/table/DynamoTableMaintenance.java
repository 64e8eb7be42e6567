package io.delayline.ops.source.table;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.RawItemParser;
import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.ReturnConsumedCapacity;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Scans and repairs a DynamoDB table. Thread-safe. */
public final class DynamoTableMaintenance implements TableMaintenance {

  /** Replicas neither call this action nor have its permission. */
  private static final AwsAction SCAN = new AwsAction("Scan", "dynamodb:Scan", CallPurpose.IDLE);

  private static final AwsAction DESCRIBE =
      new AwsAction("DescribeTable", "dynamodb:DescribeTable", CallPurpose.IDLE);

  private final RawTable table;
  private final BulkRetrier retrier;
  private final ScanPacer pacer;
  private final ReadShare share;

  public DynamoTableMaintenance(DynamoClients clients, String table, MeterRegistry registry) {
    this(new RawTable(clients, table, registry), Host.real(), BulkRetrier.SHARED, registry);
  }

  public DynamoTableMaintenance(RawTable table, Host host, BulkRetrier retrier) {
    this(table, host, retrier, new SimpleMeterRegistry());
  }

  /**
   * @param others counts the read units of the command's other calls
   */
  DynamoTableMaintenance(RawTable table, Host host, BulkRetrier retrier, MeterRegistry others) {
    this.share =
        new ReadShare(
            host,
            () ->
                others.find(MeterNames.DYNAMODB_READ_UNITS).counters().stream()
                    .mapToDouble(Counter::count)
                    .sum());
    this.table = table;
    this.retrier = retrier;
    this.pacer = new ScanPacer(host);
  }

  @Override
  public void scan(int segment, Consumer<ScannedItem> visitor) {
    scan(segment, () -> Integer.MAX_VALUE, _ -> {}, visitor);
  }

  @Override
  public void scanBesideReplicas(int segment, Consumer<ScannedItem> visitor) {
    if (!share.knowsCapacity()) {
      describe();
    }
    scan(segment, share::pageItems, share::payFor, visitor);
  }

  @Override
  public void awaitShare() {
    share.await();
  }

  private void scan(
      int segment,
      IntSupplier maxItems,
      Consumer<ScanResponse> onPage,
      Consumer<ScannedItem> visitor) {
    ScanRequest.Builder request =
        ScanRequest.builder()
            .tableName(table.name())
            .consistentRead(true)
            .returnConsumedCapacity(ReturnConsumedCapacity.TOTAL)
            .segment(segment)
            .totalSegments(SEGMENTS);
    ScanResponse page;
    do {
      page =
          retrier.get(() ->
              pacer.read(limit -> {
                request.limit(Math.min(limit, maxItems.getAsInt()));
                return table.call(SCAN, client -> completePage(client, request));
              }));
      onPage.accept(page);
      page.items().forEach(item -> RawItemParser.visit(item, visitor));
      request.exclusiveStartKey(page.lastEvaluatedKey());
    } while (!page.lastEvaluatedKey().isEmpty());
  }

  /** Mistaking a truncated response for the last page would lose the remaining items. */
  private static ScanResponse completePage(DynamoDbClient client, ScanRequest.Builder request) {
    ScanResponse page = client.scan(request.build());
    if (!page.hasItems()) {
      throw new IllegalStateException("truncated response: Items is missing");
    }
    return page;
  }

  @Override
  public long bytes() {
    return Objects.requireNonNullElse(describe().tableSizeBytes(), 0L);
  }

  private TableDescription describe() {
    Function<DynamoDbClient, DescribeTableResponse> describe =
        client -> client.describeTable(request -> request.tableName(table.name()));
    TableDescription description = retrier.get(() -> table.call(DESCRIBE, describe)).table();
    share.setCapacity(description);
    return description;
  }

  @Override
  public void deleteCheckpoint() {
    retrier.run(table::deleteCheckpoint);
  }

  @Override
  public void deletePurgeRules() {
    table.deletePurgeRules();
  }
}
