package io.delayline.relay.promote;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCounts;
import io.delayline.model.Bundle;
import io.delayline.relay.park.RowKey;
import io.delayline.relay.queue.QueueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A row with the due time and size found by decoding its bundle. Rows are decoded before they are
 * joined, because one corrupt row would make the whole joined bundle unreadable.
 *
 * @param due the earliest due time of the records
 * @param records the record count; 0 if the bundle's version is newer than this code
 */
record DecodedRow(RowKey key, Bundle bundle, Instant due, int records, BundleCounts counts) {
  /** Rows that are sent as one bundle. */
  record JoinedRows(List<DecodedRow> rows) {
    JoinedRows {
      rows = List.copyOf(rows);
    }

    QueueWriter.QueueEntry entry() {
      List<Bundle> bundles = rows.stream().map(DecodedRow::bundle).toList();
      BundleCounts counts =
          rows.stream().map(DecodedRow::counts).reduce(BundleCounts::plus).orElseThrow();
      return new QueueWriter.QueueEntry(Bundle.joined(bundles), due(), counts);
    }

    Instant due() {
      return Collections.min(rows.stream().map(DecodedRow::due).toList());
    }

    int records() {
      return rows.stream().mapToInt(DecodedRow::records).sum();
    }

    /** One bundle per row. */
    List<JoinedRows> split() {
      return rows.stream().map(row -> new JoinedRows(List.of(row))).toList();
    }
  }

  /** Whether the row holds a reference that this replica has decoded. */
  boolean isReference() {
    return bundle.isReference() && !hasNewerVersion();
  }

  boolean hasNewerVersion() {
    return records == 0;
  }

  /**
   * Joins adjacent rows of the same due second into bundles of at most {@code bundleBytes} base64
   * bytes. All references form one further bundle, which the caller bounds.
   */
  static List<JoinedRows> join(List<DecodedRow> rows, int bundleBytes) {
    List<JoinedRows> joined = new ArrayList<>();
    List<DecodedRow> group = new ArrayList<>();
    List<DecodedRow> references = new ArrayList<>();
    for (DecodedRow row : rows) {
      if (row.isReference()) {
        references.add(row);
        continue;
      }
      if (!group.isEmpty() && !fits(group, row, bundleBytes)) {
        joined.add(new JoinedRows(group));
        group.clear();
      }
      group.add(row);
    }
    if (!group.isEmpty()) {
      joined.add(new JoinedRows(group));
    }
    if (!references.isEmpty()) {
      joined.add(new JoinedRows(references));
    }
    return joined;
  }

  private static boolean fits(List<DecodedRow> group, DecodedRow row, int bundleBytes) {
    long bytes = 1 + row.bundle().size() + group.stream().mapToLong(r -> r.bundle().size()).sum();
    BundleCounts counts =
        group.stream().map(DecodedRow::counts).reduce(row.counts(), BundleCounts::plus);
    return !row.hasNewerVersion()
        && !group.getFirst().hasNewerVersion()
        && row.due().getEpochSecond() == group.getFirst().due().getEpochSecond()
        && BundleBase64.size(bytes) <= bundleBytes
        && counts.fitsOneBundle();
  }
}
