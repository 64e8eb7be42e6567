package io.delayline.ops.fact.withdrawal;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.SourceRecord;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.Sleeper;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The stores that decide whether a message arrives. */
public final class ArrivalFixture {
  private static final Instant NOW = Instant.parse("2026-06-02T00:00:00Z");

  public final TestTable table = new TestTable();

  public Withdrawals query() {
    return Withdrawals.forFew(InMemoryTable.of(table, new FakeObjectStore()), () -> NOW);
  }

  public Withdrawals sharedQuery(long bytes) {
    return Withdrawals.forMany(
        InMemoryTable.of(table, new FakeObjectStore()), () -> NOW, bytes, Sleeper::real);
  }

  /** Makes the message the first occurrence of a running series. */
  public DelayedMessage define(DelayedMessage message) {
    SourceRecord source = message.source();
    List<Header> headers =
        List.of(Header.of("delay-id", message.id().delayId()), Header.of("delay-every", "1h"));
    var occurrence =
        new DelayedMessage(
            new SourceRecord(source.origin(), source.timestamp(), null, null, headers),
            message.target(),
            message.id());
    table
        .idIndex()
        .put(
            new IndexEntry(
                IndexKey.ofOccurrence(CancelKey.of(message)),
                IndexEntry.EntryKind.REQUEST,
                RecordPosition.of(source),
                Optional.of(message.id()),
                Optional.empty(),
                Map.of("delay-every", "1h")),
            SeriesState.OPEN);
    return occurrence;
  }

  /** Stores the marker that extends an earlier move to the definition of this occurrence. */
  public void markDefinition(DelayedMessage occurrence, MarkerState state) {
    var marker =
        CancelMarker.forSingleMessage(
            CancelKey.of(occurrence), RecordPosition.of(occurrence.source()));
    table.editor().put(marker, state);
  }
}
