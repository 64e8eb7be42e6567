package io.delayline.relay.drain;

import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.relay.queue.QueueWriter.QueueEntry;
import io.delayline.runtime.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Ends leases whose records all have an outcome. Deletes settled bundles, releases failed bundles
 * with exponential backoff, and requeues the remainder of partly settled bundles if the lease lasts
 * long enough. Leaves the bundles that wait to {@link PostponedBundles}, and replaces old ones with
 * a copy. Caches the progress of every bundle whose deletion is unconfirmed. Thread-safe.
 */
public final class LeaseFinalizer {
  /** The lease time needed to requeue a bundle and delete the original, unless a call times out. */
  static final Duration REQUEUE_TIME = Duration.ofSeconds(6);

  private static final Duration VISIBILITY_CHANGE_TIME = Duration.ofSeconds(2);

  /**
   * Starts short, because records blocked by a circuit breaker can be sent as soon as its probe
   * succeeds. {@link FailedBundleQuota#maxBackoff} lowers the maximum.
   */
  private static final Backoff RETRY_BACKOFF =
      new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

  private final DelayQueue queue;
  private final BundleDeleter deleter;
  private final QueueWriter writer;
  private final BundleCopier copier;
  private final RedeliveryCache progress = new RedeliveryCache();
  private final FailedBundleQuota invisible;
  private final PostponedBundles postponed;
  private final DrainMetrics metrics;

  public LeaseFinalizer(
      DelayQueue queue,
      BundleDeleter deleter,
      QueueWriter writer,
      BundleCopier copier,
      PostponedBundles postponed,
      InFlightShare share,
      LongSupplier nanos,
      DrainMetrics metrics) {
    this.queue = queue;
    this.deleter = deleter;
    this.writer = writer;
    this.copier = copier;
    this.postponed = postponed;
    this.invisible = new FailedBundleQuota(share, nanos);
    this.metrics = metrics;
  }

  /** The progress made under this replica's earlier leases on a bundle. */
  RedeliveryCache.BundleProgress progress(String messageId) {
    return progress.get(messageId);
  }

  /**
   * Ends up to ten leases that were received together, with as few calls as possible.
   *
   * @param isUrgent see {@link BundleDeleter#delete}
   */
  void finish(List<BundleLease> leases, Instant now, boolean isUrgent) throws InterruptedException {
    for (BundleLease lease : leases) {
      if (!lease.allSettled()) {
        metrics.recordUnsettled(lease);
        requeueRemainder(lease, now);
      }
    }
    delete(leases.stream().filter(BundleLease::allSettled).toList(), isUrgent);
    release(leases.stream().filter(lease -> !lease.allSettled()).toList(), now);
  }

  private void requeueRemainder(BundleLease lease, Instant now) throws InterruptedException {
    if (!needsRequeue(lease, now) || !lease.covers(REQUEUE_TIME)) {
      return;
    }
    List<BundleCopier.Part> parts = copier.copy(lease, now);
    if (parts.isEmpty() || !lease.beginRequeue(REQUEUE_TIME)) {
      return;
    }
    List<Integer> rest = lease.unsettled();
    List<SendOutcome> outcomes = writer.sendAll(toRequeue(parts, lease, now));
    int start = 0;
    for (int i = 0; i < parts.size(); i++) {
      int end = start + parts.get(i).records();
      lease.completeRequeue(rest.subList(start, end), outcomes.get(i));
      if (outcomes.get(i)
          instanceof SendOutcome.Acknowledged) { // otherwise released and retried later
        metrics.requeued.increment();
        metrics.possibleDuplicates.increment(lease.hasDuplicateRisk() ? end - start : 0);
      }
      start = end;
    }
  }

  private boolean needsRequeue(BundleLease lease, Instant now) {
    return copier.needsCopy(lease, now)
        || (lease.contents() instanceof LeaseContents.Records
            && !lease.isPossiblyRequeued()
            && (!lease.noneSettled() || !mayStayInFlight(lease)));
  }

  private boolean mayStayInFlight(BundleLease lease) {
    return !invisible.atLimit(postponed.size())
        || postponed.makesRoomFor(lease, invisible.invisible());
  }

