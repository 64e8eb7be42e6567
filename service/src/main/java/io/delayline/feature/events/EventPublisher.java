package io.delayline.feature.events;

import io.delayline.model.OnceOnlyCallback;
import io.delayline.model.PrintableText;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Publishes lifecycle events asynchronously, on a best-effort basis. Events that fail or exceed the
 * in-flight limit are dropped and counted. While the topic is unavailable, a circuit breaker admits
 * one event at a time. Thread-safe.
 */
public final class EventPublisher {
  /** Bounds memory, at about 500 bytes per event, when a burst outpaces the topic. */
  static final int MAX_IN_FLIGHT = 20_000;

  /** The history of a burst of this size is sent entirely after the burst. */
  static final int MAX_HELD = 20_000;

  private static final Duration HOLD_INTERVAL = Duration.ofMillis(20);

  /** The maximum length of a failure cause in a log line. */
  private static final int MAX_LOGGED_CHARS = 200;

  private final EventSink topic;
  private final Executor executor;
  private final Counter lost;
  private final RateLimitedLogger warnings;
  private final CircuitBreaker breaker = new CircuitBreaker();
  private final InFlightBudget budget;
  private final BooleanSupplier inBurst;
  private final Sleeper sleeper;

  /**
   * @param executor runs the sends, which may block, with bounded concurrency
   */
  public EventPublisher(
      EventSink topic, Executor executor, Counter lost, RateLimitedLogger warnings) {
    this(topic, executor, lost, warnings, MAX_IN_FLIGHT, () -> false, Sleeper.real());
  }

  private EventPublisher(
      EventSink topic,
      Executor executor,
      Counter lost,
      RateLimitedLogger warnings,
      int maxInFlight,
      BooleanSupplier inBurst,
      Sleeper sleeper) {
    this.topic = topic;
    this.executor = executor;
    this.lost = lost;
    this.warnings = warnings;
    this.budget = new InFlightBudget(maxInFlight, Long.MAX_VALUE);
    this.inBurst = inBurst;
    this.sleeper = sleeper;
  }

  /**
   * Returns a publisher that leaves the CPU to a burst: an event costs about as much as a delivery.
   * It holds up to {@link #MAX_HELD} events, in addition to those in flight.
   */
  public EventPublisher yieldingTo(BooleanSupplier burst, Sleeper senderSleeper) {
    return new EventPublisher(
        topic, executor, lost, warnings, MAX_IN_FLIGHT + MAX_HELD, burst, senderSleeper);
  }

  /**
   * Publishes an event without blocking.
   *
   * @param callback runs once the event is acknowledged or dropped
   */
  public void publish(LifecycleEvent event, Runnable callback) {
    publishLazily(() -> event, callback);
  }

  /** Like {@link #publish}, but the sender's thread builds the event. */
  void publishLazily(Supplier<LifecycleEvent> event, Runnable callback) {
    if (!budget.tryReserve(1, 0)) {
      drop(callback);
      return;
    }
    Optional<CircuitBreaker.CallPermit> ticket = breaker.tryAcquire();
    if (ticket.isEmpty()) { // the circuit breaker is open and a probe is in flight
      budget.unreserve(1, 0);
      drop(callback);
      return;
    }
    OnceOnlyCallback once =
        new OnceOnlyCallback(outcome -> onOutcome(ticket.get(), outcome, callback));
    try {
      executor.execute(() -> once.runGuarded(() -> send(event, ticket.get(), once)));
    } catch (RejectedExecutionException e) {
      once.accept(SendOutcome.notApplied("stopping"));
    }
  }

  /** Drops events that were queued behind a failed send, because each would block again. */
  private void send(
      Supplier<LifecycleEvent> event, CircuitBreaker.CallPermit ticket, OnceOnlyCallback once) {
    awaitEndOfBurst();
    if (ticket.isRevoked()) {
      once.accept(SendOutcome.notApplied("the events topic is unavailable"));
    } else {
      topic.send(event.get(), once);
    }
  }

  private void awaitEndOfBurst() {
    try {
      while (inBurst.getAsBoolean() && budget.reservedRecords() <= MAX_HELD) {
        sleeper.sleep(HOLD_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void onOutcome(CircuitBreaker.CallPermit ticket, SendOutcome outcome, Runnable callback) {
    budget.unreserve(1, 0);
    if (outcome instanceof SendOutcome.Retriable) {
      ticket.onFailure();
    } else {
      ticket.onSuccess();
    }
    if (outcome instanceof SendOutcome.Acknowledged) {
      callback.run();
    } else {
      drop(callback);
      warnings.log(
          "events",
          "Cannot write to the events topic; dropping events. Check that it exists and its Write"
              + " ACL. Cause: "
              + cause(outcome));
    }
  }

  private static String cause(SendOutcome outcome) {
    return switch (outcome) {
      case SendOutcome.Settled _ -> "";
      case SendOutcome.Retriable later -> PrintableText.sanitize(later.cause(), MAX_LOGGED_CHARS);
      case SendOutcome.PermanentFailure(var rejection) ->
          PrintableText.sanitize(rejection.detail(), MAX_LOGGED_CHARS);
    };
  }

  private void drop(Runnable callback) {
    lost.increment();
    callback.run();
  }
}
