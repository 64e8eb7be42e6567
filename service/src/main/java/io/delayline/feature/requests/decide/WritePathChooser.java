package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Chooses the cheapest write that a marker has time for: a pack, a batch, or a write of its own.
 * Thread-safe.
 */
record WritePathChooser(
    CancelLogWriter packs,
    MarkerBatcher batches,
    WatermarkLimit limit,
    InstantSource wall,
    CancelPolicy policy)
    implements SharedWrites {

  /**
   * A marker is packed only with a margin of this many tick periods, so that a tick moves it before
   * it is read.
   */
  private static final int MIN_TICKS = 2;

  /**
   * The time that the write of a pack may take. A marker whose second can be closed sooner is not
   * packed, because it could make the whole pack too late.
   */
  private static final Duration PACK_WRITE_TIME = Duration.ofSeconds(2);

  @Override
  public void start(
      CancelMarker marker,
      Instant requestedAt,
      Optional<Instant> replacementDue,
      BooleanSupplier mayStart,
      Consumer<Result> callback) {
    Instant now = wall.instant();
    Instant windowStart = marker.subject().due().minus(policy.window());
    boolean cannotLinger =
        replacementDue.filter(now.plus(CancelKey.MIN_WINDOW)::isAfter).isPresent();
    boolean isHeldOpen = limit.holdsBack(marker.subject().topic(), marker.shard().second());
    if (CancelDecider.isPastDeadline(marker)
        || (!isHeldOpen && (cannotLinger || !now.isBefore(windowStart)))) {
      callback.accept(Result.WRITE_ALONE);
    } else if (hasTimeForPack(marker, windowStart, requestedAt, now)) {
      packs.write(
          new CancelLogWriter.Write(
              marker,
              mayStart,
              outcome -> callback.accept(afterPack(marker, outcome)),
              () -> callback.accept(Result.WRITE_ALONE)));
    } else if (marker.scope() instanceof CancelMarker.Scope.UpToMillisecond) {
      // A batch write cannot be conditional, so it takes only markers that can have a random tag.
      batches.write(
          marker,
          windowStart,
          written ->
              callback.accept(
                  written.<Result>map(Result.Undecided::new).orElse(Result.WRITE_ALONE)));
    } else {
      callback.accept(Result.WRITE_ALONE);
    }
  }

  /**
   * Returns whether a marker may be packed. The margin counts from the request's timestamp, so that
   * a lagging replica keeps packing. The other write paths take one call for each marker, and would
   * increase the lag. If no tick moves the pack in time, readers find it in the log.
   */
  private boolean hasTimeForPack(
      CancelMarker marker, Instant windowStart, Instant requestedAt, Instant now) {
    Instant marginStart = windowStart.minus(policy.tickPeriod().multipliedBy(MIN_TICKS));
    boolean staysOpen =
        limit.keepsOpen(marker.subject().topic(), marker.shard().second())
            || now.plus(PACK_WRITE_TIME).isBefore(windowStart);
    return now.isBefore(marginStart) || (requestedAt.isBefore(marginStart) && staysOpen);
  }

  /**
   * Maps the outcome of a pack's write to the result for one marker. After a failure, intake
   * retries a cancel by due time. A request by id blocks other records with its id, so its marker
   * is written alone at once.
   */
  private static Result afterPack(CancelMarker marker, SendOutcome outcome) {
    if (outcome instanceof SendOutcome.Acknowledged) {
      return Result.IN_EFFECT;
    }
    return marker.isByDueTime() ? new Result.Failed(outcome) : Result.WRITE_ALONE;
  }

  @Override
  public void endLinger() {
    batches.flushNow();
    packs.flushNow();
  }
}
