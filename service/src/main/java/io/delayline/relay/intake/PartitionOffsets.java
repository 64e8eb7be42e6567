package io.delayline.relay.intake;

import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DeferrableRecords;
import java.util.List;
import java.util.Optional;

/**
 * How far a partition is read, settled or committed.
 *
 * @param next the offset below which this holds for every record
 * @param readAhead the offset, at least {@code next}, below which it holds for every record that is
 *     not {@linkplain DeferrableRecords deferrable}
 * @param settled further settled records: from a handover, or deferrable ones that were read ahead
 * @param requests present if cancellation is on, and {@code next} lags
 */
public record PartitionOffsets(
    long next, long readAhead, SettledRanges settled, Optional<RequestProgress> requests) {
  /** Reading more records again would make short delays late. */
  private static final int MAX_RESCAN = 50_000;

  public PartitionOffsets {
    readAhead = Math.max(next, readAhead);
  }

  public PartitionOffsets(long next, long readAhead, SettledRanges settled) {
    this(next, readAhead, settled, Optional.empty());
  }

  public PartitionOffsets(long next, long readAhead) {
    this(next, readAhead, SettledRanges.NONE);
  }

  /** The same offset for all records. */
  public static PartitionOffsets at(long next) {
    return new PartitionOffsets(next, next);
  }

  /**
   * Returns whether a record was handled ahead of its turn and must not be handled again. That is
   * unknown for a record whose headers could not be read.
   */
  public static boolean wasReadAhead(SourceRecord record, long readAhead) {
    return record.origin().offset() < readAhead
        && record.skipped() == null
        && !DeferrableRecords.isDeferrable(record);
  }

  public PartitionOffsets with(Optional<RequestProgress> progress) {
    return new PartitionOffsets(next, readAhead, settled, progress);
  }

  /**
   * Returns the positions at which a new owner resumes after this commit. Its read-ahead returns to
   * the first request that is not applied. If that is far back or unknown, the requests of its
   * target are left to polling. The result's {@code requests} describe the records that the
   * read-ahead will not see.
   */
  public PartitionOffsets forNextOwner() {
    RequestProgress progress =
        requests.orElseGet(() -> new RequestProgress(readAhead, RequestProgress.ANY_TIME, 0));
    long nearest =
        progress.byTarget().values().stream()
            .mapToLong(RequestProgress.Applied::below)
            .filter(offset -> readAhead - offset <= MAX_RESCAN)
            .min()
            .orElse(readAhead);
    long from = Math.clamp(nearest, next, readAhead);
    var rescanned = new SettledRanges(List.of(), List.of(from, readAhead));
    return new PartitionOffsets(
        next,
        from,
        from == readAhead
            ? settled
            : settled.union(rescanned, new PartitionOffsets(next, from)).fitted(),
        from == next ? Optional.empty() : Optional.of(progress.resumedAt(from)));
  }

  public PartitionOffsets max(PartitionOffsets other) {
    return new PartitionOffsets(Math.max(next, other.next), Math.max(readAhead, other.readAhead));
  }

  /** Returns whether either offset is higher than its counterpart. */
  boolean exceeds(PartitionOffsets other) {
    return next > other.next || readAhead > other.readAhead;
  }
}
