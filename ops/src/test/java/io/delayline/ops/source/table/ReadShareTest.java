package io.delayline.ops.source.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.ops.fact.stored.TableScanner;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableRequest;
import software.amazon.awssdk.services.dynamodb.model.DescribeTableResponse;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;
import software.amazon.awssdk.services.dynamodb.model.TableDescription;

/** Scans a table that answers at once, so that only the command's own waits take time. */
class ReadShareTest {
  private static final int SEGMENT_ITEMS = 1_000;
  private static final int ITEM_UNITS = 2;
  private static final int TABLE_UNITS = TableMaintenance.SEGMENTS * SEGMENT_ITEMS * ITEM_UNITS;

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final MeterRegistry registry = new SimpleMeterRegistry();
  private final Map<Long, Integer> unitsBySecond = new HashMap<>();
  private final List<Integer> segments = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({
    "PROVISIONED, 100, -1, 50",
    "PAY_PER_REQUEST, 0, 1000, 500",
    "PAY_PER_REQUEST, 0, -1, 6000"
  })
  void aScanUsesNearlyHalfOfTheCapacity(String mode, long provisioned, long maximum, int half) {
    new TableScanner(table(mode, provisioned, maximum)).scan(1, _ -> {});

    assertThat(unitsBySecond.values().stream().mapToInt(it -> it).sum()).isEqualTo(TABLE_UNITS);
    assertThat(Collections.max(unitsBySecond.values())).isLessThanOrEqualTo(half);
    assertThat(clock.instant().getEpochSecond()).isLessThan(TABLE_UNITS * 12L / 10 / half);
  }

  @Test
  void theCommandsOtherReadsCountToo() {
    TableMaintenance table = table("PROVISIONED", 100, -1);
    var _ = table.bytes();
    table.awaitShare();

    registry.counter(MeterNames.DYNAMODB_READ_UNITS, "action", "GetItem").increment(500);
    table.awaitShare();

    assertThat(Duration.between(Instant.EPOCH, clock.instant()).toSeconds()).isBetween(10L, 12L);
  }

  @Test
  void aRecoveryNeverWaitsAndReadersKeepApart() {
    new TableScanner(table("PROVISIONED", 100, -1)).tasks(4, _ -> {}).get(1).run();

    assertThat(clock.instant()).isEqualTo(Instant.EPOCH);
    assertThat(segments).containsExactly(8, 9, 10, 11, 12, 13, 14, 15);
  }

  private TableMaintenance table(String mode, long provisioned, long maximum) {
    var description =
        TableDescription.builder()
            .billingModeSummary(it -> it.billingMode(mode))
            .provisionedThroughput(it -> it.readCapacityUnits(provisioned))
            .onDemandThroughput(it -> it.maxReadRequestUnits(maximum))
            .build();
    var host = new FakeHost(clock);
    var raw = new RawTable(new Client(description), "parked", registry);
    return new DynamoTableMaintenance(raw, host, new BulkRetrier(host), registry);
  }

  private final class Client implements DynamoDbClient {
    private static final Map<String, AttributeValue> ITEM =
        Map.of("pk", AttributeValue.fromS("backlog"), "sk", AttributeValue.fromS("0"));

    private final TableDescription description;

    Client(TableDescription description) {
      this.description = description;
    }

    @Override
    public DescribeTableResponse describeTable(DescribeTableRequest request) {
      return DescribeTableResponse.builder().table(description).build();
    }

    @Override
    public ScanResponse scan(ScanRequest request) {
      int from =
          Integer.parseInt(
              request.exclusiveStartKey().getOrDefault("next", AttributeValue.fromN("0")).n());
      int items = Math.min(request.limit(), SEGMENT_ITEMS - from);
      segments.add(request.segment());
      unitsBySecond.merge(clock.instant().getEpochSecond(), items * ITEM_UNITS, Integer::sum);
      var next = Map.of("next", AttributeValue.fromN("" + (from + items)));
      return ScanResponse.builder()
          .items(Collections.nCopies(items, ITEM))
          .consumedCapacity(it -> it.capacityUnits((double) items * ITEM_UNITS))
          .lastEvaluatedKey(from + items < SEGMENT_ITEMS ? next : Map.of())
          .build();
    }

    @Override
    public String serviceName() {
      return SERVICE_NAME;
    }

    @Override
    public void close() {}
  }
}
