package io.delayline.relay.promote;

import io.delayline.model.SendOutcome;
import io.delayline.relay.promote.TickQueue.ReceivedTick;
import io.delayline.runtime.ClockSkewMonitor;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Exclusive ownership of a tick or an assignment until its visibility timeout expires. The timeout
 * is measured on the monotonic clock from before the receive call. Calls to {@link #mayContinue}
 * and {@link #mayFinish} extend it. Used by one thread at a time.
 */
final class TickLease {
  /** The lease is extended once a third of it has elapsed. */
  private static final int EXTENSION_DIVISOR = 3;

  private static final Duration MAX_RECEIVE_VISIBILITY = Duration.ofSeconds(30);

  private final TickQueue queue;
  private final ReceivedTick received;
  private final TickLeasePolicy terms;
  private long startNanos;
  private Duration length;
  private TickLeaseState state = TickLeaseState.ACTIVE;

  /** A lease only moves forward through these states, and may skip some. */
  private enum TickLeaseState {
    ACTIVE,
    /** Shutdown has begun. Started work may finish, but the lease is no longer extended. */
    STOPPING,
    /** The lease expired or the clock is skewed. Nothing more may be sent. */
    ENDED,
    /** SQS rejected an extension, so another replica may have the message. */
    LOST
  }

  /**
   * The conditions that end a lease, shared by all leases of a consumer.
   *
   * @param visibility the visibility timeout that each extension sets
   * @param stopping whether the process is shutting down
   */
  record TickLeasePolicy(
      Duration visibility,
      LongSupplier nanos,
      ClockSkewMonitor skewMonitor,
      BooleanSupplier stopping) {
    /**
     * The visibility timeout until the first extension. It is short because a receive whose
     * response is lost blocks the whole FIFO message group for this long.
     */
    Duration receiveVisibility() {
      return visibility.compareTo(MAX_RECEIVE_VISIBILITY) < 0 ? visibility : MAX_RECEIVE_VISIBILITY;
    }
  }

  TickLease(
      TickQueue queue,
      ReceivedTick received,
      TickLeasePolicy terms,
      long startNanos,
      Duration length) {
    this.queue = queue;
    this.received = received;
    this.terms = terms;
    this.startNanos = startNanos;
    this.length = length;
  }

  /**
   * Whether new work may start. Once false, it stays false; otherwise work skipped in between would
   * be mistaken for finished.
   */
  boolean mayContinue() {
    return mayFinish() && state == TickLeaseState.ACTIVE;
  }

  /**
   * Whether started work may continue. Abandoning it would cause duplicates, so this stays true
   * during shutdown until the current visibility timeout expires.
   */
  boolean mayFinish() {
    if (terms.stopping().getAsBoolean()) {
      advanceTo(TickLeaseState.STOPPING);
    }
    if (!terms.skewMonitor().isTrusted()) {
      advanceTo(TickLeaseState.ENDED);
    }
    if (state == TickLeaseState.ACTIVE && elapsedNanos() > length.toNanos() / EXTENSION_DIVISOR) {
      extend();
    }
    if (!isHeld()) {
      advanceTo(TickLeaseState.ENDED);
    }
    return state == TickLeaseState.ACTIVE || state == TickLeaseState.STOPPING;
  }

  private void advanceTo(TickLeaseState next) {
    if (next.compareTo(state) > 0) {
      state = next;
    }
  }

  /** Whether the message is certainly still invisible to other replicas. */
  boolean isHeld() {
    return state != TickLeaseState.LOST && elapsedNanos() < length.toNanos();
  }

  private long elapsedNanos() {
    return terms.nanos().getAsLong() - startNanos;
  }

  private void extend() {
    long before = terms.nanos().getAsLong();
    switch (queue.changeVisibility(received, terms.visibility())) {
      case SendOutcome.Settled _ -> {
        startNanos = before;
        length = terms.visibility();
      }
      case SendOutcome.Retriable later -> {} // retried at the next check
      case SendOutcome.PermanentFailure never -> advanceTo(TickLeaseState.LOST);
    }
  }

  /** Whether an earlier attempt at the message failed. */
  boolean isRedelivery() {
    return received.receiveCount() > 1;
  }

  /** Deletes the message. */
  void complete() {
    queue.delete(received);
  }

  /** Makes the message visible again after the given delay, if the lease is still held. */
  void release(Duration wait) {
    if (isHeld()) {
      queue.changeVisibility(received, wait);
    }
  }
}
