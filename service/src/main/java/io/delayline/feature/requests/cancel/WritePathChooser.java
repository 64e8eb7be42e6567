package io.delayline.feature.requests.cancel;

import io.delayline.feature.requests.marker.CancelMarker;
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
 *
 * @param writesPacks whether every replica reads packs
 */
record WritePathChooser(
    CancelLogWriter packs,
    MarkerBatcher batches,
    BooleanSupplier writesPacks,
    WatermarkLimit limit,
    InstantSource wall,
    CancelPolicy policy)
    implements SharedWrites {

  /** With a margin of this many tick periods, a tick moves a packed marker before it is read. */
  private static final int MIN_TICKS = 2;

  /** A marker with less time than this must not wait for others, or make their pack too late. */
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
        replacementDue.filter(now.plus(CancelDecider.MIN_WINDOW)::isAfter).isPresent();
    boolean isHeldOpen = limit.holdsBack(marker.shard().second());
    if (CancelDecider.isPastDeadline(marker)
        || (!isHeldOpen && (cannotLinger || !now.isBefore(windowStart)))) {
      callback.accept(Result.WRITE_ALONE);
    } else if (writesPacks.getAsBoolean()
        && hasTimeForPack(requestedAt, isHeldOpen ? requestedAt : now, windowStart)) {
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
   * The margin counts from the request's timestamp, because the other writes take a call for each
   * marker. A lagging replica that changed to them would fall further behind. Readers find its
   * markers in the log if no tick has moved them.
   */
  private boolean hasTimeForPack(Instant requestedAt, Instant now, Instant windowStart) {
    Instant marginStart = windowStart.minus(policy.tickPeriod().multipliedBy(MIN_TICKS));
    return now.isBefore(marginStart)
        || (requestedAt.isBefore(marginStart) && now.plus(PACK_WRITE_TIME).isBefore(windowStart));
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
