package io.delayline.marker;

import java.util.Optional;
import java.util.function.Consumer;

/**
 * A query for the items of one place.
 *
 * @param prefix the start of their sort keys; may be empty
 * @param below an exclusive upper bound of their sort keys, for a range without a prefix
 * @param after the last sort key of the previous page
 */
public record MarkerRange(
    MarkerPlace place, String prefix, Optional<String> below, Optional<String> after) {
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

  private static MarkerRange startingWith(MarkerPlace place, String prefix) {
    return new MarkerRange(place, prefix, Optional.empty(), Optional.empty());
  }

  public MarkerRange continuedAfter(String sortKey) {
    return new MarkerRange(place, prefix, below, Optional.of(sortKey));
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
