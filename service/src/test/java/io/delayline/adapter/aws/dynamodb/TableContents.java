package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerPack;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.feature.requests.marker.MarkerPlace;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.testkit.table.TableItem;
import io.delayline.testkit.table.TableItems;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Reads a table's items with the adapters' mappers, without making a request. */
public record TableContents(TableItems items) {

  public List<TableItem> all(ItemKind kind) {
    return items.select(key -> ItemKind.of(key) == kind);
  }

  /** The partition keys that have rows, by due second and shard. */
  public List<RowPartitionKey> rowKeys() {
    return all(ItemKind.ROWS).stream()
        .map(item -> item.key().partition())
        .distinct()
        .map(key -> RowPartitionKey.parse(key).orElseThrow())
        .sorted(
            Comparator.comparingLong(RowPartitionKey::second)
                .thenComparingInt(RowPartitionKey::shard))
        .toList();
  }

  public int rowCount() {
    return all(ItemKind.ROWS).size();
  }

  public List<ParkedStore.StoredItem> rows(RowPartitionKey key) {
    return items.select(key.toString()).stream()
        .map(item -> RawItemParser.parseRow(item.attributes()))
        .toList();
  }

  public List<ChunkStore.Chunk> chunks() {
    return parsed(ItemKind.CHUNKS, ScannedItem.Chunk.class).map(ScannedItem.Chunk::chunk).toList();
  }

  /** The markers that are not in packs, by partition key and sort key. */
  public SequencedMap<CancelMarker, MarkerState> markers() {
    SequencedMap<CancelMarker, MarkerState> markers = new LinkedHashMap<>();
    markerPages().forEach(page -> markers.putAll(page.markers()));
    return markers;
  }

  public List<MarkerPack> packs() {
    return markerPages().flatMap(page -> page.packs().stream()).toList();
  }

  private Stream<MarkerPage> markerPages() {
    return all(ItemKind.MARKERS).stream()
        .sorted(Comparator.comparing(item -> item.key().partition()))
        .map(item ->
            CancelMarkerItemMapper.page(
                MarkerPlace.parse(item.key().partition()).orElseThrow(),
                List.of(item.attributes()),
                Optional.empty()));
  }

  public List<IndexEntry> entries() {
    return parsed(ItemKind.INDEX, ScannedItem.Entry.class).map(ScannedItem.Entry::entry).toList();
  }

  /** Every series that has an entry, even if it has ended, sorted by target and id. */
  public List<SeriesState> series() {
    return parsed(ItemKind.INDEX, ScannedItem.Entry.class)
        .flatMap(entry -> entry.series().stream())
        .sorted(Comparator.comparing(SeriesState::definition, SeriesList.ORDER))
        .toList();
  }

  /** The TTLs of the items that have one. */
  public List<Instant> expiries(ItemKind kind) {
    return all(kind).stream().flatMap(item -> item.expiry().stream()).toList();
  }

  /** The entries of all kinds, the oldest first. */
  public List<JournalEntry> journal() {
    return all(ItemKind.JOURNAL).stream()
        .flatMap(TableContents::journalEntry)
        .sorted(Comparator.comparing(JournalEntry::at))
        .toList();
  }

  /** Returns a list to which each later journal entry is added when it is first written. */
  public List<JournalEntry> watchJournal() {
    List<JournalEntry> written = new CopyOnWriteArrayList<>();
    items.onChange((before, after) -> {
      if (before == null
          && after != null
          && ItemKind.of(after.key().partition()) == ItemKind.JOURNAL) {
        journalEntry(after).forEach(written::add);
      }
    });
    return written;
  }

  private static Stream<JournalEntry> journalEntry(TableItem item) {
    return AbstractKeyedItem.read(JournalItem.SCHEMA, item.attributes()).toEntry().stream();
  }

  private <T extends ScannedItem> Stream<T> parsed(ItemKind kind, Class<T> type) {
    return all(kind).stream()
        .<ScannedItem>mapMulti((item, found) -> RawItemParser.visit(item.attributes(), found))
        .map(type::cast);
  }
}
