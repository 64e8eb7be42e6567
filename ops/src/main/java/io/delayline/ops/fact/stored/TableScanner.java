package io.delayline.ops.fact.stored;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.source.table.TableMaintenance;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Reads every item of a table, in no particular order. A failed call ends the scan. */
public record TableScanner(TableMaintenance table) {
  /**
   * Scans the table with half of its read capacity, and calls the visitor concurrently.
   *
   * @param readers how many segments to read at once. Each holds a page in memory.
   */
  public void scan(int readers, Consumer<ScannedItem> visitor) {
    ConcurrentReads.forEach(
        divide(readers, segment -> table.scanBesideReplicas(segment, visitor)), Runnable::run);
  }

  /** Returns the readers of a scan at full speed, for a recovery, which has its own threads. */
  public List<Runnable> tasks(int readers, Consumer<ScannedItem> visitor) {
    return divide(readers, segment -> table.scan(segment, visitor));
  }

  /** Keeps the readers far apart, because adjacent segments share a physical partition. */
  private static List<Runnable> divide(int readers, IntConsumer read) {
    int segments = TableMaintenance.SEGMENTS;
    return IntStream.range(0, readers)
        .<Runnable>mapToObj(i ->
            () ->
                IntStream.range(i * segments / readers, (i + 1) * segments / readers).forEach(read))
        .toList();
  }
}
