package io.delayline.ops.table;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import java.util.function.Consumer;

/**
 * The table calls that only a recovery makes. Every method is idempotent, and throws {@link
 * io.delayline.model.ServiceUnavailableException} if a call fails.
 */
public interface TableMaintenance {

  /** The number of parts of a scan, which can be read concurrently. */
  int SEGMENTS = 32;

  /** Reads one part of the table with strong consistency, in no particular order. */
  void scan(int segment, Consumer<ScannedItem> visitor);

  /** Deletes the frontier and then all cursors, including malformed ones. */
  void deleteCheckpoint();

  void deletePurgeRules();
}
