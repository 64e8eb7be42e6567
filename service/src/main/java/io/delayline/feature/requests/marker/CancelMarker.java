package io.delayline.feature.requests.marker;

import io.delayline.order.RecordPosition;
import java.time.Duration;
import java.time.Instant;

/**
 * A stored cancel. It suppresses delivery once its state is {@link MarkerState#CANCELLED}.
 *
 * @param shard the shard of the subject, which takes a hash to compute
 * @param position the position of the cancel record, or of the message that the id index found
 */
public record CancelMarker(
    MarkerShard shard, CancelKey subject, Scope scope, RecordPosition position) {

  /** Which of the messages with the marker's subject it cancels. */
  public sealed interface Scope {

    /** All that were written before the cancel record. A cancel by due time has this scope. */
    record BeforeCancel() implements Scope {}

    /**
     * The message that the id index found, earlier ones, and those with the same timestamp, such as
     * a mirror's copy.
     *
     * @param tag distinguishes markers that have the same effect; at most 16 characters
     */
    record UpToMillisecond(String tag) implements Scope {}

    /** Only the message at the marker's position. */
    record SingleMessage() implements Scope {}

    /**
     * Only the message at the marker's position, which may have been sent after the request. It
     * becomes a dead letter, unless another marker cancels it.
     */
    record UnknownOrder() implements Scope {}

    /**
     * Only the message at the marker's position, which is a possible repeat. The marker is written
     * in its final state, by a request or by the replica that is about to deliver the message.
     */
    record Repeat() implements Scope {}

    Scope REPEAT = new Repeat();
    Scope UNKNOWN_ORDER = new UnknownOrder();
    Scope BEFORE_CANCEL = new BeforeCancel();
    Scope UP_TO_MILLISECOND = new UpToMillisecond("");
    Scope SINGLE_MESSAGE = new SingleMessage();
  }

  public CancelMarker(CancelKey subject, Scope scope, RecordPosition position) {
    this(subject.shard(), subject, scope, position);
  }

  /** Returns the marker of a cancel by due time. */
  public static CancelMarker of(CancelKey subject, RecordPosition cancel) {
    return new CancelMarker(subject, Scope.BEFORE_CANCEL, cancel);
  }

  public static CancelMarker forSingleMessage(CancelKey subject, RecordPosition message) {
    return new CancelMarker(subject, Scope.SINGLE_MESSAGE, message);
  }

  public CancelMarker withScope(Scope other) {
    return new CancelMarker(shard, subject, other, position);
  }

  /** Returns the marker with the same effect that has no tag. */
  public CancelMarker withoutTag() {
    return scope instanceof Scope.UpToMillisecond ? withScope(Scope.UP_TO_MILLISECOND) : this;
  }

  public boolean isByDueTime() {
    return scope instanceof Scope.BeforeCancel;
  }

  public boolean isForSingleMessage() {
    return !isByDueTime() && !(scope instanceof Scope.UpToMillisecond);
  }

  /** Returns the TTL for a retention that counts from the due second. */
  public Instant expiry(Duration retention) {
    return Instant.ofEpochSecond(shard.second()).plus(retention);
  }

  /** Returns the DynamoDB sort key, at most 870 bytes. */
  public String sortKey() {
    return StoredMarker.of(this).sortKey();
  }
}
