package io.delayline.feature.tier;

import io.delayline.model.Route;
import io.delayline.model.SliceReference;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Decides under which second a slice's row is filed, and when the slice is read.
 *
 * <p>Due times are divided into <em>windows</em> of a third of the delay queue's range. A slice
 * within one window is filed under the window's first second. It is read as soon as the delay queue
 * can reach the window's end, which leaves two windows for retries.
 *
 * <p>One flush of scattered due times would need a slice for almost every record. It is stored as a
 * <em>mixed</em> slice instead, which spans windows. Mixed slices of all replicas are filed under
 * one second just above the frontier, so they are soon promoted together and regrouped by window.
 * This batches minutes of traffic without delaying any offset commit.
 *
 * <p>A slice costs a row and a read, so a regrouping should find many records for each window:
 *
 * <ul>
 *   <li>A light load files its mixed slices under every second window, which doubles the records of
 *       a regrouping.
 *   <li>A heavy load exceeds the memory of one regrouping. It deals the windows out to a few
 *       <em>stripes</em>, and files each stripe in its own shard. A regrouping then covers fewer
 *       windows with the same number of records.
 * </ul>
 *
 * <p>A change of the range changes the windows. Existing slices are still delivered, but the
 * searches of the commands can miss them.
 */
public record SliceSchedule(Route.Limits limits, InstantSource wall) {
  public long windowSeconds() {
    return Math.max(1, limits.shortDelayMax().toSeconds() / 3);
  }

  /** The first epoch second of the window that contains a due time. */
  public long windowOf(Instant due) {
    return due.getEpochSecond() - Math.floorMod(due.getEpochSecond(), windowSeconds());
  }

  public boolean isMixed(SliceReference slice) {
    return spansWindows(slice.firstDue(), slice.lastDue());
  }

  boolean spansWindows(Instant firstDue, Instant lastDue) {
    return windowOf(firstDue) != windowOf(lastDue);
  }

  /** Whether a row can still be filed under the window of this due time. */
  boolean canPark(Instant due) {
    return Route.of(Instant.ofEpochSecond(windowOf(due)), wall.instant(), limits)
        instanceof Route.Park;
  }

  /**
   * The second for new mixed slices: the last of a window, with a lead time to spare for writing
   * the object.
   */
  public long mixedSecond() {
    Instant earliest =
        wall.instant()
            .plus(limits.shortDelayMax())
            .plus(limits.lead().multipliedBy(2))
            .plusSeconds(1);
    return windowOf(earliest) + windowSeconds() - 1;
  }

  /**
   * The first second from {@link #mixedSecond} on that ends a pair of windows. No mixed slice is
   * filed later.
   */
  public long latestMixedSecond() {
    long second = mixedSecond();
    long pair = 2 * windowSeconds();
    return second - Math.floorMod(second, pair) + pair - 1;
  }

  /** The first second from this one on that can have mixed slices, or {@link Long#MAX_VALUE}. */
  public long nextMixedSecond(long from) {
    long second = windowOf(Instant.ofEpochSecond(from)) + windowSeconds() - 1;
    return second <= latestMixedSecond() ? second : Long.MAX_VALUE;
  }

  /** Numbers the windows consecutively. */
  long windowNumber(Instant due) {
    return windowOf(due) / windowSeconds();
  }

  int stripeOf(Instant due, int stripes) {
    return Math.floorMod(windowNumber(due), stripes);
  }

  /** The due time with which a reference is enqueued. It becomes visible one lead time earlier. */
  public Instant queueDue(SliceReference slice) {
    Instant now = wall.instant();
    Instant inRange =
        Instant.ofEpochSecond(windowOf(slice.firstDue()) + windowSeconds())
            .minus(limits.shortDelayMax());
    return (isMixed(slice) || inRange.isBefore(now) ? now : inRange).plus(limits.lead());
  }
}
