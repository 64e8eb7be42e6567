package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.check.CancelMarkerResolver;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.check.MarkerReaders;
import io.delayline.feature.requests.check.RepeatWait;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.feature.requests.watermark.CancelWatermark;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ShortWaitException;
import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Predicate;

/**
 * Decides by the clock and the cancel watermark whether a cancel is in time. For a second that the
 * {@link WatermarkLimit} holds back, the watermark alone decides. A refusal would have to wait
 * until that second is closed, and the closing waits for intake to finish this cancel. Thread-safe.
 *
 * @param namesAnotherPartition asks the id index about the message of a request by due time
 */
record ReplicaMarkerWriter(
    MarkerStore store,
    CancelWatermark watermark,
    WatermarkLimit limit,
    Predicate<CancelMarker> namesAnotherPartition,
    MarkerReaders reads,
    RepeatWait repeats,
    InstantSource wall,
    CancelPolicy policy)
    implements MarkerWriter {
  /** The marker without this tag may have been refused when its second was closed. */
  private static final CancelMarker.Scope HELD = new CancelMarker.Scope.UpToMillisecond("held");

  @Override
  public boolean tryWrite(CancelMarker marker, Instant requested) {
    CancelKey subject = marker.subject();
    Instant now = wall.instant();
    boolean isLate =
        !now.isBefore(subject.due().minus(policy.window()))
            || (marker.isByDueTime() && requested.isAfter(subject.deadline()));
    if (isLate && !limit.holdsBack(subject.topic(), marker.shard().second())) {
      closeDueSecond(subject, now);
      return false;
    }
    return writeAndDecide(marker);
  }

  /**
   * No replica delivers the message before it has seen all timely requests of its partition
   * committed, and this one is not. So the marker needs no read after its write.
   */
  @Override
  public boolean tryWriteForHeld(CancelMarker marker, Instant requested) {
    boolean isHeld =
        wasSkipped(marker, requested)
            && isHeld(marker)
            && !(marker.isByDueTime() && namesAnotherPartition.test(marker));
    if (isHeld) {
      store.putCancelled(marker, marker.expiry(policy.markerRetention()));
    }
    return isHeld;
  }

  @Override
  public boolean decideForHeld(CancelMarker marker, Instant requested, boolean mayCancel) {
    if (!wasSkipped(marker, requested)) {
      return false;
    }
    CancelMarker shared = marker.isForSingleMessage() ? marker : marker.withScope(HELD);
    MarkerState state = mayCancel && isHeld(marker) ? MarkerState.CANCELLED : MarkerState.TOO_LATE;
    return store.createIfAbsent(shared, state, marker.expiry(policy.markerRetention()))
        == MarkerState.CANCELLED;
  }

  /** Returns whether a request is timely, and its second was closed beside a stuck partition. */
  private boolean wasSkipped(CancelMarker marker, Instant requested) {
    if (requested.isAfter(marker.subject().due().minus(policy.guaranteedMargin()))) {
      return false;
    }
    long second = marker.shard().second();
    if (second >= limit.skippedBefore()) {
      var _ = watermark.read(); // Another replica may have closed the second.
    }
    return second < limit.skippedBefore();
  }

  private boolean isHeld(CancelMarker marker) {
    return limit
        .partitions()
        .holds(marker.position().origin(), marker.subject().topic(), marker.shard().second());
  }

  @Override
  public boolean cancelRepeat(CancelKey subject, RecordPosition message, RecordPosition request) {
    return repeats.isPossibleRepeat(message, cancelsOf(subject))
        && repeats.cancel(subject, message, request);
  }

  @Override
  public boolean mayWaitAsRepeat(
      CancelKey subject, RecordPosition message, RecordPosition request) {
    return repeats.waitsFor(subject, message, request);
  }

  @Override
  public CancelledMessages cancelsOf(CancelKey subject) {
    // The refused marker shows that a replica has closed the second, so this read need not wait.
    // The watermarks say in which lane, unless the table has lost them.
    long second = subject.due().getEpochSecond();
    if (limit.keepsOpen(subject.topic(), second) && !watermark.read().isClosedFor(subject)) {
      limit.raiseTo(second + 1);
    }
    CancelledMessages cached = reads.cancelsOf(subject);
    return cached.markers().isEmpty() && second < limit.skippedBefore()
        ? new CancelMarkerResolver(store).readCancelled(subject)
        : cached;
  }

  @Override
  public boolean isClosed(CancelKey subject) {
    return watermark.isClosed(subject);
  }

  /**
   * Writes the marker and returns whether it takes effect. That requires its second to be open
   * after the write: readers close the second first, so all of them will see the marker.
   *
   * <p>This takes two writes even long before the due time. A single one could arrive after the
   * delivery, and a repeated request would then report a delivered message as cancelled.
   */
  private boolean writeAndDecide(CancelMarker marker) {
    MarkerState state =
        store.createIfAbsent(marker, MarkerState.ASKED, marker.expiry(policy.markerRetention()));
    if (state == MarkerState.ASKED) {
      boolean open = !watermark.read().isClosedFor(marker.subject());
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
    Duration remaining =
        Duration.between(now, Instant.ofEpochSecond(second + 1).minus(policy.window()));
    if (remaining.isPositive()) {
      String cause =
          "other messages due in the same second can still be cancelled; this normal wait ends"
              + " when their cancel window begins";
      // Only a request with a timestamp in the future waits longer.
      throw remaining.compareTo(Duration.ofSeconds(1)) <= 0
          ? new ShortWaitException(cause, remaining)
          : new ServiceUnavailableException(cause);
    }
    watermark.close(watermark.laneFor(subject), second);
  }
}
