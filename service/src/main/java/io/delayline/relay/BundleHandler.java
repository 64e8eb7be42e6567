package io.delayline.relay;

import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Takes over the bundles that {@linkplain Bundle#isReference refer} to records which are stored
 * elsewhere. Without a handler, the relay leaves them to other replicas, as it does the bundles of
 * a newer release. Implementations are thread-safe, and do not block.
 */
public interface BundleHandler {
  /** Starts to collect the rows that promotion sends as one SQS message. */
  RowBatch newBatch();

  /**
   * Decodes a bundle that the drain has received, and returns the work to start once the bundle is
   * leased.
   */
  Consumer<Lease> open(Bundle bundle) throws UnreadableBundleException;

  /** The rows of one SQS message. Only one thread uses a batch. */
  interface RowBatch {
    /** Adds a row, or returns empty if the row needs a new batch. An empty batch takes any row. */
    Optional<BatchedRow> tryAdd(Bundle row) throws UnreadableBundleException;
  }

  /**
   * What promotion sends for a row.
   *
   * @param due when the drain must receive the bundle
   */
  record BatchedRow(Bundle bundle, Instant due, int records) {}

  /** The drain's exclusive use of one SQS message. */
  interface Lease {
    /** Marks the message as in progress. Returns false if the lease has been given up. */
    boolean begin();

    /** Whether the message is certainly still invisible to other replicas. */
    boolean isHeld();

    /** Whether any replica may have worked on the message before. */
    boolean isPossibleDuplicate();

    /**
     * Deletes the message if the outcome is acknowledged, and otherwise releases it for a retry.
     */
    void complete(SendOutcome outcome);
  }
}
