package io.delayline.cancel;

import io.delayline.cancel.CancelMarker.MarkerState;
import io.delayline.model.ServiceUnavailableException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/** Decides by the clock and the cancel watermark whether a cancel is in time. Thread-safe. */
record ReplicaMarkerWriter(
    MarkerStore store,
    MarkerBatcher batcher,
    CancelLogWriter log,
    CancelWatermark watermark,
    CancelMarkerReader reader,
    InstantSource wall,
    CancelPolicy policy)
    implements CancelDecider.MarkerWriter {

  @Override
  public boolean tryWrite(CancelKey subject, CancelMarker marker, Instant requested) {
    Instant now = wall.instant();
    if (CancelDecider.isPastDeadline(subject, marker) || !now.isBefore(windowStart(subject))) {
      closeDueSecond(subject, now);
      return false;
    }
    return writeAndDecide(marker, subject.due().plus(policy.markerRetention()));
  }

  @Override
  public CancelledMessages cancelsOf(CancelKey subject) {
    return reader.cancelsOf(subject);
  }

  @Override
  public boolean offerToLog(CancelKey subject, CancelLogWriter.Write write) {
    return log.offer(subject, write);
  }

  @Override
  public void writeInBatch(
      CancelKey subject, CancelMarker marker, Consumer<Optional<CancelMarker>> callback) {
    if (wall.instant().isBefore(windowStart(subject))) {
      batcher.write(marker, windowStart(subject), callback);
    } else {
      callback.accept(Optional.empty());
    }
  }

  @Override
  public void endLinger() {
    batcher.flushNow();
    log.flushNow();
  }

  private Instant windowStart(CancelKey subject) {
    return subject.due().minus(policy.window());
  }

  /**
   * Writes the marker and returns whether it takes effect. That requires its second to be open
   * after the write: readers close the second first, so all of them will see the marker.
   *
   * <p>This takes two writes even long before the due time. A single one could arrive after the
   * delivery, and a repeated request would then report a delivered message as cancelled.
   */
  private boolean writeAndDecide(CancelMarker marker, Instant expiresAt) {
    MarkerState state = store.createIfAbsent(marker, expiresAt);
    if (state == MarkerState.ASKED) {
      boolean open = watermark.read() <= marker.key().second();
      state = store.decide(marker, open ? MarkerState.CANCELLED : MarkerState.TOO_LATE);
    }
    return state == MarkerState.CANCELLED;
  }

  /**
   * Closes the message's second, because "too late" is final only when no other replica can cancel
   * the message. Fails until the cancel window has begun for the whole second.
   */
  private void closeDueSecond(CancelKey subject, Instant now) {
    long second = subject.due().getEpochSecond();
    if (now.isBefore(Instant.ofEpochSecond(second + 1).minus(policy.window()))) {
      throw new ServiceUnavailableException(
          "other messages due in the same second can still be cancelled; this normal wait ends"
              + " within a second");
    }
    watermark.close(second);
  }
}
