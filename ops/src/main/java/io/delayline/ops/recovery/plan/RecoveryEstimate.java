package io.delayline.ops.recovery.plan;

import io.delayline.config.Config;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.survey.MarkerSet;
import io.delayline.ops.source.PartitionRange;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Estimates the memory and the time of a recovery.
 *
 * <p>The constants were checked by timing {@code delayline recover} on the AWS emulators. One
 * replica with the id index and the S3 tier stored messages of 200 bytes that were due over one
 * day, and stopped. The command then ran on the intact table, and again after the table was
 * deleted. Its memory is the most that a full garbage collection left in a heap that grew in small
 * steps.
 */
public final class RecoveryEstimate {
  /** For the clients, and for the slices that are read concurrently. */
  private static final long BASE_BYTES = 128 << 20;

  /** The parsed pages of a scan's segments. A table with few records does not fill them. */
  private static final long MAX_PAGE_BYTES = 160 << 20;

  private static final int PAGE_BYTES_PER_RECORD = 1 << 10;

  private static final int BYTES_PER_RECORD = 3;
  private static final int BYTES_PER_INDEXED_RECORD = 12;

  private static final int MESSAGES_PER_SECOND = 5_000;
  private static final int REQUESTS_PER_SECOND = 1_000;

  /** A recovery reads its sources at most this often, besides writing. */
  private static final int READINGS = 3;

  private RecoveryEstimate() {}

  /** Throws a {@link ConfigurationException} if the full comparison would run out of memory. */
  public static void requireHeap(RecoveryContext context, Optional<Table> table) {
    long waiting =
        Stream.concat(table.stream(), context.copy().stream())
            .mapToLong(each -> waiting(each, context.startedAt()))
            .max()
            .orElse(0);
    List<PartitionRange> ranges = context.cluster().ranges(context.config().topics().delayTopics());
    long records = waiting + ranges.stream().mapToLong(range -> range.end() - range.begin()).sum();
    boolean hasIndex = !context.config().cancellation().idIndex().equals(TopicPatterns.NONE);
    long pages = Math.min(MAX_PAGE_BYTES, waiting * PAGE_BYTES_PER_RECORD);
    boolean hasCancels = context.config().cancellation().mode() != Config.CancelMode.OFF;
    long markers = hasCancels ? waiting * MarkerSet.BYTES_PER_MARKER : 0;
    long needed =
        BASE_BYTES
            + pages
            + markers
            + records * (hasIndex ? BYTES_PER_INDEXED_RECORD : BYTES_PER_RECORD);
    if (needed > context.options().heapBytes()) {
      throw new ConfigurationException(
          "Comparing about %d records needs a heap of %d MiB, but this command has %d MiB. Run it with more memory, or with JAVA_OPTS=-Xmx%2$dm (in a checkout, DELAYLINE_HEAP=%2$dm)."
              .formatted(
                  records,
                  Math.ceilDiv(needed * 11 / 10, 1 << 20),
                  context.options().heapBytes() >> 20));
    }
  }

  private static long waiting(Table table, Instant now) {
    return table.stores().backlog().read(now.getEpochSecond(), Long.MAX_VALUE).stream()
        .mapToLong(BacklogMinute::records)
        .sum();
  }

  /**
   * @param reading the time in which the plan has read each source once; zero if little is reread
   */
  static long seconds(Duration reading, long messages, long requests) {
    return Math.ceilDiv(READINGS * reading.toMillis(), 1_000)
        + messages / MESSAGES_PER_SECOND
        + requests / REQUESTS_PER_SECOND;
  }
}
