package io.delayline.ops.query.deadletter;

import io.delayline.model.RecordOrigin;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of the dead letters that match a filter, with totals over all pages.
 *
 * @param groups the 1,000 largest groups, largest first
 * @param letters newest first, unless the page is {@link #oldestFirst}
 * @param next the cursor of the next page; null on the last page
 * @param complete false if only a part of the dead-letter topics was read
 */
public record DeadLetterPage(
    Instant asOf,
    int total,
    int resent,
    int dismissed,
    List<DeadLetterGroup> groups,
    List<DeadLetterEntry> letters,
    @Nullable String next,
    boolean complete) {
  /**
   * The dead letters with one error code and target topic.
   *
   * @param detail the cause and the fix, from the newest of them
   * @param causes the five most frequent among the open dead letters, or among all if none is open
   * @param moreCauses the number of further causes
   */
  public record DeadLetterGroup(
      String code,
      String target,
      long count,
      long resent,
      long dismissed,
      Instant first,
      Instant last,
      String detail,
      List<DeadLetterCause> causes,
      int moreCauses) {}

  /** The dead letters whose details differ only in values, with the detail of the newest. */
  public record DeadLetterCause(String detail, int count) {}

  /** A dead letter, with the fields of {@link DeadLetterMetadata}, and whether it is a cancel. */
  public record DeadLetterEntry(
      RecordOrigin position,
      Instant time,
      String code,
      String detail,
      String origin,
      String target,
      String id,
      boolean cancel,
      boolean resent,
      boolean dismissed) {}

  /** Returns up to {@code limit} dead letters that are older than the cursor. */
  public static DeadLetterPage of(
      DeadLetterListing listing, @Nullable String cursor, int limit, Instant asOf) {
    var tally = new DeadLetterTally(cursor, limit);
    listing
        .all()
        .forEach(each -> tally.add(each, listing.isResent(each), listing.isDismissed(each)));
    return tally.toPage(asOf, listing.complete());
  }

  public DeadLetterPage oldestFirst() {
    return new DeadLetterPage(
        asOf, total, resent, dismissed, groups, letters.reversed(), next, complete);
  }
}
