package io.delayline.feature.requests.watermark;

import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.RequestProgress;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Holds the messages of a stuck partition while their seconds are closed for the sake of all other
 * messages. Their requests have the same key, and so are in the same partition. Such a message is
 * delivered only after this replica has itself seen that partition read far enough. Until then, a
 * timely request can cancel it although its second is closed.
 *
 * <p>One thread updates it, and any may read it.
 */
public final class HeldPartitions {
  /**
   * The epoch seconds before which a partition has no unapplied timely request.
   *
   * @param lagging the seconds of the targets that are behind the others, named as in {@link
   *     RequestProgress#targets}
   */
  public record Progress(long ofOthers, Map<String, Long> lagging) {
    long of(String target) {
      Long own = RequestProgress.isPrefix(target) ? null : lagging.get(target);
      return own != null
          ? own
          : lagging.entrySet().stream()
              .filter(each -> RequestProgress.covers(each.getKey(), target))
              .map(Map.Entry::getValue)
              .reduce(ofOthers, Math::min);
    }

    private long lowest() {
      return lagging.values().stream().reduce(ofOthers, Math::min);
    }

    /** A late request can lower a report, but what was once proven still holds. */
    private Progress max(Progress later) {
      long others = Math.max(ofOthers, later.ofOthers);
      Map<String, Long> merged = new HashMap<>(lagging);
      merged.putAll(later.lagging);
      merged.replaceAll((target, _) -> Math.max(of(target), later.of(target)));
      merged.values().removeIf(second -> second >= others);
      return new Progress(others, merged);
    }
  }

  /**
   * @param staleBefore the markers of earlier seconds may have been cached before the partition's
   *     requests were applied
   */
  private record State(Progress progress, long staleBefore) {}

  private static final State UNREAD = new State(new Progress(0, Map.of()), 0);

  /** A partition that no longer exists has no requests. */
  private static final State REMOVED = new State(new Progress(Long.MAX_VALUE, Map.of()), 0);

  private final Supplier<Watermarks> limits;
  private volatile Map<SourcePartition, State> states = Map.of();
  private volatile long releasedBefore;

  HeldPartitions(Supplier<Watermarks> limits) {
    this.limits = limits;
  }

  /** Takes a reading of all partitions. Call it before the reading raises any limit. */
  public void update(Map<SourcePartition, Progress> readings) {
    Watermarks closable = limits.get();
    long skippedBefore = Math.min(closable.highest(), closable.skippedBefore());
    Map<SourcePartition, State> next = new HashMap<>();
    readings.forEach((partition, reading) -> {
      State last = states.getOrDefault(partition, UNREAD);
      long staleBefore = last.progress.lowest() < skippedBefore ? skippedBefore : last.staleBefore;
      next.put(partition, new State(last.progress.max(reading), staleBefore));
    });
    states = next;
  }

  /** Ends the wait of all earlier epoch seconds. */
  public void release(long second) {
    releasedBefore = second;
  }

  /** Returns whether a message that is due in this epoch second must wait. */
  public boolean holds(RecordOrigin message, String target, long second) {
    return mayHold(second) && second >= stateOf(SourcePartition.of(message)).progress.of(target);
  }

  /** Returns whether the partition's messages of this epoch second wait, whatever their target. */
  public boolean holdsAll(SourcePartition partition, long second) {
    return mayHold(second) && second >= stateOf(partition).progress.ofOthers;
  }

  private boolean mayHold(long second) {
    return second < limits.get().skippedBefore() && second >= releasedBefore;
  }

  /** Returns {@link Long#MAX_VALUE} if the partition holds no second. */
  long firstHeldSecond(SourcePartition partition) {
    long second = Math.max(releasedBefore, stateOf(partition).progress.ofOthers);
    return mayHold(second) ? second : Long.MAX_VALUE;
  }

  /** Returns the partitions that hold this epoch second or an earlier one. */
  Set<SourcePartition> holding(long second) {
    return states.keySet().stream()
        .filter(partition -> firstHeldSecond(partition) <= second)
        .collect(Collectors.toSet());
  }

  /** Returns whether the cached markers of a message that no longer waits can be incomplete. */
  public boolean mayLackMarkers(RecordOrigin message, long second) {
    return second < stateOf(SourcePartition.of(message)).staleBefore;
  }

  private State stateOf(SourcePartition partition) {
    Map<SourcePartition, State> known = states;
    return known.getOrDefault(partition, known.isEmpty() ? UNREAD : REMOVED);
  }
}
