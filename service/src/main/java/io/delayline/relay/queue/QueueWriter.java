package io.delayline.relay.queue;

import io.delayline.codec.BundleCounts;
import io.delayline.codec.BundlePacker.PackedBundle;
import io.delayline.model.Bundle;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.ScheduledBundle.Intent;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Tuning;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Sends bundles to the delay queue in batches, computing each delay at the time of the call.
 *
 * <p>Overflow bundles, which are due beyond the short-delay limit, get a random delay of 450 to 900
 * s so that a burst does not return all at once. While the clock is skewed, due times are ignored
 * and the receiving replica decides. Calls with an unknown outcome can create duplicates, so they
 * open a circuit breaker that admits one bundle at a time until SQS responds. Thread-safe.
 */
public final class QueueWriter {
  /** Prefetching makes no bundle this early, even with rounding and some clock skew. */
  private static final int BEYOND_PREFETCH_SECONDS = Tuning.MAX_PREFETCH_SECONDS + 3;

  private final DelayQueue queue;
  private final Optional<QueueRouter> router;
  private final InstantSource wall;
  private final ClockSkewMonitor clock;
  private final Route.Limits limits;
  private final RandomGenerator random;
  private final CircuitBreaker breaker;

  /**
   * A bundle to send.
   *
   * @param due the due time of its earliest record
   * @param requeued whether the drain has received these records from SQS before
   * @param retryDelaySeconds the backoff after a failed delivery, 0 to 900; ignored for a bundle
   *     that is not due yet, which it could make late
   */
  public record QueueEntry(
      Bundle bundle, Instant due, BundleCounts counts, boolean requeued, int retryDelaySeconds) {
    public QueueEntry(Bundle bundle, Instant due, BundleCounts counts) {
      this(bundle, due, counts, false, 0);
    }

    public static QueueEntry of(PackedBundle packed) {
      return new QueueEntry(packed.bundle(), packed.due(), BundleCounts.of(packed.messages()));
    }

    /** Returns this entry as one that the drain sends back. */
    public QueueEntry asRequeue(int backoffSeconds) {
      return new QueueEntry(bundle, due, counts, true, backoffSeconds);
    }
  }

  public QueueWriter(
      DelayQueue queue,
      Optional<QueueRouter> router,
      InstantSource wall,
      ClockSkewMonitor clock,
      Route.Limits limits,
      RandomGenerator random) {
    this.queue = queue;
    this.router = router;
    this.wall = wall;
    this.clock = clock;
    this.limits = limits;
    this.random = random;
    this.breaker = new CircuitBreaker();
  }

  private QueueWriter(QueueWriter original, CallPurpose purpose) {
    this.queue = original.queue.withPurpose(purpose);
    this.router = original.router.map(each -> each.withPurpose(purpose));
    this.wall = original.wall;
    this.clock = original.clock;
    this.limits = original.limits;
    this.random = original.random;
    this.breaker = original.breaker;
  }

  /** Returns a writer that shares the circuit breaker and attributes its sends to this purpose. */
  public QueueWriter withPurpose(CallPurpose purpose) {
    return new QueueWriter(this, purpose);
  }

  /** Splits entries into batches that each fit one call. */
  public List<List<QueueEntry>> batches(List<QueueEntry> entries) {
    return batches(entries, QueueEntry::bundle);
  }

  public <T> List<List<T>> batches(List<T> items, Function<T, Bundle> bundle) {
    return queue.limits().split(items, bundle);
  }

  /** Sends one batch and returns one outcome per entry, in order. Never throws. */
  public List<SendOutcome> send(List<QueueEntry> batch) {
    Optional<CircuitBreaker.CallPermit> ticket = breaker.tryAcquire();
    int tried = ticket.map(t -> t.isProbe() ? 1 : batch.size()).orElse(0);
    List<SendOutcome> outcomes = new ArrayList<>();
    ticket.ifPresent(t -> outcomes.addAll(call(batch.subList(0, tried), t)));
    for (int i = outcomes.size(); i < batch.size(); i++) {
      outcomes.add(
          SendOutcome.notApplied("the SQS circuit breaker is open and a probe is in flight"));
    }
    return outcomes;
  }

  /** Sends the batches sequentially and returns one outcome per entry, in order. */
  public List<SendOutcome> sendAll(List<QueueEntry> entries) {
    List<SendOutcome> outcomes = new ArrayList<>();
    batches(entries).forEach(batch -> outcomes.addAll(send(batch)));
    return outcomes;
  }

  private List<SendOutcome> call(List<QueueEntry> batch, CircuitBreaker.CallPermit ticket) {
    try (ticket) {
      Instant start = wall.instant();
      List<SendOutcome> outcomes =
          sendGuarded(batch.stream().map(entry -> schedule(entry, start)).toList());
      if (outcomes.stream().anyMatch(QueueWriter::isKnown)) {
        ticket.onSuccess();
      } else if (wall.instant().isBefore(start.plus(CircuitBreaker.FAST_FAILURE))) {
        ticket.onFastFailure();
      }
      return outcomes;
    }
  }

  private ScheduledBundle schedule(QueueEntry entry, Instant now) {
    int delay = delay(entry, now);
    return new ScheduledBundle(
        entry.bundle(),
        entry.due().getEpochSecond(),
        entry.counts(),
        intent(entry, now, delay),
        delay);
  }

  /** A requeued bundle that is far from due has returned from overflow, and starts to wait now. */
  private Intent intent(QueueEntry entry, Instant now, int delay) {
    if (now.plusSeconds(delay).plus(limits.lead()).isBefore(entry.due())) {
      return Intent.OVERFLOW;
    }
    boolean refused = entry.requeued() && delay < BEYOND_PREFETCH_SECONDS;
    return refused || !entry.due().isAfter(now) ? Intent.RETRY : Intent.WAIT;
  }

  private int delay(QueueEntry entry, Instant now) {
    Instant due = entry.due();
    if (!clock.isTrusted() || !due.isAfter(now)) {
      return entry.retryDelaySeconds();
    }
    int seconds = Route.delaySeconds(due, now, limits.lead());
    return Route.of(due, now, limits) instanceof Route.Park
        ? Math.min(
            seconds, random.nextInt(Route.MAX_DELAY_SECONDS / 2, Route.MAX_DELAY_SECONDS + 1))
        : seconds;
  }

  /** If the adapter throws in violation of its contract, every outcome is unknown. */
  private List<SendOutcome> sendGuarded(List<ScheduledBundle> bundles) {
    try {
      return router.isPresent()
          ? router.get().send(bundles)
          : queue.send(bundles.stream().map(ScheduledBundle::outgoing).toList());
    } catch (RuntimeException e) {
      return Collections.nCopies(bundles.size(), SendOutcome.unknownOutcome(e.toString()));
    }
  }

  /** Returns whether the outcome says for certain if the send took effect. */
  public static boolean isKnown(SendOutcome outcome) {
    return !(outcome instanceof SendOutcome.Retriable later && later.unknown());
  }
}
