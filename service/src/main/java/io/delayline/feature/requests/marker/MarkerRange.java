package io.delayline.feature.requests.marker;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * A query for the items of one place.
 *
 * @param start the prefix of their sort keys, or with {@code below} their lower bound; may be empty
 * @param below an upper bound that is not the sort key of any item
 * @param after the last sort key of the previous page
 */
public record MarkerRange(
    MarkerPlace place, String start, Optional<String> below, Optional<String> after) {
  /** Sorts after the first character of every sort key. */
  private static final String END = String.valueOf((char) ('~' + 1));

  public static MarkerRange all(MarkerPlace place) {
    return startingWith(place, "");
  }

  /** Selects the single markers of one subject, including those for single messages. */
  public static MarkerRange ofSubject(CancelKey subject) {
    return startingWith(subject.shard(), StoredMarker.subjectOf(subject) + " ");
  }

  public static MarkerRange packsOf(MarkerPlace place) {
    return startingWith(place, place instanceof MarkerShard ? MarkerPack.SORT_KEY_PREFIX : "");
  }

  /** Selects the log items that have a marker for an earlier second than this one. */
  public static MarkerRange dueBefore(MarkerPlace log, long second) {
    return new MarkerRange(
        log, "", Optional.of(MarkerPlace.Log.sortKeyPrefix(second)), Optional.empty());
  }

  /**
   * Selects the log items that {@link #dueBefore} selects for {@code to}, but not for {@code from}.
   */
  public static MarkerRange dueBetween(MarkerPlace log, long from, long to) {
    return dueBefore(log, to).skipTo(MarkerPlace.Log.sortKeyPrefix(from)).orElseThrow();
  }

  private static MarkerRange startingWith(MarkerPlace place, String prefix) {
    return new MarkerRange(place, prefix, Optional.empty(), Optional.empty());
  }

  public MarkerRange continuedAfter(String sortKey) {
    return new MarkerRange(place, start, below, Optional.of(sortKey));
  }

  /** Returns the part of this range from a later sort key on, unless the range ends before it. */
  public Optional<MarkerRange> skipTo(String sortKey) {
    String end = below.orElse(start + END);
    return sortKey.compareTo(end) < 0
        ? Optional.of(new MarkerRange(place, sortKey, Optional.of(end), Optional.empty()))
        : Optional.empty();
  }

  /** Returns the unread items of the group in which the previous page ended. */
  public MarkerRange restOf(MarkerGroup group) {
    return new MarkerRange(place, group.prefix(), Optional.empty(), after);
  }

  /** Reads all pages. Each is one call, with its own retries. */
  public void readAll(MarkerStore store, Consumer<MarkerPage> action) {
    for (Optional<MarkerRange> rest = Optional.of(this); rest.isPresent(); ) {
      MarkerPage page = store.read(rest.get());
      action.accept(page);
      rest = page.next();
    }
  }
}
