package io.delayline.feature.requests.marker;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The three kinds of {@link MarkerPlace}, in the order in which ticks move a packed marker.
 *
 * <p>A tick copies a marker to a later level before it deletes the original. A reader that finishes
 * each level before it starts the next therefore finds a marker that is being moved. Any other
 * order can miss a cancel, so readers take the order from {@link #inReadOrder}.
 */
public enum MarkerLevel {
  LOG,
  WINDOW,
  SECOND;

  private static final List<MarkerLevel> READ_ORDER = List.of(LOG, WINDOW, SECOND);

  public static MarkerLevel of(MarkerPlace place) {
    return switch (place) {
      case MarkerPlace.Log _ -> LOG;
      case MarkerPlace.Window _ -> WINDOW;
      case MarkerShard _ -> SECOND;
    };
  }

  /** Calls the function for one level after the other, and concatenates its results. */
  public static <T> List<T> inReadOrder(Function<MarkerLevel, List<T>> forLevel) {
    List<T> results = new ArrayList<>();
    for (MarkerLevel level : READ_ORDER) {
      results.addAll(forLevel.apply(level));
    }
    return results;
  }

  /** Returns this level's places that can have a marker of the epoch second. */
  public List<MarkerPlace> placesOf(long second) {
    return switch (this) {
      case LOG -> MarkerPlace.Log.all();
      case WINDOW -> MarkerPlace.Window.allOf(second);
      case SECOND -> List.copyOf(MarkerShard.allOf(second));
    };
  }

  /** Returns this level's places that can have a marker of the shard. */
  public List<MarkerPlace> placesOf(MarkerShard shard) {
    return this == SECOND ? List.of(shard) : placesOf(shard.second());
  }
}
