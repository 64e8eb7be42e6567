package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.feature.requests.cancel.CancelStatusQuery;
import io.delayline.feature.requests.index.IdIndexStoreContract;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.order.DelayTopicLog;
import io.delayline.runtime.Sleeper;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs the id index contract against the DynamoDB adapter, and pins its stored format. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class IdIndexStoreContractIT extends IdIndexStoreContract {
  @TempDir private static Path directory;
  private static DynamoTableFixture tables;

  @BeforeAll
  static void start() {
    tables = new DynamoTableFixture(directory);
  }

  @AfterAll
  static void stop() {
    tables.close();
  }

  @Override
  protected SeriesStore newStore() {
    return tables.create().idIndex();
  }

  /** The contract reads the same entries back, so the fixture stays readable too. */
  @Test
  void writesFormatVersion1() throws IOException {
    DynamoStores table = tables.create();
    ENTRIES.forEach(entry -> table.idIndex().put(entry, DUE));
    var subject = new CancelKey(KEY.topic(), new MessageId(KEY.delayId(), DUE));
    CancelMarker marker = FixtureMarkers.cancellingOnly(subject, ENTRIES.getFirst().position());
    table.markerStore().createIfAbsent(marker, DUE);
    table.markerStore().decide(marker, MarkerState.CANCELLED);

    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .map(DynamoJson::toJson)
          .containsExactlyInAnyOrderElementsOf(
              Files.readAllLines(Path.of("src/test/resources/id-index-v1.jsonl")));
    }
    var status = new CancelStatusQuery(table.markerStore(), Sleeper::real);
    assertThat(ENTRIES)
        .filteredOn(entry -> status.isCancelled(subject, entry.position(), false))
        .containsExactly(ENTRIES.getFirst());
  }

  @Test
  void aTaggedMarkerKeepsItsFormatAndCoversItsMillisecond() throws IOException {
    DynamoStores table = tables.create();
    var subject = new CancelKey(KEY.topic(), new MessageId(KEY.delayId(), DUE));
    CancelMarker marker = FixtureMarkers.tagged(subject, ENTRIES.getFirst().position(), "5f3a");
    table.markerStore().putAll(List.of(marker), Duration.ZERO);
    table.markerStore().decide(marker, MarkerState.CANCELLED);

    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .map(DynamoJson::toJson)
          .isEqualTo(Files.readAllLines(Path.of("src/test/resources/tagged-marker.jsonl")));
    }
    var status = new CancelStatusQuery(table.markerStore(), Sleeper::real);
    assertThat(ENTRIES).allMatch(entry -> status.isCancelled(subject, entry.position(), false));
  }

  @Test
  void writesAndReadsADelayTopicLogInFormatVersion1() throws IOException {
    DynamoStores table = tables.create();
    var log = new DelayTopicLog("delay", "cluster/topic", DUE);
    table.markerStore().putTopicLog(log);

    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .map(DynamoJson::toJson)
          .isEqualTo(Files.readAllLines(Path.of("src/test/resources/delay-topic-log-v1.jsonl")));
    }
    assertThat(table.markerStore().readTopicLogs()).containsExactly(log);
  }

  /** The contract reads such items back, so the fixture stays readable too. */
  @Test
  void writesSeriesInFormatVersion1() throws IOException {
    DynamoStores table = tables.create();
    IndexEntry replacement = definition(KEY.topic(), KEY.delayId(), 21);
    table.idIndex().put(DEFINITION, DUE);
    table.idIndex().claim(DEFINITION, DUE, "0");
    table.idIndex().put(replacement, DUE);
    table.idIndex().end(DEFINITION, replacement.position().timestamp(), DUE);
    table.idIndex().startAfter(replacement, DUE);

    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .map(DynamoJson::toJson)
          .containsExactlyInAnyOrderElementsOf(
              Files.readAllLines(Path.of("src/test/resources/series-v1.jsonl")));
    }
  }

  /** The contract reads the same entries back, so the fixture stays readable too. */
  @Test
  void writesChangesOfSeriesInFormatVersion1() throws IOException {
    DynamoStores table = tables.create();
    SERIES_CHANGES.forEach(entry -> table.idIndex().put(entry, DUE));

    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .map(DynamoJson::toJson)
          .containsExactlyInAnyOrderElementsOf(
              Files.readAllLines(Path.of("src/test/resources/series-changes-v1.jsonl")));
    }
  }

  @Test
  void writesDefinitionsInFormatVersion1() throws IOException {
    DynamoStores table = tables.create();
    DelayedMessage occurrence = occurrence(new byte[] {1, 2, 3});
    table.idIndex().put(DEFINITION, DUE);
    table.idIndex().putDefinition(occurrence);
    SeriesState late =
        table.idIndex().claim(DEFINITION, DUE, "0", DUE.plusSeconds(5)).orElseThrow();
    table.idIndex().markContinued(late, DUE.plusSeconds(3_700));

    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .map(DynamoJson::toJson)
          .containsExactlyInAnyOrderElementsOf(
              Files.readAllLines(Path.of("src/test/resources/definitions-v1.jsonl")));
    }
    assertThat(table.idIndex().definition(DEFINITION))
        .get()
        .usingRecursiveComparison()
        .isEqualTo(occurrence);
  }

  @Test
  void readsPastAMalformedItem() {
    DynamoStores table = tables.create();
    IndexEntry entry = ENTRIES.getFirst();
    table.idIndex().put(entry, DUE);
    var item =
        Map.of(
            "pk",
            AttributeValue.fromS("id1#orders#" + KEY.delayId()),
            "sk",
            AttributeValue.fromS("m#9"));
    try (DynamoDbClient client = Tables.client(tables.server)) {
      client.putItem(request -> request.tableName(table.name()).item(item));
    }
    assertThat(table.idIndex().latest(IndexRange.all(KEY, entry.kind()), 1)).containsExactly(entry);
  }
}
