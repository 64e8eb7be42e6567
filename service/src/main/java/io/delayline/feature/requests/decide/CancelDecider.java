package io.delayline.feature.requests.decide;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.text.QuotedText;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Decides whether a cancel is in time. Idempotent: deciding the same cancel again, after a crash or
 * concurrently on two replicas, gives the same result. Thread-safe.
 */
public final class CancelDecider {
  private final MarkerStore store;
  private final MarkerWriter writer;
  private final SharedWrites shared;

  /** Creates a decider that writes each marker on its own. */
  public CancelDecider(MarkerStore store, MarkerWriter writer) {
    this(store, writer, SharedWrites.NONE);
  }

  CancelDecider(MarkerStore store, MarkerWriter writer, SharedWrites shared) {
    this.store = store;
    this.writer = writer;
    this.shared = shared;
  }

  /**
   * Cancels a message. An id in JSON quotes can mean a message with the quotes or without them.
   *
   * @return the timestamp up to which messages with this key are cancelled; empty if it is too late
   *     to cancel any of them
   * @throws ServiceUnavailableException if the cancel cannot be decided yet
   */
  public Optional<Instant> cancel(CancelRequest request) {
    Optional<Instant> unquoted =
        unquoted(request.subject()).flatMap(plain -> cancelExactly(plain, request));
    Optional<Instant> exact = cancelExactly(request.subject(), request);
    return unquoted.or(() -> exact);
  }

  private static Optional<CancelKey> unquoted(CancelKey subject) {
    return QuotedText.parseJson(subject.id().delayId())
        .map(id -> new CancelKey(subject.topic(), new MessageId(id, subject.due())));
  }

  /** Starts {@link #cancel} with a shared write. See {@link SharedWrites#start}. */
  void startCancel(
      CancelRequest cancel, BooleanSupplier mayStart, Consumer<SharedWrites.Result> callback) {
    if (unquoted(cancel.subject()).isPresent()) {
      callback.accept(SharedWrites.Result.WRITE_ALONE); // A quoted id needs two markers.
    } else {
      var marker = CancelMarker.of(cancel.subject(), cancel.position());
      shared.start(
          marker,
          cancel.position().timestamp(),
          cancel.replacement().map(MessageId::due),
          mayStart,
          callback);
    }
  }

  private Optional<Instant> cancelExactly(CancelKey subject, CancelRequest request) {
    RecordPosition position = request.position();
    // Only the id index or a key can show that the message waits in the request's partition.
    boolean mayBeHeld = request.isIndexed() || request.hasKey();
    CancelMarker marker = markerOf(subject, position);
    boolean effective =
        writer.tryWrite(marker, position.timestamp())
            || (mayBeHeld && writer.tryWriteForHeld(marker, position.timestamp()));
    // An earlier cancel may have been in time.
    return effective
        ? Optional.of(marker.position().timestamp())
        : writer.cancelsOf(subject).upTo();
  }

  /**
   * Returns the marker of a cancel by due time. While its second is held open, even a cancel from
   * after the deadline takes effect. It covers only the messages up to the deadline, because later
   * ones are delivered without a check.
   */
  static CancelMarker markerOf(CancelKey subject, RecordPosition cancel) {
    Instant deadline = subject.deadline();
    return CancelMarker.of(
        subject,
        cancel.timestamp().isAfter(deadline)
            ? new RecordPosition(deadline, cancel.origin())
            : cancel);
  }

  /** See {@link MarkerWriter#isClosed}. */
  public boolean isClosed(CancelKey subject) {
    return writer.isClosed(subject);
  }

  /**
   * Cancels a known message, and none that was written after the request. If the order of the two
   * {@link WriteOrder#isUnknown is unknown}, the message becomes a dead letter.
   *
   * @param message the position of the message
   * @param request the position of the cancelling record
   * @return true if the message is never delivered, false if it can no longer be cancelled
   * @throws ServiceUnavailableException if the cancel cannot be decided yet
   */
  public boolean cancelMessage(CancelKey subject, RecordPosition message, RecordPosition request) {
    CancelMarker marker = markerFor(subject, message, request);
    if (isPastDeadline(marker)) {
      return false; // Such a message is delivered without a check.
    }
    return writer.tryWrite(marker, request.timestamp())
        || writer.cancelsOf(subject).contains(message);
  }

