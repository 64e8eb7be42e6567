package io.delayline.relay.delivery;

import io.delayline.model.DeadLetter;
import io.delayline.model.OnceOnlyCallback;
import io.delayline.model.PrintableText;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Publishes the dead letters of all stages asynchronously, with bounded concurrency.
 *
 * <p>A send blocks while the topic is missing or the producer's buffer is full, so it must not run
 * on the timer, producer or receiver threads. Each topic has a circuit breaker that admits one
 * record at a time during an outage, which limits duplicates from unacknowledged appends. An
 * immediate rejection, such as an oversized record, does not open it. Thread-safe.
 */
public final class DeadLetterPublisher {
  /** For each topic, because sends to a failing one block. Others return immediately. */
  private static final int MAX_CONCURRENT_SENDS = 4;

  /** A slower rejection counts as a failure of the topic rather than of the record. */
  private static final Duration FAST_REJECTION = Duration.ofMillis(500);

  /** The maximum length of a failure cause in a log line. */
  private static final int MAX_LOGGED_CHARS = 200;

  private final DeadLetterSink deadLetters;
  private final Executor executor;
  private final RateLimitedLogger warnings;
  private final LongSupplier nanos;

  /** Keyed by topic name; bounded by the configuration. */
  private final Map<String, DeadLetterTopicState> topics = new ConcurrentSkipListMap<>();

  /**
   * @param executor runs the sends, which may block
   * @param nanos the monotonic clock, as {@link System#nanoTime}
   */
  public DeadLetterPublisher(
      DeadLetterSink deadLetters,
      Executor executor,
      RateLimitedLogger warnings,
      LongSupplier nanos) {
    this.deadLetters = deadLetters;
    this.executor = executor;
    this.warnings = warnings;
    this.nanos = nanos;
  }

  /**
   * Queues a dead letter without blocking. The callers' in-flight budgets bound the queue.
   *
   * @param callback called exactly once, on any thread. A permanent rejection is reported as
   *     retriable, so that the record is kept until an operator fixes the topic.
   */
  void send(DeadLetter letter, Consumer<SendOutcome> callback) {
    OnceOnlyCallback once = new OnceOnlyCallback(callback);
    DeadLetterTopicState topic =
        topics.computeIfAbsent(deadLetters.topicOf(letter), DeadLetterTopicState::new);
    try {
      topic.sends.execute(() -> once.runGuarded(() -> attempt(topic, letter, once)));
    } catch (RejectedExecutionException e) {
      once.accept(SendOutcome.notApplied("stopping"));
    }
  }

  private void attempt(
      DeadLetterTopicState topic, DeadLetter letter, Consumer<SendOutcome> callback) {
    Optional<CircuitBreaker.CallPermit> ticket = topic.breaker.tryAcquire();
    if (ticket.isEmpty()) {
      callback.accept(
          SendOutcome.notApplied("the dead-letter topic's circuit breaker is open")
              .withDeadLetterFault(topic.faultOf(letter, TopicFailure.UNAVAILABLE)));
      return;
    }
    DeadLetterSend send = new DeadLetterSend(letter, topic, ticket.get(), nanos.getAsLong());
    OnceOnlyCallback once = new OnceOnlyCallback(outcome -> onOutcome(send, outcome, callback));
    once.runGuarded(() -> deadLetters.send(letter, once));
  }

  /** A send in flight, with its start time on the monotonic clock. */
  private record DeadLetterSend(
      DeadLetter letter,
      DeadLetterTopicState topic,
      CircuitBreaker.CallPermit ticket,
      long startNanos) {
    String fault(TopicFailure failure) {
      return topic.faultOf(letter, failure);
    }
  }

  private void onOutcome(DeadLetterSend send, SendOutcome outcome, Consumer<SendOutcome> callback) {
    switch (outcome) {
      case SendOutcome.Settled done -> {
        send.ticket.onSuccess();
        send.topic.recordSuccess();
        callback.accept(done);
      }
      case SendOutcome.Retriable later -> {
        send.ticket.onFailure();
        send.topic.recordFailure(TopicFailure.UNAVAILABLE, later.cause());
        callback.accept(later.withDeadLetterFault(send.fault(TopicFailure.UNAVAILABLE)));
      }
      case SendOutcome.PermanentFailure(var reason) -> {
        boolean isFast = nanos.getAsLong() - send.startNanos < FAST_REJECTION.toNanos();
        if (isFast) {
          send.ticket.onSuccess();
        } else {
          send.ticket.onFailure();
        }
        send.topic.recordFailure(TopicFailure.RECORD_REJECTED, reason.detail());
        TopicFailure failure =
            isFast && !reason.unauthorized()
                ? TopicFailure.RECORD_REJECTED
                : TopicFailure.UNAVAILABLE;
        callback.accept(
            SendOutcome.notApplied("the dead-letter topic rejected the record: " + reason.detail())
                .withDeadLetterFault(send.fault(failure)));
      }
    }
  }

  /** A status warning that lists the dead-letter topics failing on this replica, if any. */
  public Optional<String> problem() {
    String all =
        topics.values().stream()
            .map(DeadLetterTopicState::problem)
            .flatMap(Optional::stream)
            .collect(Collectors.joining(" "));
    return Optional.of(all).filter(text -> !text.isEmpty());
  }

  private enum TopicFailure {
    /** Cleared by the next success. Some replica retries the waiting records within minutes. */
    UNAVAILABLE(Duration.ofHours(1)),

    /** One record was rejected permanently. Its retries renew the warning before it expires. */
    RECORD_REJECTED(Duration.ofMinutes(2));

    /** How long the warning lasts without another failure. */
    private final Duration warningDuration;

    TopicFailure(Duration warningDuration) {
      this.warningDuration = warningDuration;
    }
  }

  /** The circuit breaker and latest failure of one dead-letter topic. */
  private final class DeadLetterTopicState {
    final Executor sends = new BoundedExecutor(executor, MAX_CONCURRENT_SENDS);
    final CircuitBreaker breaker = new CircuitBreaker();
    private final String name;
    private TopicFailure failure = TopicFailure.UNAVAILABLE;
    private Optional<String> warning = Optional.empty();
    private long failedAtNanos;

    DeadLetterTopicState(String name) {
      this.name = name;
    }

    /** Includes the rejection, because its target may accept a record before this topic does. */
    String faultOf(DeadLetter letter, TopicFailure kind) {
      Rejection rejection = letter.rejection();
      return name + " " + kind + " " + rejection.reason() + " " + rejection.unauthorized();
    }

    /** A success does not clear the warning about another, rejected record. */
    synchronized void recordSuccess() {
      if (warning.isPresent() && failure == TopicFailure.UNAVAILABLE) {
        warning = Optional.empty();
        warnings.log("recovered " + name, "Dead-letter topic " + name + " accepts records again.");
      }
    }

    synchronized void recordFailure(TopicFailure description, String reason) {
      boolean changed = problem().isEmpty();
      String line =
          ("Cannot write to dead-letter topic %s: %s. The records are kept and retried. Check"
                  + " that the topic exists, its Write ACL and its max.message.bytes.")
              .formatted(
                  name, PrintableText.sanitize(reason, MAX_LOGGED_CHARS).replaceAll("\\.+$", ""));
      failure = description;
      warning = Optional.of(line);
      failedAtNanos = nanos.getAsLong();
      if (changed) {
        warnings.log("failed " + name, line);
      }
    }

    synchronized Optional<String> problem() {
      return warning.filter(
          any -> nanos.getAsLong() - failedAtNanos < failure.warningDuration.toNanos());
    }
  }
}
