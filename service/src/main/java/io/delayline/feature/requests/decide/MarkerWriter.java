package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.order.RecordPosition;
import java.time.Instant;

/** Stores the markers of the cancels that are in time, one at a time. Its methods block. */
public interface MarkerWriter {

  /**
   * Returns whether the marker takes effect. If it does not, no other marker can be added for its
   * subject.
   *
   * @param requested the timestamp of the cancelling record
   */
  boolean tryWrite(CancelMarker marker, Instant requested);

  /**
   * Returns whether a refused marker takes effect after all, because its request is timely and its
   * message still waits for the partition of the marker's position. See {@code HeldPartitions}.
   */
  default boolean tryWriteForHeld(CancelMarker marker, Instant requested) {
    return false;
  }

  /**
   * Like {@link #tryWriteForHeld}, for a request in another partition than its message. Intake can
   * work on both records at once, so the first call decides for both.
   *
   * @param mayCancel whether intake is working on the message's partition
   */
  default boolean decideForHeld(CancelMarker marker, Instant requested, boolean mayCancel) {
    return false;
  }

  /**
   * Returns whether a message whose marker was refused is cancelled after all, because it is a
   * possible repeat that still waits. See {@code RepeatWait}.
   */
  default boolean cancelRepeat(CancelKey subject, RecordPosition message, RecordPosition request) {
    return false;
  }

  /**
   * Returns the effective markers of a subject. Call it after {@link #tryWrite} has returned false
   * for that subject.
   */
  CancelledMessages cancelsOf(CancelKey subject);

  /** Returns false if the message is known not to wait for this request. Makes no call. */
  default boolean mayWaitAsRepeat(
      CancelKey subject, RecordPosition message, RecordPosition request) {
    return false;
  }

  /**
   * Returns whether no further marker can take effect for a subject, as far as known without a
   * call.
   */
  default boolean isClosed(CancelKey subject) {
    return false;
  }
}
