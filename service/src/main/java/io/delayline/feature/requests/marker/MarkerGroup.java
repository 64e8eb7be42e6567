package io.delayline.feature.requests.marker;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adjacent items of one partition key whose markers all have the same target. Their sort keys name
 * that target, so a reader for another target can skip them. Releases that do not know the names
 * read these items like any others.
 *
 * @param prefix the start of the items' sort keys, which ends with a space
 * @param firstSecond no marker is due before this epoch second
 */
public record MarkerGroup(String prefix, long firstSecond, Owner owner) {
  private static final Pattern LOG_KEY = Pattern.compile("(\\d{12}) (to|only)=(\\S+) ");
  private static final Pattern COPY_KEY = Pattern.compile("(?:~pack#)?to=(\\S+) ");
  private static final Pattern SINGLE_MARKER_KEY = Pattern.compile("\\d+ (\\S+) ");

  /**
   * The messages that the markers of a group can cancel.
   *
   * @param second their due epoch second, if the sort key restricts it
   */
  public record Owner(String target, OptionalLong second) {
    static Owner anySecond(CancelMarker marker) {
      return new Owner(marker.subject().topic(), OptionalLong.empty());
    }

    static Owner oneSecond(CancelMarker marker) {
      return new Owner(marker.subject().topic(), OptionalLong.of(marker.shard().second()));
    }

    public boolean includes(CancelKey subject) {
      long due = subject.due().getEpochSecond();
      return second.orElse(due) == due && target.equals(subject.topic());
    }

    /** Returns the part of a pack's sort key that names this owner. */
    String label() {
      return (second.isPresent() ? "only=" : "to=") + target + " ";
    }
  }

  /** Returns the group of an item, or empty if its markers can have any target. */
  public static Optional<MarkerGroup> of(MarkerPlace place, String sortKey) {
    boolean isLog = place instanceof MarkerPlace.Log;
    Matcher key = patternOf(place, sortKey).matcher(sortKey);
    if (!key.lookingAt()) {
      return Optional.empty();
    }
    long first =
        switch (place) {
          case MarkerPlace.Log _ -> Long.parseLong(key.group(1));
          case MarkerPlace.Window window -> window.start();
          case MarkerShard shard -> shard.second();
        };
    OptionalLong second =
        isLog && key.group(2).equals("only") ? OptionalLong.of(first) : OptionalLong.empty();
    return Optional.of(
        new MarkerGroup(key.group(), first, new Owner(key.group(key.groupCount()), second)));
  }

  private static Pattern patternOf(MarkerPlace place, String sortKey) {
    return switch (place) {
      case MarkerPlace.Log _ -> LOG_KEY;
      case MarkerShard _ when !sortKey.startsWith(MarkerPack.SORT_KEY_PREFIX) -> SINGLE_MARKER_KEY;
      case MarkerShard _, MarkerPlace.Window _ -> COPY_KEY;
    };
  }

  /** Returns a sort key that lies between this group and the next item. */
  public String end() {
    return prefix.substring(0, prefix.length() - 1) + (char) (' ' + 1);
  }
}
