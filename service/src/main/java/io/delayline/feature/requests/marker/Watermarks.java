package io.delayline.feature.requests.marker;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An epoch second for each {@link Lane}. The watermark of a target is the highest among the lanes
 * that include it, and the earlier seconds are closed for that target.
 *
 * @param ofAll the watermark of {@link Lane#ALL}
 * @param lanes the other lanes, which exist only during and shortly after a lag
 * @param skippedBefore earlier seconds may have been closed while a stuck partition was skipped
 */
public record Watermarks(long ofAll, SortedMap<Lane, Long> lanes, long skippedBefore) {
  public static final Watermarks NONE = new Watermarks(0, Collections.emptySortedMap(), 0);

  public long of(String target) {
    long highest = ofAll;
    for (Map.Entry<Lane, Long> lane : lanes.entrySet()) {
      if (lane.getValue() > highest && lane.getKey().includes(target)) {
        highest = lane.getValue();
      }
    }
    return highest;
  }

  public boolean isClosedFor(CancelKey subject) {
    return subject.due().getEpochSecond() < of(subject.topic());
  }

  /** Returns a watermark that every target of the lane has reached. */
  public long of(Lane lane) {
    return Math.max(lanes.getOrDefault(lane, 0L), ofWiderThan(lane));
  }

  private long ofWiderThan(Lane lane) {
    long highest = ofAll;
    for (Map.Entry<Lane, Long> other : lanes.entrySet()) {
      if (!other.getKey().equals(lane) && other.getKey().covers(lane)) {
        highest = Math.max(highest, other.getValue());
      }
    }
    return highest;
  }

  public long highest() {
    return lanes.values().stream().reduce(ofAll, Math::max);
  }

  /** Returns the widest lane that includes the target and has passed the second. */
  public Optional<Lane> widestPast(String target, long second) {
    return second < ofAll
        ? Optional.of(Lane.ALL)
        : lanes.entrySet().stream()
            .filter(lane -> second < lane.getValue() && lane.getKey().includes(target))
            .map(Map.Entry::getKey)
            .findFirst();
  }

  public Watermarks raise(Lane lane, long second) {
    if (lane.isAll()) {
      return new Watermarks(Math.max(ofAll, second), lanes, skippedBefore);
    }
    var raised = new TreeMap<>(lanes);
    raised.merge(lane, second, Math::max);
    return new Watermarks(ofAll, Collections.unmodifiableSortedMap(raised), skippedBefore);
  }

  public Watermarks skipUpTo(long second) {
    return new Watermarks(ofAll, lanes, Math.max(skippedBefore, second));
  }

  public Watermarks max(Watermarks other) {
    Watermarks result = raise(Lane.ALL, other.ofAll).skipUpTo(other.skippedBefore);
    for (Map.Entry<Lane, Long> lane : other.lanes.entrySet()) {
      result = result.raise(lane.getKey(), lane.getValue());
    }
    return result;
  }

  /** Returns whether a wider lane has caught up, so that no target needs this one any more. */
  public boolean isPassed(Lane lane) {
    return lanes.getOrDefault(lane, 0L) <= ofWiderThan(lane);
  }

  /** Removes a lane unless it is beyond this second. */
  public Watermarks without(Lane lane, long second) {
    var rest = new TreeMap<>(lanes);
    rest.computeIfPresent(lane, (_, reached) -> reached > second ? reached : null);
    return new Watermarks(ofAll, Collections.unmodifiableSortedMap(rest), skippedBefore);
  }

  public Watermarks withoutPassedLanes() {
    Watermarks rest = this;
    for (Lane lane : lanes.keySet()) {
      rest = isPassed(lane) ? rest.without(lane, Long.MAX_VALUE) : rest;
    }
    return rest;
  }
}