  /**
   * Cancels a message for which {@link #cancelMessage} came too late, if it is a possible repeat
   * that still waits. An occurrence of a series never does.
   */
  public boolean cancelRepeat(CancelKey subject, RecordPosition message, RecordPosition request) {
    return !isPastDeadline(CancelMarker.forSingleMessage(subject, message))
        && writer.cancelRepeat(subject, message, request);
  }

  /** See {@link MarkerWriter#mayWaitAsRepeat}. */
  public boolean mayWaitAsRepeat(
      CancelKey subject, RecordPosition message, RecordPosition request) {
    return writer.mayWaitAsRepeat(subject, message, request);
  }

  /**
   * Cancels a message for which {@link #cancelMessage} came too late, if a stuck partition still
   * holds it. That is certain only while intake works on a record of the message's partition.
   *
   * @param working the partition of the record on which intake is working
   */
  public boolean cancelHeldMessage(
      CancelKey subject, RecordPosition message, RecordPosition request, SourcePartition working) {
    CancelMarker marker = markerFor(subject, message, request);
    if (isPastDeadline(marker)) {
      return false;
    }
    SourcePartition ofMessage = SourcePartition.of(message.origin());
    boolean mayCancel = ofMessage.equals(working);
    return ofMessage.equals(SourcePartition.of(request.origin()))
        ? mayCancel && writer.tryWriteForHeld(marker, request.timestamp())
        : writer.decideForHeld(marker, request.timestamp(), mayCancel);
  }

  /**
   * Extends the effective cancel of an occurrence to a later definition of its series, even if the
   * second is closed. Call it before the definition's first occurrence is stored. {@code
   * CancelVerdict} honours the marker in any state, so a reader cannot void it.
   *
   * @throws ServiceUnavailableException if the table is unavailable
   */
  public void extendToDefinition(
      CancelKey occurrence, RecordPosition definition, Instant expiresAt) {
    CancelMarker marker = CancelMarker.forSingleMessage(occurrence, definition);
    if (store.createIfAbsent(marker, MarkerState.CANCELLED, expiresAt) == MarkerState.ASKED) {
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
      RecordPosition message,
      RecordPosition request,
      Consumer<BooleanSupplier> callback) {
    shared.start(
        markerFor(subject, message, request),
        request.timestamp(),
        Optional.empty(),
        () -> true,
        result ->
            callback.accept(() ->
                switch (result) {
                  case SharedWrites.Result.InEffect _ -> true;
                  case SharedWrites.Result.Undecided(var written) ->
                      confirm(written) || writer.cancelsOf(subject).contains(message);
                  case SharedWrites.Result.WriteAlone _, SharedWrites.Result.Failed _ ->
                      cancelMessage(subject, message, request);
                }));
  }

  /** Starts the shared calls of the started cancels without waiting for further ones. */
  public void endLinger() {
    shared.endLinger();
  }

  private boolean confirm(CancelMarker marker) {
    return store.decide(marker, MarkerState.CANCELLED) == MarkerState.CANCELLED;
  }

  /**
   * A marker for the request's own millisecond could cancel the replacement itself. Only a marker
   * for a single message counts after the due time.
   */
  private static CancelMarker markerFor(
      CancelKey subject, RecordPosition message, RecordPosition request) {
    if (WriteOrder.isUnknown(message, request)) {
      return new CancelMarker(subject, CancelMarker.Scope.UNKNOWN_ORDER, message);
    }
    return WriteOrder.limitExcludes(message, request) && !message.timestamp().isAfter(subject.due())
        ? new CancelMarker(subject, CancelMarker.Scope.UP_TO_MILLISECOND, message)
        : CancelMarker.forSingleMessage(subject, message);
  }

  /**
   * Returns whether the marker's record was written less than {@link CancelKey#MIN_WINDOW} before
   * the due time, or later. A single message with a timestamp after its own due time is exempt: its
   * producer's clock may be fast, so delivery checks such a message for cancels.
   */
  public static boolean isPastDeadline(CancelMarker marker) {
    Instant written = marker.position().timestamp();
    Instant due = marker.subject().due();
    return written.isAfter(marker.subject().deadline())
        && !(written.isAfter(due) && marker.isForSingleMessage());
  }
}
