package io.delayline.ops.deadletter;

import io.delayline.model.RecordOrigin;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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
  private static final int MAX_GROUPS = 1_000;
  private static final int MAX_CAUSES = 5;

  /** What differs between two reports of one cause: quoted values, numbers and times. */
  private static final Pattern VALUES = Pattern.compile("(?<!header )\\B'[^']*'|\\d\\S*");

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
    DeadLetterCursor before = cursor == null ? null : DeadLetterCursor.parse(cursor);
    List<DeadLetterMetadata> older =
        listing.all().reversed().stream()
            .dropWhile(
                letter -> before != null && DeadLetterCursor.of(letter).compareTo(before) >= 0)
            .toList();
    return new DeadLetterPage(
        asOf,
        listing.all().size(),
        listing.resent().size(),
        listing.dismissed().size(),
        groups(listing),
        older.stream().limit(Math.max(0, limit)).map(letter -> entry(letter, listing)).toList(),
        limit > 0 && older.size() > limit
            ? DeadLetterCursor.of(older.get(limit - 1)).toString()
            : null,
        listing.complete());
  }

  public DeadLetterPage oldestFirst() {
    return new DeadLetterPage(
        asOf, total, resent, dismissed, groups, letters.reversed(), next, complete);
  }

  private static DeadLetterEntry entry(DeadLetterMetadata letter, DeadLetterListing listing) {
    return new DeadLetterEntry(
        letter.position(),
        letter.time(),
        letter.code(),
        letter.detail(),
        letter.origin(),
        letter.target(),
        letter.id(),
        letter.record().isCancel(),
        listing.isResent(letter),
        listing.isDismissed(letter));
  }

  private static List<DeadLetterGroup> groups(DeadLetterListing listing) {
    return listing.all().stream()
        .collect(Collectors.groupingBy(letter -> List.of(letter.code(), letter.target())))
        .values()
        .stream()
        .map(letters -> group(letters, listing))
        .sorted(
            Comparator.comparingLong(DeadLetterGroup::count)
                .reversed()
                .thenComparing(DeadLetterGroup::code)
                .thenComparing(DeadLetterGroup::target))
        .limit(MAX_GROUPS)
        .toList();
  }

  private static DeadLetterGroup group(
      List<DeadLetterMetadata> letters, DeadLetterListing listing) {
    DeadLetterMetadata newest = letters.getLast();
    List<DeadLetterMetadata> open = letters.stream().filter(listing::isOpen).toList();
    List<DeadLetterCause> causes = causes(open.isEmpty() ? letters : open);
    return new DeadLetterGroup(
        newest.code(),
        newest.target(),
        letters.size(),
        letters.stream().filter(listing::isResent).count(),
        letters.stream().filter(listing::isDismissed).count(),
        letters.getFirst().time(),
        newest.time(),
        newest.detail(),
        causes.stream().limit(MAX_CAUSES).toList(),
        Math.max(0, causes.size() - MAX_CAUSES));
  }

  private static List<DeadLetterCause> causes(List<DeadLetterMetadata> letters) {
    Map<String, DeadLetterCause> byWording = new LinkedHashMap<>();
    for (DeadLetterMetadata letter : letters.reversed()) {
      byWording.merge(
          VALUES.matcher(letter.detail()).replaceAll(""),
          new DeadLetterCause(letter.detail(), 1),
          (newer, _) -> new DeadLetterCause(newer.detail(), newer.count() + 1));
    }
    return byWording.values().stream()
        .sorted(Comparator.comparingInt(DeadLetterCause::count).reversed())
        .toList();
  }
}
