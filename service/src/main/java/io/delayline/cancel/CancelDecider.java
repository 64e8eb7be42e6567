package io.delayline.cancel;

import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cancel is in time. Idempotent: deciding the same cancel again, after a crash or
 * concurrently on two replicas, gives the same result. Thread-safe.
 */
public final class CancelDecider {
  /**
   * The shortest cancel window. A cancel written closer than this to the due time never takes
   * effect, so a message with a shorter delay needs no cancellation check.
   */
  public static final Duration MIN_WINDOW = Duration.ofSeconds(5);

  /** Stores the markers of the requests that are in time. */
  interface MarkerWriter {
    /**
     * Returns whether the marker takes effect. If it does not, no other marker can be added for the
     * subject.
     *
     * @param requested the timestamp of the cancelling record
     */
    boolean tryWrite(CancelKey subject, CancelMarker marker, Instant requested);
  }

  private final CancelMarkerResolver resolver;
  private final MarkerWriter writer;

  CancelDecider(MarkerStore store, MarkerWriter writer) {
    this.resolver = new CancelMarkerResolver(store);
    this.writer = writer;
  }

  /**
   * Cancels a message.
   *
   * @param position the position of the cancel record
   * @return the position up to which messages with this key are cancelled, or null if it is too
   *     late to cancel any of them
   * @throws ServiceUnavailableException if the cancel cannot be decided yet
   */
  public @Nullable RecordWriteOrder cancel(CancelKey subject, RecordWriteOrder position) {
    boolean effective =
        writer.tryWrite(subject, CancelMarker.of(subject, position), position.timestamp());
    // An earlier cancel may have been in time.
    return effective ? position : resolver.resolve(subject).upTo(subject);
  }

  /**
   * Cancels a known message, and none that was written after the request.
   *
   * @param message the position of the message
   * @param request the position of the cancelling record, whose timestamp is not earlier
   * @return true if the message is never delivered, false if it can no longer be cancelled
   * @throws ServiceUnavailableException if the cancel cannot be decided yet
   */
  public boolean cancelMessage(
      CancelKey subject, RecordWriteOrder message, RecordWriteOrder request) {
    if (isPastDeadline(subject, message)) {
      return false; // Such a message is delivered without a check.
    }
    // An ordinary marker covers its whole millisecond on other partitions, so it could cancel the
    // replacement itself.
    CancelMarker marker =
        message.timestamp().isBefore(request.timestamp())
            ? CancelMarker.of(subject, message)
            : CancelMarker.forSingleMessage(subject, message);
    return writer.tryWrite(subject, marker, request.timestamp())
        || resolver.resolve(subject).contains(subject, message);
  }

  static boolean isPastDeadline(CancelKey subject, RecordWriteOrder position) {
    return position.timestamp().isAfter(subject.due().minus(MIN_WINDOW));
  }
}