  private void delete(List<BundleLease> leases, boolean isUrgent) throws InterruptedException {
    if (leases.isEmpty()) {
      return;
    }
    List<SendOutcome> outcomes =
        deleter.delete(leases.stream().map(BundleLease::incoming).toList(), isUrgent);
    for (int i = 0; i < leases.size(); i++) {
      BundleLease lease = leases.get(i);
      postponed.onEnded(lease);
      // SQS can report success for a stale receipt handle without deleting the message.
      boolean confirmed =
          outcomes.get(i) instanceof SendOutcome.Acknowledged && lease.covers(Duration.ZERO);
      if (confirmed) {
        progress.remove(lease.incoming().messageId());
      } else {
        metrics.expired.increment();
        progress.merge(lease.incoming().messageId(), lease.progress());
      }
    }
  }

  /** Ends a lease without calling SQS, and caches its progress. */
  void abandon(BundleLease lease) {
    lease.markLost();
    postponed.onEnded(lease);
    progress.merge(lease.incoming().messageId(), lease.progress());
  }

  private void release(List<BundleLease> leases, Instant now) {
    Map<Duration, List<ReceivedMessage>> byTimeout = new TreeMap<>();
    for (BundleLease lease : leases) {
      progress.merge(lease.incoming().messageId(), lease.progress());
      metrics.released.increment();
      if (mayStayInFlight(lease) && postponed.tryAdd(lease, now)) {
        continue;
      }
      postponed.onEnded(lease);
      // A lease that is being renewed is released too, or the renewal would hide the bundle for a
      // whole lease.
      if (lease.covers(VISIBILITY_CHANGE_TIME) || lease.isRenewing()) {
        Duration timeout = visibilityTimeout(lease, now);
        invisible.add(timeout);
        if (lease.release(timeout)) {
          byTimeout.computeIfAbsent(timeout, any -> new ArrayList<>()).add(lease.incoming());
        }
      }
    }
    byTimeout.forEach((timeout, incoming) -> queue.changeVisibility(incoming, timeout));
  }

  private List<QueueEntry> toRequeue(
      List<BundleCopier.Part> parts, BundleLease lease, Instant now) {
    Stream<QueueEntry> entries = parts.stream().map(BundleCopier.Part::entry);
    if (lease.noneSettled() && postponed.waits(lease)) {
      // Passed as due, or the writer would ignore the delay and the bundle would return at once.
      int delay =
          mayStayInFlight(lease)
              ? 0
              : delaySeconds(postponed.requeueDelay(lease, RETRY_BACKOFF.max()));
      return entries
          .map(each -> new QueueEntry(each.bundle(), earlier(each.due(), now), each.counts()))
          .map(each -> each.asRequeue(delay))
          .toList();
    }
    int delay = delaySeconds(retryDelay(lease, now));
    return entries.map(each -> each.asRequeue(delay)).toList();
  }

  /** A delay counts toward the retention. */
  private int delaySeconds(Duration wanted) {
    return (int) Math.min(wanted.toSeconds(), BundleCopier.copyAge(queue).toSeconds());
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  /**
   * A bundle that failed completely is requeued only for its age or the in-flight quota. Requeueing
   * resets the receive count, so the normal backoff would retry it every second indefinitely.
   */
  private Duration retryDelay(BundleLease lease, Instant now) {
    return lease.noneSettled()
        ? invisible
            .addRequeued(Duration.between(lease.due().orElse(now), now))
            .orElse(RETRY_BACKOFF.max())
        : backoff(lease);
  }

  /** A bundle that is not due yet becomes visible in time, however often it has been received. */
  private Duration visibilityTimeout(BundleLease lease, Instant now) {
    Duration backoff = backoff(lease);
    Instant due = lease.due().orElse(now);
    if (!due.isAfter(now)) {
      return backoff;
    }
    long secondsToSpare = Duration.between(now, due).toSeconds() - 1;
    return Duration.ofSeconds(Math.clamp(secondsToSpare, 1, backoff.toSeconds()));
  }

  private Duration backoff(BundleLease lease) {
    Duration backoff = lease.shortened(RETRY_BACKOFF.delay(lease.incoming().receiveCount()));
    return Collections.min(List.of(backoff, invisible.maxBackoff()));
  }
}
