package io.delayline.relay.drain;

import io.delayline.codec.BatchSplitter;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.ParallelCalls;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this replica's leases. Renews them before they expire, times out those without progress,
 * and releases them on clock skew or shutdown.
 */
public final class LeaseManager implements LoopStep {
  private static final Logger log = LoggerFactory.getLogger(LeaseManager.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);
  private static final Duration SKEW_CHECK_INTERVAL = Duration.ofSeconds(2);

  /** The oldest come first, because they expire first. */
  private final Set<BundleLease> open = Collections.synchronizedSet(new LinkedHashSet<>());

  private final DelayQueue queue;
  private final ClockSkewMonitor clock;
  private final Host host;
  private final LongSupplier nanos;

  /** Has a fixed limit, so that slow calls do not take it from the others. They are idempotent. */
  private final Executor executor;

  private final Sleeper sleeper;
  private final LeaseTimes times;

  public LeaseManager(
      DelayQueue queue, ClockSkewMonitor clock, Host host, Sleeper sleeper, LeaseTimes times) {
    this.times = times;
    this.queue = queue;
    this.clock = clock;
    this.host = host;
    this.executor = new BoundedExecutor(host.threads(), Tuning.RENEWAL_CALLS);
    this.nanos = host.nanos();
    this.sleeper = sleeper;
  }

  void add(BundleLease lease) {
    open.add(lease);
  }

  void remove(BundleLease lease) {
    open.remove(lease);
  }

  public int size() {
    return open.size();
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    timeOutStalledLeases();
    if (clock.isTrusted()) {
      renew();
      sleeper.sleep(CHECK_INTERVAL);
    } else {
      releaseAll();
      queue.probeClock(); // receives are paused, and only a response can show that the skew has
      // ended
      sleeper.sleep(SKEW_CHECK_INTERVAL);
    }
    return true;
  }

  private void timeOutStalledLeases() {
    Duration maxAge = times.maxAge();
    long now = nanos.getAsLong();
    long count =
        List.copyOf(open).stream().filter(lease -> lease.timeOutAfter(maxAge, now)).count();
    if (count > 0) {
      log.warn(
          "{} bundles made no progress for {} s. They return to SQS and are retried.",
          count,
          maxAge.toSeconds());
    }
  }

  /** Does not wait for the calls, so that one that hangs delays no other renewal. */
  private void renew() {
    List<BundleLease> expiring =
        List.copyOf(open).stream()
            .filter(lease -> !lease.covers(times.renewBelow()) && lease.beginRenewal())
            .toList();
    for (List<BundleLease> batch : batches(expiring)) {
      executor.execute(() -> {
        try {
          // Skips leases that expired or were released during the calls for earlier batches.
          renew(batch.stream().filter(lease -> lease.covers(Duration.ZERO)).toList());
        } finally {
          endRenewal(batch);
        }
      });
    }
  }

  private void renew(List<BundleLease> batch) {
    long before = nanos.getAsLong();
    if (!batch.isEmpty()) {
      List<SendOutcome> outcomes = queue.changeVisibility(incoming(batch), times.duration());
      for (int i = 0; i < batch.size(); i++) {
        switch (outcomes.get(i)) {
          case SendOutcome.Settled _ -> batch.get(i).extendTo(before + times.duration().toNanos());
          case SendOutcome.Retriable later -> {} // retried in the next iteration
          case SendOutcome.PermanentFailure never -> batch.get(i).markLost();
        }
      }
    }
  }

  private void endRenewal(List<BundleLease> batch) {
    Map<Duration, List<BundleLease>> released = new TreeMap<>();
    for (BundleLease lease : batch) {
      lease
          .endRenewal()
          .ifPresent(
              timeout -> released.computeIfAbsent(timeout, _ -> new ArrayList<>()).add(lease));
    }
    released.forEach((timeout, leases) -> queue.changeVisibility(incoming(leases), timeout));
  }

  public boolean isClockInSync() {
    return clock.isTrusted();
  }

  /**
   * Gives up all leases and makes their bundles visible immediately. Bundles with settled or
   * in-flight records have their remainder requeued instead. Makes no call after one lease
   * duration, when the remaining bundles are visible anyway.
   */
  public void releaseAll() {
    release(List.copyOf(open));
  }

  /** Like {@link #releaseAll}, for bundles that will never be opened. */
  public void releaseWaiting(List<WaitingBundle> bundles) {
    List<BundleLease> leases = bundles.stream().map(WaitingBundle::lease).toList();
    try {
      release(leases);
    } finally {
      leases.forEach(lease -> lease.completeAll(SendOutcome.notApplied("it was released")));
    }
  }

  private void release(List<BundleLease> leases) {
    long start = nanos.getAsLong();
    List<List<BundleLease>> batches = batches(leases.stream().filter(BundleLease::giveUp).toList());
    try {
      ParallelCalls.map(
          host.newSleeper(),
          executor,
          batches,
          batch -> {
            if (nanos.getAsLong() - start < times.duration().toNanos()) {
              queue.changeVisibility(incoming(batch), Duration.ZERO);
            }
            return true;
          },
          false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // shutting down
    }
  }

  private static List<List<BundleLease>> batches(List<BundleLease> leases) {
    return BatchSplitter.split(leases, lease -> 1, DelayQueue.MAX_BATCH, Long.MAX_VALUE);
  }

  private static List<ReceivedMessage> incoming(List<BundleLease> leases) {
    return leases.stream().map(BundleLease::incoming).toList();
  }
}
