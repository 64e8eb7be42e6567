package io.delayline.ops.fact.stored;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.source.table.TableMaintenance;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Reads every item of a table, in no particular order. A failed call ends the scan. */
public record TableScanner(TableMaintenance table) {
  /**
   * Scans the table, and calls the visitor concurrently.
   *
   * @param readers how many segments to read at once. Each holds a page in memory.
   */
  public void scan(int readers, Consumer<ScannedItem> visitor) {
    ConcurrentReads.forEach(tasks(readers, visitor), Runnable::run);
  }

  /** Returns the readers of a {@link #scan}, for a caller that has its own threads. */
  public List<Runnable> tasks(int readers, Consumer<ScannedItem> visitor) {
    return IntStream.range(0, readers)
        .<Runnable>mapToObj(first -> () -> read(first, readers, visitor))
        .toList();
  }

  private void read(int first, int step, Consumer<ScannedItem> visitor) {
    for (int segment = first; segment < TableMaintenance.SEGMENTS; segment += step) {
      table.scan(segment, visitor);
    }
  }
}
