package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.MarkerStoreContract;
import io.delayline.testkit.InMemoryTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Runs the cancel marker contract, and the actions that it lacks, against the benchmark table. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class InMemoryTableIT extends MarkerStoreContract {
  @TempDir private static Path directory;
  private static DynamoTableFixture tables;

  private DynamoStores stores;

  @BeforeAll
  static void start() {
    tables = new DynamoTableFixture(directory);
  }

  @AfterAll
  static void stop() {
    tables.close();
  }

  @BeforeEach
  void freshTable() {
    tables.server.fault(new InMemoryTable(Duration.ZERO));
    stores = tables.create();
  }

  @Override
  protected MarkerStore store() {
    return stores.markerStore();
  }

  @Test
  void servesTheBacklogCounts() {
    var minute = BacklogMinute.of(SampleMessages.NOON, 100);
    stores.backlog().add(List.of(minute));

    assertThat(stores.backlog().read(minute.start(), minute.start() + 60)).containsExactly(minute);
  }

  @Test
  void servesSeries() {
    IndexEntry series =
        InMemoryDynamoDbIT.definition(SampleMessages.message(1, SampleMessages.NOON, 1));
    stores.idIndex().put(series, SampleMessages.NOON);

    assertThat(stores.idIndex().claim(series, SampleMessages.NOON, "a")).isPresent();
    assertThat(stores.idIndex().claim(series, SampleMessages.NOON, "b")).isEmpty();
    assertThat(stores.idIndex().entriesOfAll(List.of(series.key()), 5)).containsExactly(series);
  }

  @Test
  void namesWhatItDoesNotSupport() {
    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertInvalid(client::listTables, "ListTables");
      assertInvalid(() -> client.scan(scan -> scan.indexName("index")), "IndexName");
      String statement = "DELETE FROM \"table\"";
      assertInvalid(() -> client.executeStatement(each -> each.statement(statement)), statement);
    }
  }

  private static void assertInvalid(Runnable call, String name) {
    assertThatThrownBy(call::run)
        .hasMessageContaining(name)
        .hasFieldOrPropertyWithValue("awsErrorDetails.errorCode", "ValidationException");
  }
}
