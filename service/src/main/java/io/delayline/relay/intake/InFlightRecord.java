package io.delayline.relay.intake;

import io.delayline.codec.WaitingDeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.MessageHandler;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.InFlightBudget;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A record that is polled but not yet settled.
 *
 * <p>{@link RecordState} lists its states and transitions. Each transition passes through the
 * record's assignment, which refuses new work after a revocation. Its {@link DecodedRecord} can
 * change on the way:
 *
 * <ul>
 *   <li>to whatever its {@link IntakeStep} makes of it;
 *   <li>accepted to rejected, when SQS or DynamoDB permanently rejects the record alone, or Kafka
 *       deletes its evicted payload;
 *   <li>rejected to accepted, as a {@link WaitingDeadLetter}, when the dead-letter topic fails.
 * </ul>
 *
 * <p>Not thread-safe: starting a step passes ownership to that step's callback.
 */
final class InFlightRecord {
  /** Upper bound on the size of a record without its payload; ids and names are bounded. */
  private static final long EVICTED_BYTES = 1_024;

  /** Transitions: {@code LOST ← EVICTED ⇄ IN_MEMORY ⇄ PREPARED}. */
  private enum PayloadState {
    /** Key, value and headers are as polled. */
    IN_MEMORY,
    /** Only Kafka has the payload; it must be refetched before use. */
    EVICTED,
    /** Kafka has deleted the evicted payload. */
    LOST,
    /**
     * A large payload that is still in memory, and is stored in chunks or known to fit a bundle.
     */
    PREPARED
  }

  private final AssignedPartitions.PartitionState assignment;
  private final Optional<MessageHandler> handler;
  private final long bytes;
  private SourceRecord source;
  private DecodedRecord decoded;
  private volatile RecordState state = RecordState.WAITING;
  private SettlementBarrier barrier = SettlementBarrier.alreadyOpen();

  private IntakeStep step = IntakeStep.NONE;

  private volatile PayloadState payloadState = PayloadState.IN_MEMORY;
  private @Nullable DelayedMessage packableMessage;
  private @Nullable InFlightBudget quota;
  private int payloadHash;

  /** Present once the record is a {@link WaitingDeadLetter}. */
  private @Nullable Rejection waitingRejection;

  // Results of earlier attempts. They are independent of each other.
  private int failures;
  private boolean deliveryFailed;
  private boolean possibleDuplicate;
  private boolean isolated;
  private boolean stalledByTable;

  InFlightRecord(
      SourceRecord source,
      AssignedPartitions.PartitionState assignment,
      DecodedRecord decoded,
      Optional<MessageHandler> handler) {
    this.handler = handler;
    this.source = source;
    this.assignment = assignment;
    this.decoded = decoded;
    this.bytes = source.footprint();
  }

  /** Returns the record, which has no key, value or headers while its payload is evicted. */
  SourceRecord source() {
    return source;
  }

  SourcePartition partition() {
    return SourcePartition.of(source.origin());
  }

  AssignedPartitions.PartitionState assignment() {
    return assignment;
  }

  DecodedRecord decoded() {
    return decoded;
  }

  /** Returns the message of an accepted record; throws for any other record. */
  DelayedMessage message() {
    if (decoded instanceof DecodedRecord.Accepted(DelayedMessage message)) {
      return message;
    }
    throw new IllegalStateException("Record " + source.origin() + " is not an accepted message");
  }

  IntakeStep step() {
    return step;
  }

  /** Must be called before the record is dispatched. */
  void setStep(IntakeStep step) {
    this.step = step;
  }

  /** Takes the result of the record's step. */
  void become(DecodedRecord next) {
    decoded = next;
  }

  /** Notes a failed step that needs the table. Returns true the first time. */
  boolean markStalledByTable() {
    boolean first = !stalledByTable;
    stalledByTable = true;
    return first;
  }

  boolean wasStalledByTable() {
    return stalledByTable;
  }

  /** Returns the chunk reference if the payload is stored, otherwise the message itself. */
  DelayedMessage packableMessage() {
    return packableMessage == null ? message() : packableMessage;
  }

  /** Sets the message to pack, once the payload is stored or known to fit a bundle. */
  void markPrepared(DelayedMessage message) {
    packableMessage = message;
    payloadState = PayloadState.PREPARED;
  }

  boolean isPrepared() {
    return payloadState == PayloadState.PREPARED;
  }

  /** Returns the message that refers to the stored payload, if there is one. */
  Optional<DelayedMessage> payloadReference() {
    return Optional.ofNullable(packableMessage).filter(message -> message.chunks().isPresent());
  }

  /** Tries to reserve the record's full size in a quota, replacing any earlier reservation. */
  boolean tryReserve(InFlightBudget newQuota) {
    boolean reserved = newQuota.tryReserve(1, bytes);
    if (reserved) {
      releaseQuota();
      quota = newQuota;
    }
    return reserved;
  }

  boolean hasQuota() {
    return quota != null;
  }

  void releaseQuota() {
    if (quota != null) {
      quota.unreserve(1, bytes);
      quota = null;
    }
  }

  /** Drops the payload but keeps the parsed headers. Not allowed for a rejected record. */
  void evictPayload() {
    payloadHash = payloadHash(source);
    replaceSource(new SourceRecord(source.origin(), source.timestamp(), null, null, List.of()));
    payloadState = PayloadState.EVICTED;
  }

