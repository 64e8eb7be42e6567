package io.delayline.ops.query.deadletter;

import io.delayline.ops.fact.deadletter.DeadLetterCursor;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.DeadLetters;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Builds a {@link DeadLetterPage} from dead letters in any order, and keeps only those it shows.
 */
final class DeadLetterTally implements DeadLetters.Summary {

  private static final int MAX_GROUPS = 1_000;
  private static final int MAX_CAUSES = 5;

  /** What differs between two reports of one cause: quoted values, numbers and times. */
  private static final Pattern VALUES = Pattern.compile("(?<!header )\\B'[^']*'|\\d\\S*");

  /** The sums of some dead letters, with the detail of the newest. */
  private record Sum(
      int count, int resent, int dismissed, Instant first, DeadLetterCursor newest, String detail) {
    Sum plus(Sum other) {
      Sum later = newest.compareTo(other.newest) > 0 ? this : other;
      return new Sum(
          count + other.count,
          resent + other.resent,
          dismissed + other.dismissed,
          first.isBefore(other.first) ? first : other.first,
          later.newest,
          later.detail);
    }
  }

  private record Group(String code, String target) {}

  private record Cause(Group group, String wording) {}

  private final @Nullable DeadLetterCursor before;
  private final int limit;
  private final Map<Cause, Sum> all = new HashMap<>();
  private final Map<Cause, Sum> open = new HashMap<>();
  private final TreeMap<DeadLetterCursor, DeadLetterPage.DeadLetterEntry> newest = new TreeMap<>();
  private boolean hasMore;

  /** The page has up to {@code limit} dead letters that are older than the cursor. */
  DeadLetterTally(@Nullable String cursor, int limit) {
    this.before = cursor == null ? null : DeadLetterCursor.parse(cursor);
    this.limit = Math.max(0, limit);
  }

  @Override
  public void add(DeadLetterMetadata letter, boolean isResent, boolean isDismissed) {
    DeadLetterCursor place = DeadLetterCursor.of(letter);
    var cause =
        new Cause(
            new Group(letter.code(), letter.target()),
            VALUES.matcher(letter.detail()).replaceAll(""));
    var one =
        new Sum(1, isResent ? 1 : 0, isDismissed ? 1 : 0, letter.time(), place, letter.detail());
    all.merge(cause, one, Sum::plus);
    if (!isResent && !isDismissed) {
      open.merge(cause, one, Sum::plus);
    }
    if (before == null || place.compareTo(before) < 0) {
      newest.put(
          place,
          new DeadLetterPage.DeadLetterEntry(
              letter.position(),
              letter.time(),
              letter.code(),
              letter.detail(),
              letter.origin(),
              letter.target(),
              letter.id(),
              letter.record().isCancel(),
              isResent,
              isDismissed));
      hasMore |= newest.size() > limit && newest.pollFirstEntry() != null;
    }
  }

  /** Returns the number of different causes. */
  @Override
  public int size() {
    return all.size();
  }

  DeadLetterPage toPage(Instant asOf, boolean complete) {
    Map<Group, List<Sum>> openCauses = byGroup(open);
    return new DeadLetterPage(
        asOf,
        all.values().stream().mapToInt(Sum::count).sum(),
        all.values().stream().mapToInt(Sum::resent).sum(),
        all.values().stream().mapToInt(Sum::dismissed).sum(),
        byGroup(all).entrySet().stream()
            .map(each ->
                group(
                    each.getKey(),
                    each.getValue(),
                    openCauses.getOrDefault(each.getKey(), each.getValue())))
            .sorted(
                Comparator.comparingLong(DeadLetterPage.DeadLetterGroup::count)
                    .reversed()
                    .thenComparing(DeadLetterPage.DeadLetterGroup::code)
                    .thenComparing(DeadLetterPage.DeadLetterGroup::target))
            .limit(MAX_GROUPS)
            .toList(),
        List.copyOf(newest.reversed().values()),
        hasMore && limit > 0 ? newest.firstKey().toString() : null,
        complete);
  }

  private static Map<Group, List<Sum>> byGroup(Map<Cause, Sum> sums) {
    return sums.entrySet().stream()
        .collect(
            Collectors.groupingBy(
                each -> each.getKey().group(),
                Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
  }

  private static DeadLetterPage.DeadLetterGroup group(
      Group group, List<Sum> causes, List<Sum> shown) {
    Sum total = causes.stream().reduce(Sum::plus).orElseThrow();
    return new DeadLetterPage.DeadLetterGroup(
        group.code(),
        group.target(),
        total.count(),
        total.resent(),
        total.dismissed(),
        total.first(),
        total.newest().time(),
        total.detail(),
        shown.stream()
            .sorted(Comparator.comparingInt(Sum::count).thenComparing(Sum::newest).reversed())
            .limit(MAX_CAUSES)
            .map(cause -> new DeadLetterPage.DeadLetterCause(cause.detail(), cause.count()))
            .toList(),
        Math.max(0, shown.size() - MAX_CAUSES));
  }
}
