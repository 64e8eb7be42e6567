package io.delayline.feature.tier;

import io.delayline.model.DelayedMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Predicts how many slices per record the regrouping of mixed slices will need, from the windows
 * that this replica's recent records fell into. Other replicas' records only lower the real figure.
 * Thread-safe.
 */
final class RegroupingEstimator {
  private final SliceSchedule schedule;
  private final long maxFootprint;
  private final Set<Long> windows = new HashSet<>();
  private long mixedSecond;
  private long records;
  private long footprint;
  private double previous = 1;
  private boolean followsFullSample;
  private long windowFootprint;
  private long previousWindowFootprint;

  /**
   * @param maxFootprint the most that is regrouped together
   */
  RegroupingEstimator(SliceSchedule schedule, long maxFootprint) {
    this.schedule = schedule;
    this.maxFootprint = maxFootprint;
  }

  /** Adds the messages of a flush, at least one. */
  synchronized RegroupingEstimate add(List<DelayedMessage> messages) {
    long second = schedule.mixedSecond();
    boolean wasIdle = second - mixedSecond > schedule.windowSeconds();
    if (second != mixedSecond) {
      previousWindowFootprint = wasIdle ? 0 : windowFootprint;
      windowFootprint = 0;
    }
    if (second != mixedSecond || footprint >= maxFootprint) {
      // A sample that the end of a window cut short says little, unless it is all there is.
      boolean isRemainder = followsFullSample && footprint < maxFootprint;
      if (wasIdle || !isRemainder) {
        previous = wasIdle ? 1 : current();
      }
      followsFullSample = second == mixedSecond;
      mixedSecond = second;
      windows.clear();
      records = 0;
      footprint = 0;
    }
    messages.forEach(message -> windows.add(schedule.windowOf(message.due())));
    records += messages.size();
    long added = SliceWriter.footprint(messages);
    footprint += added;
    windowFootprint += added;
    double load = (double) Math.max(previousWindowFootprint, windowFootprint) / maxFootprint;
    return new RegroupingEstimate(Math.min(previous, current()), load, previousWindowFootprint > 0);
  }

  private double current() {
    return (double) windows.size() / records;
  }
}
