package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.local.emulator.SqsEmulator;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.ParkedStoreContract;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs the parked store contract against the DynamoDB adapter. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class ParkedStoreContractIT extends ParkedStoreContract {
  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @BeforeAll
  static void useExactResponses() {
    TABLE.server.withExactResponses();
  }

  @Override
  protected ParkedStore store() {
    return TABLE.stores().parkedStore();
  }

  @Override
  protected void insertMalformed(RowPartitionKey key, String sortKey) {
    TABLE.put(
        Map.of(
            "pk", AttributeValue.fromS(key.toString()),
            "sk", AttributeValue.fromS(sortKey)));
  }

  @Test
  void keepsCheckpointItemsSeparateFromRows() {
    TABLE.stores().checkpoints().createFrontier(new Frontier(1_000, 1));
    TABLE.stores().checkpoints().createCursor(0, Cursor.at(1_000));
    assertThat(store().put(List.of(row(KEY, "a")))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(KEY)).hasSize(1);
    assertThat(TABLE.stores().checkpoints().cursors()).hasSize(1);
  }

  /** DynamoDB rejects duplicate keys in a batch. With individual writes, the last row wins. */
  @Test
  void writesABatchWithDuplicateKeys() {
    ParkedRow row = row(KEY, "a");
    assertThat(store().put(List.of(row, row)))
        .containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    assertThat(readAll(KEY)).hasSize(1);
  }

  /** Both the small and the large rows exceed one Query page. */
  @Test
  void readsEveryPageOfASecond() {
    Set<String> written = new TreeSet<>();
    IntStream.range(0, 10).forEach(i -> put(written, "large-" + i, 300_000));
    IntStream.range(0, 120)
        .forEach(call -> {
          List<ParkedRow> rows =
              IntStream.range(0, ParkedStore.MAX_BATCH)
                  .mapToObj(i -> row(KEY, "small-%03d-%02d".formatted(call, i), 1_000))
                  .toList();
          assertThat(store().put(rows)).containsOnly(SendOutcome.ACKNOWLEDGED);
          rows.forEach(row -> written.add(row.sortKey()));
        });
    assertThat(store().read(KEY, Optional.empty()).next()).as("more than a page").isPresent();
    assertThat(readAll(KEY)).extracting(StoredItem::sortKey).containsExactlyElementsOf(written);
  }

  private void put(Set<String> written, String sortKey, int bytes) {
    assertThat(store().put(List.of(row(KEY, sortKey, bytes))))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    written.add(sortKey);
  }

  @Test
  void permanentlyRejectsOnlyTheOversizedRow() {
    List<SendOutcome> outcomes =
        store().put(List.of(row(KEY, "a"), row(KEY, "b", ParkedStore.MAX_ITEM_BYTES)));
    assertThat(outcomes.get(0)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.get(1)).isInstanceOf(SendOutcome.PermanentFailure.class);
  }

  @Test
  void countsConsumedCapacity() {
    EmulatorCapability.BILLED_UNITS.assume();
    double before = units(MeterNames.DYNAMODB_WRITE_UNITS, "BatchWriteItem");
    store().put(List.of(row(KEY, "a", 2_500)));
    assertThat(units(MeterNames.DYNAMODB_WRITE_UNITS, "BatchWriteItem") - before).isEqualTo(3);
    readAll(KEY);
    assertThat(units(MeterNames.DYNAMODB_READ_UNITS, "Query")).isPositive();
  }

  private static double units(String meter, String action) {
    return TABLE.registry.find(meter).tag("action", action).counters().stream()
        .mapToDouble(counter -> counter.count())
        .sum();
  }

  @Test
  void reportsAMissingTable() {
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> DynamoStores.open(TABLE.clients, "nowhere", TABLE.registry))
        .withMessageContaining("'nowhere'")
        .withMessageContaining(SqsEmulator.REGION);
  }

  @Test
  void warnsWhenTtlIsDisabled() {
    assertThat(TABLE.stores().warnings()).singleElement().asString().contains("TTL", "'expiresAt'");
  }

  @Test
  void detectsClockSkewFromResponseDates() {
    ClockSkewMonitor ahead =
        new ClockSkewMonitor(
            () -> Instant.now().plus(Duration.ofHours(1)), System::nanoTime, Duration.ofSeconds(2));
    try (DynamoClients others =
        SdkSettings.ofDynamo(TABLE.server, () -> DynamoClients.create(ahead, 1))) {
      assertThat(ahead.isTrusted()).isTrue();
      DynamoStores.open(others, TABLE.stores().name(), TABLE.registry);
    }
    assertThat(ahead.isTrusted()).isFalse();
    assertThat(TABLE.skewMonitor.isTrusted()).isTrue();
  }

  @Test
  void treatsAnUnreachableServerAsRetriable() {
    TABLE.server.stop();
    try {
      assertThatExceptionOfType(ServiceUnavailableException.class)
          .isThrownBy(() -> store().read(KEY, Optional.empty()));
      assertThatExceptionOfType(ServiceUnavailableException.class)
          .isThrownBy(() -> TABLE.stores().checkpoints().frontier());
      // The reads used up the stale connections, on which a write's outcome would be unknown.
      assertThat(store().put(List.of(row(KEY, "a"))))
          .singleElement()
          .isInstanceOfSatisfying(
              SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
    } finally {
      TABLE.server.start();
    }
    assertThat(store().read(KEY, Optional.empty()).rows()).isEmpty();
  }
}
