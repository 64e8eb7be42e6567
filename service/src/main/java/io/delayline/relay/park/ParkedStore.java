package io.delayline.relay.park;

import io.delayline.model.Bundle;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SendOutcome;
import java.util.List;
import java.util.Optional;

/**
 * The port for the table of parked rows.
 *
 * <p>Batch calls return one outcome per entry, in order, and never throw. An unprocessed entry is
 * {@link SendOutcome.Retriable}. If the whole call fails, every entry reports that failure. All
 * calls are idempotent.
 */
public interface ParkedStore {
  /** The entry limit of DynamoDB's {@code BatchWriteItem}. */
  int MAX_BATCH = 25;

  /** Stays below the 16 MB limit of DynamoDB's {@code BatchWriteItem}. */
  int MAX_BATCH_BYTES = 15 * 1024 * 1024;

  /** DynamoDB's item size limit, which includes attribute names. */
  int MAX_ITEM_BYTES = 400 * 1024;

  /** An item read from a partition of rows. */
  sealed interface StoredItem {
    String sortKey();
  }

  /** A well-formed row. Its bundle has not been decoded and may be corrupt. */
  record StoredRow(String sortKey, Bundle bundle) implements StoredItem {}

  /**
   * An item that is not a valid row.
   *
   * @param content the item's attributes, serialized for the dead-letter topic
   * @param reason a sentence that describes the defect
   */
  @SuppressWarnings("ArrayRecordComponent") // carried to the dead-letter topic, never compared
  record MalformedItem(String sortKey, byte[] content, String reason) implements StoredItem {}

  /**
   * A page of one partition, in sort key order. A page can be empty although more follow.
   *
   * @param next the exclusive start key of the next page; empty on the last page
   */
  record RowPage(List<StoredItem> rows, Optional<String> next) {
    public RowPage {
      rows = List.copyOf(rows);
    }
  }

  /**
   * Writes up to {@value #MAX_BATCH} rows with distinct keys and together at most {@value
   * #MAX_BATCH_BYTES} bytes; a row of the same key is overwritten.
   */
  List<SendOutcome> put(List<ParkedRow> rows);

  /** Deletes up to {@value #MAX_BATCH} rows. Deleting a missing row succeeds. */
  List<SendOutcome> delete(List<RowKey> rows);

  /**
   * Deletes a row only if it still has this write's stamp. A missing or overwritten row also
   * returns {@link SendOutcome.Acknowledged}. Never throws.
   */
  SendOutcome rollBack(ParkedRow row);

  /**
   * Reads up to 1 MB (DynamoDB's {@code Query} limit) of a partition with strong consistency.
   *
   * @param after the exclusive start sort key; empty for the first page
   * @throws io.delayline.model.ServiceUnavailableException if the read fails
   */
  RowPage read(RowPartitionKey key, Optional<String> after);

  /**
   * Reads at most one row with strong consistency, to detect whether a partition is empty.
   *
   * @return a page that has a next key whenever it has a row, even if no more rows follow
   * @throws io.delayline.model.ServiceUnavailableException if the read fails
   */
  RowPage readFirst(RowPartitionKey key);
}
