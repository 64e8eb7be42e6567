package io.delayline.cancel;

import io.delayline.cancel.CancelMarker.MarkerState;
import io.delayline.model.MessageId;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.text.QuotedText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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

    /** Returns the effective markers of a subject for which a marker did not take effect. */
    CancelledMessages cancelsOf(CancelKey subject);

    /** See {@link CancelLogWriter#offer}. */
    default boolean offerToLog(CancelKey subject, CancelLogWriter.Write write) {
      return false;
    }

    /**
     * Writes an undecided marker with the same effect as this tagged one, without blocking.
     *
     * @param callback receives the new marker if its second was still open after the write
     */
    default void writeInBatch(
        CancelKey subject, CancelMarker marker, Consumer<Optional<CancelMarker>> callback) {
      callback.accept(Optional.empty());
    }

    default void endLinger() {}
  }

  private final MarkerStore store;

  private final MarkerWriter writer;

  CancelDecider(MarkerStore store, MarkerWriter writer) {
    this.store = store;

    this.writer = writer;
  }

  MarkerStore store() {
    return store;
  }

  /**
   * Cancels a message. An id in JSON quotes can mean a message with the quotes or without them.
   *
   * @param position the position of the cancel record
   * @return the position up to which messages with this key are cancelled, or null if it is too
   *     late to cancel any of them
   * @throws ServiceUnavailableException if the cancel cannot be decided yet
   */
  public @Nullable RecordWriteOrder cancel(CancelKey subject, RecordWriteOrder position) {
    Optional<RecordWriteOrder> unquoted =
        QuotedText.parseJson(subject.id().delayId())
            .map(id -> new CancelKey(subject.topic(), new MessageId(id, subject.due())))
            .map(plain -> cancelExactly(plain, position));
    return unquoted.orElse(cancelExactly(subject, position));
  }

  /** Offers the marker of {@link #cancel} to the log. See {@link CancelLogWriter#offer}. */
  boolean offerToLog(CancelKey subject, CancelLogWriter.Write write) {
    return QuotedText.parseJson(subject.id().delayId()).isEmpty()
        && writer.offerToLog(subject, write);
  }

  private @Nullable RecordWriteOrder cancelExactly(CancelKey subject, RecordWriteOrder position) {
    boolean effective =
        writer.tryWrite(subject, CancelMarker.of(subject, position), position.timestamp());
    // An earlier cancel may have been in time.
    return effective ? position : writer.cancelsOf(subject).upTo();
  }

  /**
   * Cancels a known message, and none that was written after the request.
   *
   * @param message the position of the message
   * @param request the position of the cancelling record
   * @return true if the message is never delivered, false if it can no longer be cancelled
   * @throws ServiceUnavailableException if the cancel cannot be decided yet
   */
  public boolean cancelMessage(
      CancelKey subject, RecordWriteOrder message, RecordWriteOrder request) {
    CancelMarker marker = markerFor(subject, message, request);
    if (isPastDeadline(subject, marker)) {
      return false; // Such a message is delivered without a check.
    }
    return writer.tryWrite(subject, marker, request.timestamp())
        || writer.cancelsOf(subject).contains(message);
  }

  /**
   * Extends the effective cancel of an occurrence to a later definition of its series, even if the
   * second is closed. Call it before the definition's first occurrence is stored. {@link
   * CancellationCheck#checkOccurrence} finds the marker in any state, so a reader cannot void it.
   *
   * @throws ServiceUnavailableException if the table is unavailable
   */
  public void extendToDefinition(
      CancelKey occurrence, RecordWriteOrder definition, Instant expiresAt) {
    CancelMarker marker = CancelMarker.forSingleMessage(occurrence, definition);
    if (store.createIfAbsent(marker, expiresAt) == MarkerState.ASKED) {
      store.decide(marker, MarkerState.CANCELLED);
    }
  }

  /**
   * Starts {@link #cancelMessage} without blocking, and shares its first calls with other cancels.
   *
   * @param callback receives the remaining calls, which block and return the result. If the shared
   *     calls fail, these repeat them.
   */
  public void startCancel(
      CancelKey subject,
      RecordWriteOrder message,
      RecordWriteOrder request,
      Consumer<BooleanSupplier> callback) {
    CancelMarker marker = markerFor(subject, message, request);
    Consumer<Optional<CancelMarker>> onWritten =
        written ->
            callback.accept(() ->
                written.isPresent()
                    ? confirm(written.get()) || writer.cancelsOf(subject).contains(message)
                    : cancelMessage(subject, message, request));
    Runnable alone = () -> onWritten.accept(Optional.empty());
    Consumer<SendOutcome> onPacked =
        outcome -> {
          if (outcome instanceof SendOutcome.Acknowledged) {
            callback.accept(() -> true);
          } else {
            alone.run();
          }
        };
    if (writer.offerToLog(
        subject, new CancelLogWriter.Write(marker, () -> true, onPacked, alone))) {
      return;
    }
    if (marker.hasTag() && !isPastDeadline(subject, marker)) {
      writer.writeInBatch(subject, marker, onWritten);
    } else {
      alone.run();
    }
  }

  /** Starts the shared calls of the started cancels without waiting for further ones. */
  public void endLinger() {
    writer.endLinger();
  }

  private boolean confirm(CancelMarker marker) {
    return store.decide(marker, MarkerState.CANCELLED) == MarkerState.CANCELLED;
  }

  /** A marker for the request's own millisecond could cancel the replacement itself. */
  private static CancelMarker markerFor(
      CancelKey subject, RecordWriteOrder message, RecordWriteOrder request) {
    return message.timestamp().isBefore(request.timestamp())
        ? CancelMarker.of(subject, message).withTag("")
        : CancelMarker.forSingleMessage(subject, message);
  }

  /** A message from after its own due time can have a fast clock, and is then checked. */
  static boolean isPastDeadline(CancelKey subject, CancelMarker marker) {
    Instant written = marker.upTo().timestamp();
    return written.isAfter(subject.due().minus(MIN_WINDOW))
        && !(written.isAfter(subject.due()) && marker.isForSingleMessage());
  }
}
