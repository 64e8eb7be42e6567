package io.delayline.feature.requests.series;

import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.MessageId;
import java.time.Instant;

/**
 * The progress of a series, which is stored in the index entry of its definition.
 *
 * @param claimed the due time of the latest claimed occurrence; the epoch before the first claim
 * @param startsAfter the series that this one replaced had claimed the occurrences up to this time,
 *     so this one skips them; usually the epoch
 * @param endsAt no further occurrence at or after this time can be claimed; {@link #OPEN} until the
 *     series is stopped, replaced or finished
 */
public record SeriesState(
    IndexEntry definition,
    Instant claimed,
    Instant startsAfter,
    Instant endsAt,
    SeriesContinuation continuation) {
  /** The end of a series that has not ended. */
  public static final Instant OPEN = MessageId.LATEST_DUE;

  public SeriesState(IndexEntry definition, Instant claimed, Instant startsAfter, Instant endsAt) {
    this(definition, claimed, startsAfter, endsAt, SeriesContinuation.NONE);
  }

  public boolean hasEnded() {
    return endsAt.isBefore(OPEN);
  }

  /** Returns whether the series ended before this occurrence, which is then never delivered. */
  public boolean endedBefore(Instant due) {
    return !due.isBefore(endsAt) && due.isAfter(claimed);
  }

  /** Returns whether this series has itself claimed an occurrence that is due after this time. */
  public boolean hasClaimAfter(Instant time) {
    return claimed.isAfter(time) && claimed.isAfter(startsAfter);
  }

  /** Returns the time after which the next occurrence that this series can deliver is due. */
  public Instant lastClaimed() {
    return claimed.isAfter(startsAfter) ? claimed : startsAfter;
  }

  /**
   * Like {@link #lastClaimed}, but also passes the occurrences that a late claim skips. It ignores
   * a claim time in the future, which a wrong clock has written.
   */
  public Instant passedUpTo(Instant now) {
    Instant claimedAt = continuation.claimedAt();
    return claimedAt.isAfter(lastClaimed())
            && claimedAt.isBefore(now.plus(SeriesContinuation.MAX_AHEAD))
        ? claimedAt
        : lastClaimed();
  }

  /** Returns whether a waiting occurrence holds the claim or can get it, and is then delivered. */
  public boolean mayDeliver(Instant due, Instant now) {
    return due.isAfter(startsAfter) && (due.equals(claimed) || ClaimRule.admits(this, due, now));
  }

  /**
   * Returns whether the series runs, or may have lost an occurrence that was due before its end.
   */
  public boolean needsSweep(Instant now) {
    return !hasEnded()
        || (continuation.definitionStored()
            && Occurrence.recurrenceOf(definition)
                .flatMap(times -> times.after(passedUpTo(now)))
                .filter(endsAt::isAfter)
                .isPresent());
  }
}
