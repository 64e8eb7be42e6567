package io.delayline.feature.purge;

import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.DeliveryGate;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a replica's copy of the purge rules, and keeps the last copy while they cannot be read.
 *
 * <p>No message passes before the first read, or while the stored rules are invalid. Otherwise, a
 * message that the copy does not cover never waits for an unavailable table. A covered message is
 * dropped only if a read that started at or after its due time still covers it, so an undo restores
 * every message that was not yet due. Covered messages share these reads. Thread-safe.
 */
public final class PurgeMonitor implements DeliveryGate, LoopStep {
  /** The longest time between the starts of two reads. */
  public static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

  /** A new rule is in effect after this time, which allows for a slow or a failed read. */
  public static final Duration PROPAGATION_TIME = REFRESH_INTERVAL.multipliedBy(2);

  private static final Logger log = LoggerFactory.getLogger(PurgeMonitor.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

  /** Limits the reads while purged messages become due, because all replicas read one item. */
  private static final Duration MIN_INTERVAL = Duration.ofMillis(100);

  private static final String UNREAD = "the purge rules are not read yet";
  private static final DeliveryGate.Verdict WAIT = new DeliveryGate.Verdict.Wait(UNREAD);

  private record Snapshot(PurgeRules rules, Instant readStart, long readStartNanos) {}

  private final PurgeStore store;
  private final InstantSource wall;
  private final LongSupplier nanos;
  private final Sleeper sleeper;
  private final LifecycleEventRecorder history;
  private final Counter purged;

  /** Bounded by the memory budgets of intake and the drain, which hold these messages. */
  private final Queue<Runnable> waiting = new ConcurrentLinkedQueue<>();

  private volatile Snapshot snapshot = new Snapshot(PurgeRules.NONE, Instant.MIN, 0);
  private volatile boolean failing;
  private volatile Optional<String> problem = Optional.empty();

  /** When the latest read started that has ended, even in a failure. */
  private volatile long lastEndedAttempt;

  private long lastAttempt;

  public PurgeMonitor(
      PurgeStore store,
      InstantSource wall,
      LongSupplier nanos,
      Sleeper sleeper,
      LifecycleEventRecorder history,
      MeterRegistry registry) {
    this.store = store;
    this.wall = wall;
    this.nanos = nanos;
    this.sleeper = sleeper;
    this.history = history;
    this.purged = registry.counter(MeterNames.PURGED);
    this.lastAttempt = nanos.getAsLong() - REFRESH_INTERVAL.toNanos();
    this.lastEndedAttempt = lastAttempt;
    registry.gauge(MeterNames.PURGE_REVISION, this, monitor -> monitor.snapshot.rules().revision());
  }

  /** Whether the rules are known, so that the replica may deliver messages. */
  public boolean hasRules() {
    return hasRead() && problem.isEmpty();
  }

  /** Whether any read has succeeded. */
  public boolean hasRead() {
    return !snapshot.readStart().equals(Instant.MIN);
  }

  public Optional<String> unreadyReason() {
    return hasRules() ? Optional.empty() : Optional.of(problem.orElse(UNREAD));
  }

  /** Describes invalid rules, or why the first read fails. Other failures are failing calls. */
  public Optional<String> problem() {
    return problem;
  }

  /** Drops nothing, because a purge can be undone until the due time. */
  @Override
  public void check(DelayedMessage message, Consumer<DeliveryGate.Verdict> callback) {
    if (nanos.getAsLong() - lastEndedAttempt > PROPAGATION_TIME.toNanos()) {
      // Even a hanging read ends sooner, so the process was frozen and may have missed a purge.
      afterNextRead(() -> check(message, callback));
    } else {
      callback.accept(hasRules() ? DeliveryGate.Verdict.DELIVER : WAIT);
    }
  }

  @Override
  public boolean mayDrop(DelayedMessage message) {
    return snapshot.rules().find(message).isPresent();
  }

  @Override
  public void drop(DelayedMessage message, Consumer<SendOutcome> callback, Runnable ifUndone) {
    Snapshot known = snapshot;
    Optional<PurgeRule> rule = known.rules().find(message);
    if (rule.isEmpty()) {
      ifUndone.run();
    } else if (!earliestReadStart(known).isBefore(message.due())) {
      purged.increment();
      history.purged(message, rule.get().id());
      callback.accept(SendOutcome.Dropped.PURGED);
    } else if (failing) {
      callback.accept(SendOutcome.notApplied("the message is purged, but an undo cannot be read"));
    } else {
      afterNextRead(() -> drop(message, callback, ifUndone));
    }
  }

  private void afterNextRead(Runnable action) {
    waiting.add(action);
    sleeper.wake();
  }

  /** The wall clock may have been fast at the start of the read, and corrected since. */
  private Instant earliestReadStart(Snapshot known) {
    Instant byAge = wall.instant().minusNanos(nanos.getAsLong() - known.readStartNanos());
    return byAge.isBefore(known.readStart()) ? byAge : known.readStart();
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    Duration interval = waiting.isEmpty() ? REFRESH_INTERVAL : MIN_INTERVAL;
    long remaining =
        lastAttempt + (failing ? RETRY_INTERVAL : interval).toNanos() - nanos.getAsLong();
    if (remaining > 0) {
      sleeper.sleep(Duration.ofNanos(remaining));
      return true;
    }
    refresh();
    // A message that became due during the read joins the queue again.
    for (int count = waiting.size(); count > 0; count--) {
      waiting.remove().run();
    }
    return true;
  }

  private void refresh() {
    lastAttempt = nanos.getAsLong();
    Instant start = wall.instant();
    try {
      PurgeRules rules = store.read();
      if (!rules.equals(snapshot.rules()) || problem.isPresent()) {
        log.info("The purge rules are now {}", rules.describe());
      }
      snapshot = new Snapshot(rules, start, lastAttempt);
      problem = Optional.empty();
      failing = false;
    } catch (RuntimeException e) {
      failing = true;
      if (!hasRules() || e instanceof InvalidPurgeRulesException) {
        report(e);
      }
    }
    lastEndedAttempt = lastAttempt;
  }

  private void report(RuntimeException cause) {
    String text =
        "This replica delivers no messages until it can read the purge rules. "
            + cause.getMessage();
    if (problem.isEmpty()) {
      log.warn("{}", text);
    }
    problem = Optional.of(text);
  }
}
