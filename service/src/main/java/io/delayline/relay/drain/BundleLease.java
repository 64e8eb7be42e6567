package io.delayline.relay.drain;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * This replica's exclusive claim on one received bundle, and the progress of its records.
 *
 * <p>The claim lasts until a deadline on the monotonic clock, which is never later than the end of
 * the SQS visibility timeout. An operation starts only if it can finish before the deadline. An
 * expired lease cannot be renewed. The states and transitions are:
 *
 * <pre>
 * ACTIVE   to DRAINING  given up while records are settled or in flight, or timed out
 * ACTIVE   to LOST      given up with no such record, renewal rejected, released, or abandoned
 * DRAINING to LOST      the same causes
 * </pre>
 *
 * <p>A record is <em>completed</em> by its first outcome, and <em>settled</em> once it no longer
 * needs this bundle: it was delivered, dead-lettered, dropped, parked or requeued. Thread-safe; the
 * completion callback runs outside the lock.
 */
final class BundleLease {
  private enum LeaseState {
    /** Any operation may start. */
    ACTIVE,
    /** Sends in flight finish, and only the requeueing of unsettled records may start. */
    DRAINING,
    /** Another replica may hold the bundle, so no operation may start. Terminal. */
    LOST
  }

  private final ReceivedMessage incoming;
  private final boolean possibleDuplicate;
  private final BitSet settled;
  private final BitSet completed;
  private final BitSet inFlight = new BitSet();
  private final Consumer<BundleLease> onComplete;
  private final LongSupplier nanos;
  private final int size;
  private volatile LeaseContents contents;
  private LeaseState state = LeaseState.ACTIVE;
  private DuplicateRisk risk;
  private long deadline;
  private boolean renewing;
  private boolean progressed = true;
  private long idleSince;
  private boolean timedOut;
  private Set<String> deadLetterFaults = Set.of();
  private int failedDeadLetters;
  private OptionalLong firstWaitEnd = OptionalLong.empty();
  private Optional<Duration> deferredRelease = Optional.empty();

  /**
   * @param previous the progress under this replica's earlier leases on the bundle
   * @param deadline when the lease expires, on the {@code nanos} clock
   * @param onComplete called once, when every previously unsettled record has an outcome
   */
  BundleLease(
      ReceivedMessage incoming,
      LeaseContents contents,
      RedeliveryCache.BundleProgress previous,
      long deadline,
      LongSupplier nanos,
      Consumer<BundleLease> onComplete) {
    this.incoming = incoming.withoutBody();
    this.contents = contents;
    this.size = contents.count();
    this.settled = (BitSet) previous.settled().clone();
    this.completed = (BitSet) settled.clone();
    boolean receivedElsewhere = incoming.receiveCount() > previous.receiveCount() + 1;
    this.risk =
        receivedElsewhere ? previous.risk().max(DuplicateRisk.MAYBE_DELIVERED) : previous.risk();
    this.possibleDuplicate = risk != DuplicateRisk.NONE;
    this.deadline = deadline;
    this.nanos = nanos;
    this.onComplete = onComplete;
  }

  LeaseContents contents() {
    return contents;
  }

  /** Replaces the encoded contents. Returns false if the lease is no longer active. */
  synchronized boolean attach(LeaseContents.Records decoded) {
    boolean active = isActive();
    if (active) {
      contents = decoded;
    }
    return active;
  }

  synchronized boolean isActive() {
    return state == LeaseState.ACTIVE && covers(Duration.ZERO);
  }

  /** The SQS message, without its body. */
  ReceivedMessage incoming() {
    return incoming;
  }

  /** Available from decoding until all records are settled. */
  DelayedMessage message(int index) {
    return ((LeaseContents.Records) contents).messages().get(index);
  }

  /** Whether any replica may have sent the records before this lease began. */
  boolean isPossibleDuplicate() {
    return possibleDuplicate;
  }

  /** The due time of the earliest record, if the message holds the records itself. */
  Optional<Instant> due() {
    return switch (contents) {
      case LeaseContents.Encoded encoded -> Optional.of(encoded.due());
      case LeaseContents.Records records -> Optional.of(records.due());
      case LeaseContents.References _, LeaseContents.Unreadable _ -> Optional.empty();
    };
  }

  /**
   * Marks a record as in flight if the lease is active and lasts for the given time. The caller
   * reports the outcome to {@link #completeSend}.
   */
  synchronized boolean beginSend(int index, Duration required) {
    return beginReroute(List.of(index), required);
  }

  /**
   * Like {@link #beginSend}, for early records that move to SQS or DynamoDB. Releasing the bundle
   * during the move would duplicate them.
   */
  synchronized boolean beginReroute(List<Integer> records, Duration required) {
    return markInFlight(records, state == LeaseState.ACTIVE && covers(required));
  }

