package io.delayline.sim.recovery;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.DynamoTableMaintenance;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.source.table.Table;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.sim.harness.fault.ServiceBehavior;
import io.delayline.testkit.table.InMemoryDynamoDb;
import io.delayline.testkit.table.TableBehavior;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Opens a table for a recovery, and copies and damages it. */
public record SimTableMaintenance(TestTable table, Random random) implements TableMaintenance {

  Table open() {
    return new InMemoryTable(table.stores(), this, ObjectStore.NONE);
  }

  private TableMaintenance real() {
    var host = new FakeHost(new ManualClock(Instant.EPOCH));
    var pages = new ServiceBehavior(new Random(random.nextLong()));
    var behavior =
        new TableBehavior() {
          @Override
          public OptionalInt shortPage(int items) {
            return pages.shortRowPage(items, Integer.MAX_VALUE);
          }
        };
    var raw =
        new RawTable(
            new InMemoryDynamoDb(table.items(), behavior),
            table.items().name(),
            new SimpleMeterRegistry());
    return new DynamoTableMaintenance(raw, host, new BulkRetrier(host));
  }

  /**
   * A recovery scans its segments on real threads. So that a seed replays, the last segment returns
   * the items of all, in any order.
   */
  @Override
  public void scan(int segment, Consumer<ScannedItem> visitor) {
    if (segment == SEGMENTS - 1) {
      TableMaintenance real = real();
      List<ScannedItem> items = new ArrayList<>();
      IntStream.range(0, SEGMENTS).forEach(each -> real.scan(each, items::add));
      Collections.shuffle(items, random);
      items.forEach(visitor);
    }
  }

  @Override
  public long bytes() {
    return 0;
  }

  @Override
  public void deleteCheckpoint() {
    real().deleteCheckpoint();
  }

  @Override
  public void deletePurgeRules() {
    real().deletePurgeRules();
  }

  /**
   * Deletes each item of a kind with the given probability. The checkpoint, the purge rules, the
   * backlog counts and the journal go as a whole, and the watermark and the topic logs go with any
   * markers.
   */
  void delete(ItemKind kind, double probability) {
    switch (kind) {
      case ROWS, CHUNKS, MARKERS, INDEX ->
          table.editor().delete(kind, _ -> random.nextDouble() < probability);
      case PURGES, BACKLOG, JOURNAL -> table.editor().deleteAll(kind);
      case CONTROL -> deleteCheckpoint();
    }
    if (kind == ItemKind.MARKERS) {
      table.editor().delete(ItemKind.CONTROL, item -> item.key().sort().matches("cancels|log1#.*"));
    }
  }

  void deleteAll() {
    Arrays.stream(ItemKind.values()).forEach(table.editor()::deleteAll);
  }

  /** Stands in for point-in-time recovery. */
  void copyTo(TestTable copy) {
    table.items().select(_ -> true).forEach(copy.items()::put);
  }
}
