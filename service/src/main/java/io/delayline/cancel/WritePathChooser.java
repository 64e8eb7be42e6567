package io.delayline.cancel;

import io.delayline.marker.CancelMarker;
import io.delayline.model.SendOutcome;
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
    InstantSource wall,
    CancelPolicy policy)
    implements SharedWrites {

  /** A packed marker needs a margin of this many tick periods, so that a tick can move it. */
  private static final int MIN_TICKS = 2;

  @Override
  public void start(
      CancelMarker marker,
      Optional<Instant> replacementDue,
      BooleanSupplier mayStart,
      Consumer<Result> callback) {
    Instant now = wall.instant();
    Instant windowStart = marker.subject().due().minus(policy.window());
    boolean cannotLinger =
        replacementDue.filter(now.plus(CancelDecider.MIN_WINDOW)::isAfter).isPresent();
    if (cannotLinger || CancelDecider.isPastDeadline(marker) || !now.isBefore(windowStart)) {
      callback.accept(Result.WRITE_ALONE);
    } else if (writesPacks.getAsBoolean()
        && now.plus(policy.tickPeriod().multipliedBy(MIN_TICKS)).isBefore(windowStart)) {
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
