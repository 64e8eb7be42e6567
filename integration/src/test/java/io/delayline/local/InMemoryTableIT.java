package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.SampleMessages;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.MarkerStoreContract;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.testkit.InMemoryTable;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the cancel marker contract, and the actions that it lacks, against the benchmark table. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class InMemoryTableIT extends MarkerStoreContract {
  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @BeforeEach
  void useTheTableInMemory() {
    TABLE.server.fault(new InMemoryTable(Duration.ZERO));
    TABLE.reset();
  }

  @Override
  protected MarkerStore store() {
    return TABLE.stores().markerStore();
  }

  @Test
  void servesTheBacklogCounts() {
    var minute = BacklogMinute.of(SampleMessages.NOON, 100);
    TABLE.stores().backlog().add(List.of(minute));

    assertThat(TABLE.stores().backlog().read(minute.start(), minute.start() + 60))
        .containsExactly(minute);
  }

  @Test
  void servesSeries() {
    SeriesStore index = TABLE.stores().idIndex();
    IndexEntry series =
        InMemoryDynamoDbIT.definition(SampleMessages.message(1, SampleMessages.NOON, 1));
    index.put(series, SampleMessages.NOON);

    assertThat(index.claim(series, SampleMessages.NOON, "a")).isPresent();
    assertThat(index.claim(series, SampleMessages.NOON, "b")).isEmpty();
    assertThat(index.entriesOfAll(List.of(series.key()), 5).orElseThrow()).containsExactly(series);
  }

  @Test
  void namesWhatItDoesNotSupport() {
    assertInvalid(TABLE.admin::listTables, "ListTables");
    assertInvalid(() -> TABLE.admin.scan(scan -> scan.indexName("index")), "IndexName");
    String statement = "DELETE FROM \"table\"";
    assertInvalid(() -> TABLE.admin.executeStatement(each -> each.statement(statement)), statement);
  }

  private static void assertInvalid(Runnable call, String name) {
    assertThatThrownBy(call::run)
        .hasMessageContaining(name)
        .hasFieldOrPropertyWithValue("awsErrorDetails.errorCode", "ValidationException");
  }
}
