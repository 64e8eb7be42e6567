package io.delayline.relay.promote;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.promote.TickMessage.Assignment;
import io.delayline.relay.promote.TickMessage.Tick;
import io.delayline.relay.promote.TickQueue.ReceivedTick;
import io.delayline.runtime.Backoff;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;

/**
 * Polls the tick queue, and passes ticks to the {@link PromotionScheduler} and assignments to the
 * {@link ShardPromoter}. Each message runs on its own thread, up to a small concurrency limit.
 */
public final class TickConsumer implements LoopStep {
  /** The long-poll wait, in whole seconds. It is short so that it does not delay shutdown. */
  public static final Duration WAIT = Duration.ofSeconds(4);

  private static final int MAX_TASKS = 4;

  /**
   * The maximum is short, because after an outage a tick and then its assignments can each wait
   * that long.
   */
  private static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(5));

  /**
   * Half of the queue's retention. During a long outage, assignments pile up until the first of
   * each shard is always about to expire. Its promoter would lose the lease in every attempt.
   */
  private static final Duration MAX_ASSIGNMENT_AGE = Duration.ofMinutes(30);

  private final TickQueue queue;
  private final PromotionScheduler scheduler;
  private final ShardPromoter promoter;
  private final Runnable onScheduled;
  private final TickLease.TickLeasePolicy terms;
  private final ClockSkewMonitor skewMonitor;
  private final Host host;
  private final PromoteMetrics metrics;
  private volatile boolean stopping;
  private int runningTasks;

  /**
   * @param onScheduled runs after this replica has scheduled a period; must not block
   * @param visibility the visibility timeout that each lease extension sets
   */
  public TickConsumer(
      TickQueue queue,
      PromotionScheduler scheduler,
      ShardPromoter promoter,
      Runnable onScheduled,
      Duration visibility,
      Host host,
      ClockSkewMonitor skewMonitor,
      PromoteMetrics metrics) {
    this.queue = queue;
    this.scheduler = scheduler;
    this.promoter = promoter;
    this.onScheduled = onScheduled;
    this.terms =
        new TickLease.TickLeasePolicy(visibility, host.nanos(), skewMonitor, () -> stopping);
    this.skewMonitor = skewMonitor;
    this.host = host;
    this.metrics = metrics;
  }

  /** Stops receiving. Running tasks finish their current page and release their message. */
  public void stop() {
    stopping = true;
  }

  @Override
  public boolean runOnce() {
    if (stopping || !skewMonitor.isTrusted() || !tryAcquireSlot()) {
      return false;
    }
    boolean started = false;
    try {
      long before = host.nanos().getAsLong();
      Duration visibility = terms.receiveVisibility();
      Optional<ReceivedTick> received = queue.receive(WAIT, visibility);
      if (received.isPresent()) {
        TickLease lease = new TickLease(queue, received.get(), terms, before, visibility);
        start(received.get(), lease);
        started = true;
      }
      return true;
    } finally {
      if (!started) {
        releaseSlot();
      }
    }
  }

  private void start(ReceivedTick received, TickLease lease) {
    try {
      host.threads().execute(() -> handle(received, lease));
    } catch (RejectedExecutionException e) { // stopping
      lease.release(Duration.ZERO);
      throw e;
    }
  }

  private void handle(ReceivedTick received, TickLease lease) {
    boolean done = false;
    try {
      done = handle(TickMessage.parse(received.body()), lease);
    } catch (ServiceUnavailableException e) {
      // The first tick can arrive before a new table has its checkpoint.
      if (scheduler.shards().isKnown() || received.receiveCount() > 1) {
        metrics.released(String.valueOf(e.getMessage()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      releaseSlot();
      if (done) {
        lease.complete();
      } else {
        lease.release(stopping ? Duration.ZERO : retryDelay(received));
      }
    }
  }

  /** The back-off is capped at the visibility timeout, so a failure costs no more than a crash. */
  private Duration retryDelay(ReceivedTick received) {
    Duration wait = RETRY.delay(received.receiveCount());
    return wait.compareTo(terms.visibility()) < 0 ? wait : terms.visibility();
  }

  private boolean handle(Optional<TickMessage> message, TickLease lease)
      throws InterruptedException {
    if (message.isEmpty()) {
      metrics.malformedTick();
      return true;
    }
    return switch (message.get()) {
      case Tick tick -> {
        metrics.tickReceived(host.wall().instant());
        boolean scheduled = scheduler.schedule(tick, lease);
        if (scheduled) {
          onScheduled.run();
        }
        yield scheduled;
      }
      case Assignment assignment -> {
        metrics.assignments.increment();
        yield isSuperseded(assignment) || promoter.promote(assignment, lease);
      }
    };
  }

  /** No row is skipped, because every assignment starts at the shard's cursor. */
  private boolean isSuperseded(Assignment assignment) {
    return assignment.tick().isBefore(host.wall().instant().minus(MAX_ASSIGNMENT_AGE));
  }

  private synchronized boolean tryAcquireSlot() {
    boolean free = runningTasks < MAX_TASKS;
    runningTasks += free ? 1 : 0;
    return free;
  }

  private synchronized void releaseSlot() {
    runningTasks--;
  }
}
