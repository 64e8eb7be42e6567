package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Lets the markers of several cancels share their writes. No method blocks. */
interface SharedWrites {

  /** Leaves every marker to the {@link MarkerWriter}. */
  SharedWrites NONE = (_, _, _, _, callback) -> callback.accept(Result.WRITE_ALONE);

  /** What remains to be done for a marker. */
  sealed interface Result {

    /** Nothing remains, because the marker is in effect. */
    record InEffect() implements Result {}

    /** An equivalent marker was stored in time, and the caller must still decide it. */
    record Undecided(CancelMarker written) implements Result {}

    /** The {@link MarkerWriter} must write the marker. */
    record WriteAlone() implements Result {}

    /** The cancel must be retried. It may be in effect. */
    record Failed(SendOutcome outcome) implements Result {}

    Result IN_EFFECT = new InEffect();
    Result WRITE_ALONE = new WriteAlone();
  }

  /**
   * Starts the write of a marker.
   *
   * @param requestedAt the timestamp of the cancelling record
   * @param replacementDue the due time of a message that must wait for the result, if any
   * @param mayStart is asked just before a pack is written; if it refuses, the write fails
   * @param callback is called once, and must not block
   */
  void start(
      CancelMarker marker,
      Instant requestedAt,
      Optional<Instant> replacementDue,
      BooleanSupplier mayStart,
      Consumer<Result> callback);

  /** Starts the waiting writes without waiting for further markers. */
  default void endLinger() {}
}
