package io.delayline.sim.recovery;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.marker.MarkerPage;
import io.delayline.ops.recovery.RecoveryTable;
import io.delayline.ops.table.TableMaintenance;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowKey;
import io.delayline.sim.harness.fake.SimDynamoTable;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Scans, copies and damages a simulated table. */
record SimTableMaintenance(SimDynamoTable table, Random random) implements TableMaintenance {

  /** The kinds of item that can be lost. */
  enum ItemKind {
    ROWS,
    CHUNKS,
    MARKERS,
    INDEX,
    CHECKPOINT,
    PURGES,
    BACKLOG,
    JOURNAL
  }

  RecoveryTable open(String name) {
    return new RecoveryTable(
        new DynamoStores(
            name,
            table.rows(),
            table.chunks(),
            table.markers(),
            table.idIndex(),
            table.checkpoints(),
            table.backlog(),
            table.purges(),
            table.journal(),
            List.of()),
        this);
  }

  /** One segment has all items, in any order. */
  @Override
  public void scan(int segment, Consumer<ScannedItem> visitor) {
    if (segment == SEGMENTS - 1) {
      List<ScannedItem> items = new ArrayList<>(rows());
      table.chunks().all().forEach(chunk -> items.add(new ScannedItem.Chunk(chunk)));
      table
          .markers()
          .items()
          .forEach(item -> items.add(new ScannedItem.Marker(item.marker(), item.state())));
      var packs = new MarkerPage(Map.of(), table.markers().packs(), Optional.empty());
      ScannedItem.Marker.forEachIn(packs, items::add);
      table
          .idIndex()
          .items()
          .forEach(item -> items.add(new ScannedItem.Entry(item.entry(), item.series())));
      Collections.shuffle(items, random);
      items.forEach(visitor);
    }
  }

  private List<ScannedItem.Row> rows() {
    return table.rows().keys().stream()
        .flatMap(key ->
            table.rows().rows(key).stream()
                .map(row ->
                    new ScannedItem.Row(
                        new RowKey(key, row.sortKey()), ((ParkedStore.StoredRow) row).bundle())))
        .toList();
  }

  @Override
  public void deleteCheckpoint() {
    table.checkpoints().removeFrontier();
    table.checkpoints().cursors().keySet().forEach(table.checkpoints()::remove);
  }

  @Override
  public void deletePurgeRules() {
    table.purges().put(PurgeRules.NONE);
  }

  /** Deletes each item of a kind with the given probability. */
  void delete(ItemKind kind, double probability) {
    Predicate<Object> lost = _ -> random.nextDouble() < probability;
    switch (kind) {
      case ROWS ->
          rows().stream().filter(lost).forEach(row -> table.rows().delete(List.of(row.key())));
      case CHUNKS ->
          table.chunks().all().stream()
              .filter(lost)
              .forEach(chunk -> table.chunks().delete(chunk.key()));
      case MARKERS -> {
        var kept = table.markers().items().stream().filter(lost.negate()).toList();
        var keptPacks = table.markers().packs().stream().filter(lost.negate()).toList();
        table.markers().clear();
        table.markers().putPacks(keptPacks, Duration.ZERO);
        kept.forEach(table.markers()::putItem);
      }
      case INDEX -> {
        var kept = table.idIndex().items().stream().filter(lost.negate()).toList();
        table.idIndex().clear();
        kept.forEach(table.idIndex()::putItem);
      }
      case CHECKPOINT -> deleteCheckpoint();
      case PURGES -> deletePurgeRules();
      case BACKLOG -> table.backlog().clear();
      case JOURNAL -> table.journal().clear();
    }
  }

  void deleteAll() {
    Arrays.stream(ItemKind.values()).forEach(kind -> delete(kind, 1));
  }

  /** Stands in for point-in-time recovery. */
  void copyTo(SimDynamoTable copy) {
    for (ScannedItem.Row row : rows()) {
      RowKey key = row.key();
      Instant due = key.key().start();
      copy.rows()
          .put(List.of(new ParkedRow(key.key(), key.sortKey(), due, 1, row.bundle(), due, 0)));
    }
    table.chunks().all().forEach(copy.chunks()::putDirectly);
    table.markers().items().forEach(copy.markers()::putItem);
    copy.markers().putPacks(table.markers().packs(), Duration.ZERO);
    table.idIndex().items().forEach(copy.idIndex()::putItem);
    table.checkpoints().cursors().forEach(copy.checkpoints()::put);
    table.checkpoints().frontier().ifPresent(copy.checkpoints()::put);
    copy.purges().put(table.purges().read());
    Stream.of(JournalEntry.Settings.class, JournalEntry.Lag.class)
        .flatMap(kind -> table.journal().read(kind, Instant.EPOCH).stream())
        .forEach(copy.journal()::put);
  }
}