  /** Marks all unsettled records as in flight for requeueing. Also allowed while draining. */
  synchronized boolean beginRequeue(Duration required) {
    return markInFlight(unsettled(), covers(required));
  }

  private boolean markInFlight(List<Integer> records, boolean allowed) {
    records.forEach(index -> inFlight.set(index, allowed));
    progressed = true;
    return allowed;
  }

  /** Records the outcome of requeueing. After a failure the records stay unsettled. */
  synchronized void completeRequeue(List<Integer> records, SendOutcome outcome) {
    records.forEach(inFlight::clear);
    if (outcome instanceof SendOutcome.Acknowledged) {
      records.forEach(settled::set);
    } else if (outcome instanceof SendOutcome.Retriable later && later.unknown()) {
      markPossiblyRequeued();
    }
  }

  /** Completes a record that was in flight. */
  void completeSend(int index, SendOutcome outcome) {
    boolean last;
    synchronized (this) { // atomic, or a concurrent giveUp() could release a sent record
      inFlight.clear(index);
      last = recordFirstOutcome(index, outcome) && allCompleted();
    }
    notifyIfLast(last);
  }

  /** Completes a record without a send. Ignored if {@link #giveUp} has already completed it. */
  void complete(int index, SendOutcome outcome) {
    boolean last;
    synchronized (this) {
      last = recordFirstOutcome(index, outcome) && allCompleted();
    }
    notifyIfLast(last);
  }

  private void notifyIfLast(boolean last) {
    if (last) {
      if (allSettled() && contents instanceof LeaseContents.Records all) {
        // A buffered lease is in the old generation. Even as garbage, it would make young
        // collections copy its records.
        contents = new LeaseContents.Records(List.of(), all.due(), size, all.footprint());
      }
      onComplete.accept(this);
    }
  }

  private boolean recordFirstOutcome(int index, SendOutcome outcome) {
    boolean first = !completed.get(index);
    if (first) {
      completed.set(index);
      progressed = true;
      applyOutcome(index, outcome);
    }
    return first;
  }

  /** Whether every record has an outcome, or the lease has ended. */
  synchronized boolean isDone() {
    return state == LeaseState.LOST || allCompleted();
  }

  private boolean allCompleted() {
    return completed.cardinality() == size;
  }

  /** Completes all unsettled records, which were in flight together or not at all. */
  void completeAll(SendOutcome outcome) {
    boolean last = false;
    synchronized (this) {
      inFlight.clear();
      for (int index : unsettled()) {
        last |= recordFirstOutcome(index, outcome); // false if giveUp() has completed the record
      }
    }
    notifyIfLast(last);
  }

  private void applyOutcome(int index, SendOutcome outcome) {
    switch (outcome) {
      case SendOutcome.Settled _ -> settled.set(index);
      case SendOutcome.Retriable later -> {
        if (later.unknown()) {
          risk = risk.max(DuplicateRisk.MAYBE_DELIVERED);
        }
        later.deadLetterFault().ifPresent(this::addDeadLetterFault);
        later.retryAfter().ifPresent(this::addWait);
      }
      case SendOutcome.PermanentFailure never ->
          throw new IllegalStateException(
              "A permanent failure must be dead-lettered first: " + never);
    }
  }

  private synchronized void addWait(Duration remaining) {
    long end = nanos.getAsLong() + remaining.toNanos();
    if (end - firstWaitEnd.orElse(end) <= 0) {
      firstWaitEnd = OptionalLong.of(end);
    }
  }

  /** Shortens a backoff to the whole seconds after which the first record's wait ends. */
  synchronized Duration shortened(Duration backoff) {
    if (firstWaitEnd.isEmpty()) {
      return backoff;
    }
    long seconds = Math.ceilDiv(firstWaitEnd.getAsLong() - nanos.getAsLong(), 1_000_000_000L);
    return Duration.ofSeconds(Math.clamp(seconds, 1, backoff.toSeconds()));
  }

  private synchronized void addDeadLetterFault(String fault) {
    if (failedDeadLetters++ == 0) {
      deadLetterFaults = new HashSet<>();
    }
    deadLetterFaults.add(fault);
  }

  /** Returns why the dead letters have failed if every record is one, and otherwise nothing. */
  synchronized Set<String> deadLetterFaults() {
    return failedDeadLetters == size && noneSettled() ? Set.copyOf(deadLetterFaults) : Set.of();
  }

  /** Sorted. The names are interned, because thousands of waiting bundles repeat them. */
  List<String> unsettledTargets() {
    return contents instanceof LeaseContents.Records
        ? unsettled().stream()
            .map(index -> message(index).target().topic())
            .distinct()
            .sorted()
            .map(String::intern)
            .toList()
        : List.of();
  }

