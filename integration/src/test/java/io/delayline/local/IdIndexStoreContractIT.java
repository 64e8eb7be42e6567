package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.index.IdIndexStoreContract;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexRange;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.FixtureMarkers;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.order.DelayTopicLog;
import io.delayline.runtime.Sleeper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs the id index contract against the DynamoDB adapter, and pins its stored format. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class IdIndexStoreContractIT extends IdIndexStoreContract {
  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @Override
  protected SeriesStore store() {
    return TABLE.stores().idIndex();
  }

  /** The contract reads the same entries back, so the fixture stays readable too. */
  @Test
  void writesFormatVersion1() throws IOException {
    ENTRIES.forEach(entry -> store().put(entry, DUE));
    var subject = new CancelKey(KEY.topic(), new MessageId(KEY.delayId(), DUE));
    CancelMarker marker = FixtureMarkers.cancellingOnly(subject, ENTRIES.getFirst().position());
    markers().createIfAbsent(marker, MarkerState.ASKED, DUE);
    markers().decide(marker, MarkerState.CANCELLED);

    assertStoredAs("id-index-v1.jsonl");
    var status = new CancelStatusQuery(markers(), Sleeper::real);
    assertThat(ENTRIES)
        .filteredOn(entry -> status.isCancelled(subject, entry.position(), false))
        .containsExactly(ENTRIES.getFirst());
  }

  @Test
  void aTaggedMarkerKeepsItsFormatAndCoversItsMillisecond() throws IOException {
    var subject = new CancelKey(KEY.topic(), new MessageId(KEY.delayId(), DUE));
    CancelMarker marker = FixtureMarkers.tagged(subject, ENTRIES.getFirst().position(), "5f3a");
    markers().putAll(List.of(marker), Duration.ZERO);
    markers().decide(marker, MarkerState.CANCELLED);

    assertStoredAs("tagged-marker.jsonl");
    var status = new CancelStatusQuery(markers(), Sleeper::real);
    assertThat(ENTRIES).allMatch(entry -> status.isCancelled(subject, entry.position(), false));
  }

  @Test
  void theMarkerOfARepeatKeepsItsFormatAndCoversOnlyItsMessage() throws IOException {
    var subject = new CancelKey(KEY.topic(), new MessageId(KEY.delayId(), DUE));
    var marker =
        new CancelMarker(subject, CancelMarker.Scope.REPEAT, ENTRIES.getFirst().position());
    markers().createIfAbsent(marker, MarkerState.CANCELLED, DUE);

    assertStoredAs("repeat-marker-v1.jsonl");
    var status = new CancelStatusQuery(markers(), Sleeper::real);
    assertThat(ENTRIES)
        .filteredOn(entry -> status.isCancelled(subject, entry.position(), false))
        .containsExactly(ENTRIES.getFirst());
  }

  @Test
  void writesAndReadsADelayTopicLogInFormatVersion1() throws IOException {
    var log = new DelayTopicLog("delay", "cluster/topic", DUE);
    markers().putTopicLog(log);

    assertStoredAs("delay-topic-log-v1.jsonl");
    assertThat(markers().readTopicLogs()).containsExactly(log);
  }

  /** The contract reads such items back, so the fixture stays readable too. */
  @Test
  void writesSeriesInFormatVersion1() throws IOException {
    IndexEntry replacement = definition(KEY.topic(), KEY.delayId(), 21);
    store().put(DEFINITION, DUE);
    store().claim(DEFINITION, DUE, "0");
    store().put(replacement, DUE);
    store().end(DEFINITION, replacement.position().timestamp(), DUE);
    store().startAfter(replacement, DUE);

    assertStoredAs("series-v1.jsonl");
  }

  /** The contract reads the same entries back, so the fixture stays readable too. */
  @Test
  void writesChangesOfSeriesInFormatVersion1() throws IOException {
    SERIES_CHANGES.forEach(entry -> store().put(entry, DUE));

    assertStoredAs("series-changes-v1.jsonl");
  }

  @Test
  void writesDefinitionsInFormatVersion1() throws IOException {
    DelayedMessage occurrence = occurrence(new byte[] {1, 2, 3});
    store().put(DEFINITION, DUE);
    store().putDefinition(occurrence);
    SeriesState late = store().claim(DEFINITION, DUE, "0", DUE.plusSeconds(5)).orElseThrow();
    store().markContinued(late, DUE.plusSeconds(3_700));

    assertStoredAs("definitions-v1.jsonl");
    assertThat(store().definition(DEFINITION))
        .get()
        .usingRecursiveComparison()
        .isEqualTo(occurrence);
  }

  @Test
  void readsPastAMalformedItem() {
    IndexEntry entry = ENTRIES.getFirst();
    store().put(entry, DUE);
    TABLE.put(
        Map.of(
            "pk",
            AttributeValue.fromS("id1#orders#" + KEY.delayId()),
            "sk",
            AttributeValue.fromS("m#9")));
    assertThat(store().latest(IndexRange.all(KEY, entry.kind()), 1)).containsExactly(entry);
  }

  private static MarkerStore markers() {
    return TABLE.stores().markerStore();
  }

  private static void assertStoredAs(String fixture) throws IOException {
    assertThat(TABLE.lines())
        .containsExactlyInAnyOrderElementsOf(
            Files.readAllLines(Path.of("src/test/resources", fixture)));
  }
}
