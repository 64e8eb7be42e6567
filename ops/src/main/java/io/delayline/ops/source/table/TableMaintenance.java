package io.delayline.ops.source.table;

import io.delayline.adapter.aws.dynamodb.ScannedItem;
import java.util.function.Consumer;

/**
 * The table calls that only commands make. Every method is idempotent, and throws {@link
 * io.delayline.model.ServiceUnavailableException} if a call fails.
 */
public interface TableMaintenance {

  /** The number of parts of a scan, which can be read concurrently. */
  int SEGMENTS = 32;

  /** Reads one part of the table with strong consistency, in no particular order. */
  void scan(int segment, Consumer<ScannedItem> visitor);

  /** Like {@link #scan}, but leaves half of the table's read capacity to the replicas. */
  default void scanBesideReplicas(int segment, Consumer<ScannedItem> visitor) {
    scan(segment, visitor);
  }

  /**
   * Waits until the command's other reads fit into that half too. It waits only once a scan or
   * {@link #bytes} has learned the capacity.
   */
  default void awaitShare() {}

  /** Returns the size of the table in bytes, which DynamoDB updates about every six hours. */
  long bytes();

  /** Deletes the frontier and then all cursors, including malformed ones. */
  void deleteCheckpoint();

  void deletePurgeRules();
}
