package io.delayline.relay.drain;

import io.delayline.codec.BundlePacker;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.runtime.AdaptiveConcurrencyLimit;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.LoopStep;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Receives bundles from the delay queue. Applies back-pressure by not receiving while the in-flight
 * budget is full, Kafka is unavailable or the clock is skewed. Several loops may share one
 * instance.
 */
public final class QueueDrainer implements LoopStep {
  /**
   * The long-poll wait, in whole seconds. A lease is counted from before the receive, so a longer
   * wait makes the lease and a failover longer.
   */
  public static final Duration POLL_WAIT = Duration.ofSeconds(2);

  /** The expected maximum of one bundle; a larger one may have to wait in {@link DecodeQueue}. */
  private static final int RESERVED_RECORDS = 50;

  private static final int RESERVED_BYTES = 200 * 1024;

  /** Standby receivers are many, so they reserve full bundles and their bundles need not wait. */
  private static final int STANDBY_RESERVED_BYTES = BundlePacker.MAX_RAW_BYTES;

  /** The shortest long poll: it frees that reservation soon after the backlog has ended. */
  private static final Duration STANDBY_WAIT = Duration.ofSeconds(1);

  /**
   * A long poll can stay open and end empty although messages are visible. A busy queue keeps this
   * many receivers, so that it does not depend on the two regular ones alone.
   */
  private static final int MIN_BUSY_RECEIVERS = 4;

  /** A receive that has been open for longer may be such a poll, and does not count. */
  private static final Duration STALLED_RECEIVE = Duration.ofMillis(100);

  private enum ReceiveResult {
    SKIPPED,
    COMPLETED,
    /** Messages arrived without a wait, and the receivers keep up. */
    BUSY,
    /** Signs of a backlog after a long call, which waited for messages or found SQS saturated. */
    SLOW_BACKLOG,
    BACKLOG
  }

  private final DelayQueue queue;
  private final Duration lease;
  private final ReceivedBatchProcessor processor;
  private final InFlightBudget budget;
  private final LongSupplier nanos;
  private final BooleanSupplier mayReceive;
  private final Runnable onBacklog;
  private final ReceiverShortageDetector shortage;

  /** The start time of each open receive. */
  private final Queue<Long> openReceives = new ConcurrentLinkedQueue<>();

  /**
   * What a regular receiver reserves. With more than a quarter of a small budget, it would have to
   * wait for the delivery of each batch, however short, before it receives the next.
   */
  private final long regularRecords;

  /** Likewise, it must fit the part of a small budget that is guaranteed to this queue. */
  private final long regularBytes;

  /**
   * What a standby receiver asks for: about as many messages as SQS currently returns. Asking for
   * ten while SQS returns two would leave memory for too few receivers.
   */
  private volatile int standbyBatch = DelayQueue.MAX_BATCH;

  /** Whether the last reservation failed. A larger batch would then displace another receiver. */
  private volatile boolean isBudgetFull;

  /**
   * @param mayReceive whether records received now could be delivered
   * @param onBacklog activates a standby receiver
   */
  public QueueDrainer(
      DelayQueue queue,
      Duration lease,
      ReceivedBatchProcessor processor,
      InFlightBudget budget,
      LongSupplier nanos,
      BooleanSupplier mayReceive,
      Runnable onBacklog) {
    this.queue = queue;
    this.lease = lease;
    this.processor = processor;
    this.budget = budget;
    this.nanos = nanos;
    this.mayReceive = mayReceive;
    this.onBacklog = onBacklog;
    this.regularRecords =
        Math.min(DelayQueue.MAX_BATCH * RESERVED_RECORDS, budget.maxRecords() / 4);
    this.regularBytes = Math.min(DelayQueue.MAX_BATCH * RESERVED_BYTES, budget.maxBytes() / 8);
    this.shortage = new ReceiverShortageDetector(nanos);
  }

  @Override
  public boolean runOnce() {
    processor.openWaitingBundles();
    ReceiveResult result = receive(/* standby= */ false);
    if (result == ReceiveResult.SLOW_BACKLOG) {
      // Only regular receivers do this, so a slow SQS gets at most twice their calls.
      onBacklog.run();
    }
    return result != ReceiveResult.SKIPPED;
  }

  /** The step of a standby receiver: receives once, and returns whether to continue. */
  public boolean receiveBacklog() {
    ReceiveResult result = receive(/* standby= */ true);
    return result == ReceiveResult.BACKLOG
        || (result == ReceiveResult.BUSY && recentReceives() < MIN_BUSY_RECEIVERS);
  }

  private long recentReceives() {
    long now = nanos.getAsLong();
    return openReceives.stream().filter(start -> now - start < STALLED_RECEIVE.toNanos()).count();
  }

  private ReceiveResult receive(boolean standby) {
    int maxMessages = standby ? standbyBatch : DelayQueue.MAX_BATCH;
    long records = standby ? (long) maxMessages * RESERVED_RECORDS : regularRecords;
    long bytes = standby ? (long) maxMessages * STANDBY_RESERVED_BYTES : regularBytes;
    if (!mayReceive.getAsBoolean() || processor.lacksMemory()) {
      return ReceiveResult.SKIPPED;
    }
    boolean isReserved = budget.tryReserve(records, bytes);
    isBudgetFull = !isReserved;
    if (!isReserved) {
      return ReceiveResult.SKIPPED;
    }
    long before = nanos.getAsLong();
    openReceives.add(before);
    try {
      List<ReceivedMessage> received =
          queue.receive(maxMessages, standby ? STANDBY_WAIT : POLL_WAIT, lease);
      if (!received.isEmpty()) {
        int more = received.size() == maxMessages && !isBudgetFull ? 1 : 0;
        standbyBatch = Math.min(DelayQueue.MAX_BATCH, received.size() + more);
      }
      return process(received, before);
    } finally {
      openReceives.remove(before);
      budget.unreserve(records, bytes);
    }
  }

  private ReceiveResult process(List<ReceivedMessage> received, long before) {
    boolean fast = nanos.getAsLong() - before < AdaptiveConcurrencyLimit.FAST_CALL.toNanos();
    if (!fast) {
      shortage.slowReceive();
    }
    if (received.isEmpty()) {
      return ReceiveResult.COMPLETED;
    }
    boolean prompt = processor.process(received, before + lease.toNanos());
    if (!fast && received.size() < DelayQueue.MAX_BATCH) {
      processor.lag().pollWaited();
    }
    boolean behind = !prompt || received.size() == DelayQueue.MAX_BATCH;
    if (!fast) {
      return behind ? ReceiveResult.SLOW_BACKLOG : ReceiveResult.COMPLETED;
    }
    if (!shortage.fastReceive(behind)) {
      return ReceiveResult.BUSY;
    }
    onBacklog.run();
    return ReceiveResult.BACKLOG;
  }
}