  synchronized List<Integer> unsettled() {
    List<Integer> open = new ArrayList<>();
    for (int i = settled.nextClearBit(0); i < size; i = settled.nextClearBit(i + 1)) {
      open.add(i);
    }
    return open;
  }

  synchronized boolean allSettled() {
    return settled.cardinality() == size;
  }

  synchronized boolean noneSettled() {
    return settled.isEmpty();
  }

  /** Whether unsettled records may nevertheless have been sent. */
  synchronized boolean hasDuplicateRisk() {
    return risk != DuplicateRisk.NONE;
  }

  /** A snapshot to cache in case SQS redelivers the bundle. */
  synchronized RedeliveryCache.BundleProgress progress() {
    return new RedeliveryCache.BundleProgress(
        (BitSet) settled.clone(), risk, incoming.receiveCount());
  }

  /** Whether the lease is certain to last for the given time from now. */
  synchronized boolean covers(Duration required) {
    return state != LeaseState.LOST && deadline - nanos.getAsLong() >= required.toNanos();
  }

  /** Records that requeueing or parking had an unknown outcome. */
  synchronized void markPossiblyRequeued() {
    risk = DuplicateRisk.MAYBE_REQUEUED;
  }

  /** Whether the unsettled records may already be in another bundle. */
  synchronized boolean isPossiblyRequeued() {
    return risk == DuplicateRisk.MAYBE_REQUEUED;
  }

  /** Extends the lease, unless it expired before SQS acknowledged the renewal. */
  synchronized void extendTo(long newDeadline) {
    if (covers(Duration.ZERO)) {
      deadline = newDeadline;
    }
  }

  /** Returns whether a renewal may start. The caller must then call {@link #endRenewal}. */
  synchronized boolean beginRenewal() {
    boolean begins = !renewing && !timedOut && covers(Duration.ZERO);
    renewing |= begins;
    return begins;
  }

  synchronized boolean isRenewing() {
    return renewing;
  }

  /** Returns the visibility timeout to set if the lease was released during the renewal. */
  synchronized Optional<Duration> endRenewal() {
    renewing = false;
    return deferredRelease;
  }

  /**
   * Ends the lease. A renewal in flight, or its retry, would overwrite the new visibility timeout,
   * so the renewing thread then sets it instead.
   *
   * @return whether the caller should set the visibility timeout
   */
  synchronized boolean release(Duration visibility) {
    state = LeaseState.LOST;
    if (renewing) {
      deferredRelease = Optional.of(visibility);
    }
    return !renewing;
  }

  /**
   * Ends the lease so that the caller can keep the bundle invisible, and returns its deadline.
   * Returns empty, and changes nothing, if the lease is being renewed or has less time left.
   */
  synchronized OptionalLong detach(Duration required) {
    if (renewing || !covers(required)) {
      return OptionalLong.empty();
    }
    state = LeaseState.LOST;
    return OptionalLong.of(deadline);
  }

  synchronized void markLost() {
    state = LeaseState.LOST;
  }

  /**
   * Stops new sends. If any record is settled or in flight, another replica would duplicate it, so
   * the lease drains instead: the remaining records fail as retriable and are requeued.
   *
   * @return whether the caller should make the bundle visible immediately
   */
  boolean giveUp() {
    boolean finishes;
    synchronized (this) {
      boolean first = isActive();
      if (settled.isEmpty() && inFlight.isEmpty()) {
        state = LeaseState.LOST;
        return first && release(Duration.ZERO);
      }
      if (state == LeaseState.ACTIVE) {
        state = LeaseState.DRAINING;
      }
      finishes = first && failIdleRecords() && allCompleted();
    }
    notifyIfLast(finishes);
    return false;
  }

  /** Shows that long work on a record is still running. */
  synchronized void reportProgress() {
    progressed = true;
  }

  /**
   * Fails the remaining records and stops the renewals if no record has started or completed for
   * this long, as after a lost callback. Must be called regularly.
   *
   * @return whether this call timed the lease out
   */
  boolean timeOutAfter(Duration maxAge, long now) {
    SendOutcome outcome;
    synchronized (this) {
      idleSince = progressed ? now : idleSince;
      progressed = false;
      if (timedOut || now - idleSince < maxAge.toNanos()) {
        return false;
      }
      timedOut = true;
      state = state == LeaseState.LOST ? state : LeaseState.DRAINING;
      outcome = new SendOutcome.Retriable("the lease timed out", !inFlight.isEmpty());
    }
    completeAll(outcome);
    return true;
  }

  private boolean failIdleRecords() {
    List<Integer> rest =
        unsettled().stream().filter(i -> !inFlight.get(i) && !completed.get(i)).toList();
    rest.forEach(
        index -> recordFirstOutcome(index, SendOutcome.notApplied("the lease was given up")));
    return !rest.isEmpty();
  }
}