  boolean isEvicted() {
    return needsRefetch() || payloadState == PayloadState.LOST;
  }

  boolean needsRefetch() {
    return payloadState == PayloadState.EVICTED;
  }

  /** Returns an upper estimate of the current memory use, in bytes. */
  long footprint() {
    return isEvicted() ? Math.min(bytes, EVICTED_BYTES) : bytes;
  }

  /** Returns whether a refetched record is the evicted one; a recreated topic reuses offsets. */
  boolean matchesEvicted(SourceRecord found) {
    return found.timestamp().equals(source.timestamp())
        && found.footprint() == bytes
        && payloadHash(found) == payloadHash;
  }

  private static int payloadHash(SourceRecord record) {
    return 31 * Arrays.hashCode(record.key()) + Arrays.hashCode(record.value());
  }

  void restorePayload(SourceRecord refetched) {
    replaceSource(refetched);
    payloadState = PayloadState.IN_MEMORY;
  }

  private void replaceSource(SourceRecord replacement) {
    decoded =
        waitingRejection == null
            ? decoded.withSource(replacement)
            : new DecodedRecord.Accepted(
                WaitingDeadLetter.of(replacement, waitingRejection, message().due()));
    source = replacement;
  }

  /** Returns whether the record's assignment is still active. */
  boolean isOwned() {
    return assignment.isActive();
  }

  /** Starts a step. Returns false, and stays in its state, if a revocation forbids the step. */
  boolean tryEnter(RecordState next) {
    if (!state.leadsTo(next)) {
      throw new IllegalStateException(
          "Record %s cannot go from %s to %s".formatted(source.origin(), state, next));
    }
    boolean allowed = assignment.tryTransition(source.origin().offset(), state, next);
    state = allowed ? next : state;
    return allowed;
  }

  /** Enters a state that starts no work, which is always allowed. */
  void enter(RecordState next) {
    var _ = tryEnter(next);
  }

  /** Defers settling the record until the returned barrier opens. */
  SettlementBarrier deferSettlement() {
    barrier = new SettlementBarrier();
    return barrier;
  }

  /** Settles an acknowledged record as soon as its step has reported the result. */
  void settle() {
    if (!barrier.isOpen()) {
      enter(RecordState.REPORTING);
    }
    barrier.whenOpen(() -> enter(RecordState.SETTLED));
  }

  /** Returns whether the record's memory was released. Any thread may ask. */
  boolean isFinished() {
    RecordState now = state;
    return now == RecordState.REPORTING || now == RecordState.SETTLED || now == RecordState.DROPPED;
  }

  void countFailure() {
    failures++;
  }

  void resetFailures() {
    failures = 0;
  }

  int failures() {
    return failures;
  }

  /** Records a failed direct delivery. From now on the record is routed to the delay queue. */
  void onDeliveryFailure(SendOutcome.Retriable failure) {
    deliveryFailed = true;
    possibleDuplicate |= failure.unknown();
  }

  boolean hasDeliveryFailed() {
    return deliveryFailed;
  }

  /** Returns whether intake delivers the record itself if it is still unsettled when due. */
  boolean canDeliverDirectly() {
    return decoded instanceof DecodedRecord.Accepted && !deliveryFailed && handler().isEmpty();
  }

  /**
   * A record that was just stored in chunks, or is being handed over, goes to the queue instead.
   */
  boolean canBeHeld() {
    return !deliveryFailed
        && state != RecordState.WRITING_PAYLOAD
        && isOwned()
        && handler().isEmpty();
  }

  /** Returns the handler of an accepted message that only the drain may pass on. */
  Optional<MessageHandler> handler() {
    return handler.isPresent() && handler.get().handles(message()) ? handler : Optional.empty();
  }

  boolean possibleDuplicate() {
    return possibleDuplicate;
  }

  /**
   * Records a failed write. If it may have taken effect, the next one may create a duplicate. After
   * a permanent rejection, a record that shared its bundle is retried alone to isolate the culprit,
   * and any other is dead-lettered.
   */
  void onWriteFailure(SendOutcome outcome, boolean shared) {
    switch (outcome) {
      case SendOutcome.Settled _ -> {}
      case SendOutcome.Retriable failure -> possibleDuplicate |= failure.unknown();
      case SendOutcome.PermanentFailure _ when shared -> isolated = true;
      case SendOutcome.PermanentFailure(Rejection failure) ->
          reject(waitingRejection == null ? failure.asStorageFailure() : waitingRejection);
    }
  }

  /** Rejects a record whose evicted payload Kafka has deleted. */
  void onPayloadLost(Rejection failure) {
    payloadState = PayloadState.LOST;
    reject(failure);
  }

  private void reject(Rejection rejection) {
    decoded = new DecodedRecord.Rejected(rejection);
    waitingRejection = null;
  }

  /** Turns a rejected record into a message. A payload that it has stored is left to its TTL. */
  void becomeWaitingDeadLetter(Rejection rejection, Instant now) {
    decoded = new DecodedRecord.Accepted(WaitingDeadLetter.of(source, rejection, now));
    waitingRejection = rejection;
    packableMessage = null;
    if (isPrepared()) {
      payloadState = PayloadState.IN_MEMORY;
    }
  }

  boolean isIsolated() {
    return isolated;
  }
}
