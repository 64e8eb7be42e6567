package io.delayline.ops.source.table;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.ops.base.ConcurrentReads;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * The table calls that only commands make. Every method is idempotent, and throws {@link
 * io.delayline.model.ServiceUnavailableException} if a call fails.
 */
public interface TableMaintenance {

  /** The number of parts of a scan, which can be read concurrently. */
  int SEGMENTS = 32;

  /** Reads one part of the table with strong consistency, in no particular order. */
  void scan(int segment, Consumer<ScannedItem> visitor);

  /** Reads all parts, so many at once. */
  default void scanAll(int readers, Consumer<ScannedItem> visitor) {
    ConcurrentReads.forEach(
        IntStream.range(0, readers).boxed().toList(),
        reader -> {
          for (int segment = reader; segment < SEGMENTS; segment += readers) {
            scan(segment, visitor);
          }
        });
  }

  /** Returns the size of the table in bytes, which DynamoDB updates about every six hours. */
  long bytes();

  /** Deletes the frontier and then all cursors, including malformed ones. */
  void deleteCheckpoint();

  void deletePurgeRules();
}
