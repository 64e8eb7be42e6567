package io.delayline.ops.source.table;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.RawItemParser;
import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/** Scans and repairs a DynamoDB table. Thread-safe. */
public final class DynamoTableMaintenance implements TableMaintenance {

  /** Replicas neither call this action nor have its permission. */
  private static final AwsAction SCAN = new AwsAction("Scan", "dynamodb:Scan", CallPurpose.IDLE);

  private static final AwsAction DESCRIBE =
      new AwsAction("DescribeTable", "dynamodb:DescribeTable", CallPurpose.IDLE);

  private final RawTable table;
  private final BulkRetrier retrier;
  private final ScanPacer pacer;

  public DynamoTableMaintenance(DynamoClients clients, String table, MeterRegistry registry) {
    this(new RawTable(clients, table, registry), Host.real(), BulkRetrier.SHARED);
  }

  public DynamoTableMaintenance(RawTable table, Host host, BulkRetrier retrier) {
    this.table = table;
    this.retrier = retrier;
    this.pacer = new ScanPacer(host);
  }

  @Override
  public void scan(int segment, Consumer<ScannedItem> visitor) {
    ScanRequest.Builder request =
        ScanRequest.builder()
            .tableName(table.name())
            .consistentRead(true)
            .segment(segment)
            .totalSegments(SEGMENTS);
    ScanResponse page;
    do {
      page =
          retrier.get(() ->
              pacer.read(
                  limit -> table.call(SCAN, client -> completePage(client, request.limit(limit)))));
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
    Function<DynamoDbClient, DescribeTableResponse> describe =
        client -> client.describeTable(request -> request.tableName(table.name()));
    Long bytes = retrier.get(() -> table.call(DESCRIBE, describe)).table().tableSizeBytes();
    return Objects.requireNonNullElse(bytes, 0L);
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
