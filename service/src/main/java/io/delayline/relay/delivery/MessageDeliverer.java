package io.delayline.relay.delivery;

import io.delayline.codec.WaitingDeadLetter;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryPath;
import io.delayline.model.Header;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.OnceOnlyCallback;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.TargetRules;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.delivery.TargetStatusCache.TopicStatus;
import io.delayline.runtime.CircuitBreaker;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;

/**
 * Delivers a due message to its target topic, or to the dead-letter topic if it has expired or the
 * target rejects it permanently. Reports {@link SendOutcome.Acknowledged} once either topic has
 * acknowledged it, {@link SendOutcome.Dropped} if the gate drops it, and {@link
 * SendOutcome.Retriable} otherwise, never a permanent failure. Thread-safe.
 *
 * @param gate callers apply its {@link DeliveryGate#check} ahead of the due time
 * @param targetGrace how long past its due time a message waits for a missing topic or permission
 * @param executor runs the probe sends of open circuit breakers, which may block
 */
public record MessageDeliverer(
    TargetRules rules,
    TargetStatusCache targets,
    Emitter emitter,
    DeadLetterPublisher deadLetters,
    ClusterHealthProbe cluster,
    DeliveryGate gate,
    Duration targetGrace,
    InstantSource clock,
    Executor executor,
    DeliveryMetrics metrics) {
  /**
   * A message can be past its grace period at its first attempt, after an outage. It is then
   * dead-lettered only if the topic has been denied for this long, because brokers also deny
   * briefly while credentials or ACLs change.
   */
  private static final Duration MIN_DENIAL = Duration.ofSeconds(10);

  /**
   * Validates a message and builds its record, so that little more than the produce call is left
   * for the due time. Does not block or throw.
   */
  public PreparedDelivery prepare(DelayedMessage message) {
    if (WaitingDeadLetter.is(message)) {
      return prepareDeadLetter(message);
    }
    List<Header> headers = HeaderNormalizer.effective(message.source().headers());
    // Checked on every path: the rules may have changed during the delay, or the bundle may be
    // forged.
    Optional<Rejection> rejection =
        rules
            .validate(message.source().origin().topic(), message.target().topic())
            .or(() -> UnknownHeaderCheck.check(headers));
    if (rejection.isEmpty()) {
      prefetchMetadata(message);
    }
    return new PreparedDelivery(
        message, rejection, ExpiryCheck.limit(headers), prepareRecord(message, headers));
  }

  /** The stored topic is checked like a target, and replaced by the default if it is forbidden. */
  private PreparedDelivery prepareDeadLetter(DelayedMessage waiting) {
    Rejection stored = WaitingDeadLetter.rejectionOf(waiting);
    String delayTopic = waiting.source().origin().topic();
    Optional<String> topic = stored.topic().filter(it -> rules.allowsDeadLetters(delayTopic, it));
    return new PreparedDelivery(
        new DelayedMessage(WaitingDeadLetter.recordOf(waiting), waiting.target(), waiting.id()),
        Optional.of(new Rejection(stored.reason(), stored.detail(), topic)),
        Optional.empty(),
        callback -> callback.accept(SendOutcome.notApplied("a dead letter has no target")));
  }

  /** Starts the metadata lookups that would delay the first delivery to an allowed target. */
  public void prefetchMetadata(DelayedMessage message) {
    if (clock.instant().isBefore(message.due())) {
      targets.prefetch(message.target(), () -> emitter.prefetchMetadata(message.target().topic()));
    }
  }

  /** A failure affects only this message, not the others of its bundle. */
  private Emitter.PreparedSend prepareRecord(DelayedMessage message, List<Header> normalized) {
    try {
      return emitter.prepare(message, OutgoingHeaders.delivered(message, normalized));
    } catch (RuntimeException e) {
      return callback -> callback.accept(SendOutcome.notApplied(e.toString()));
    }
  }

  /** Prepares and delivers a message that is due, unless the gate drops it. */
  public void deliver(
      DelayedMessage message,
      DeliveryPath path,
      boolean possibleDuplicate,
      Consumer<SendOutcome> callback) {
    if (gate.mayDrop(message)) {
      // After the wait for the gate, the caller may no longer have the right to send.
      gate.drop(
          message,
          callback,
          () -> callback.accept(SendOutcome.notApplied("the gate has kept the message")));
    } else {
      deliverPrepared(prepare(message), path, possibleDuplicate, callback);
    }
  }

  /**
   * Delivers a message that is due. The caller has just asked {@link DeliveryGate#mayDrop}.
   *
   * @param possibleDuplicate whether an earlier attempt may have reached the target
   * @param callback called exactly once, on any thread
   */
  public void deliverPrepared(
      PreparedDelivery prepared,
      DeliveryPath path,
      boolean possibleDuplicate,
      Consumer<SendOutcome> callback) {
    DelayedMessage message = prepared.message();
    if (prepared.rejection().isPresent()) {
      reject(message, prepared.rejection().get(), callback);
      return;
    }
    DeliveryAttempt attempt =
        new DeliveryAttempt(prepared, path, possibleDuplicate, new OnceOnlyCallback(callback));
    targets.resolve(
        message.target(),
        status -> attempt.callback().runGuarded(() -> onCachedStatus(attempt, status)));
  }

  /**
   * Returns a retriable failure if cached state shows that {@link #deliver} would fail now. Makes
   * no remote call, so callers can use it to avoid loading a payload.
   */
  public Optional<SendOutcome> knownRetriableFailure(DelayedMessage message) {
    return targets
        .peek(message.target())
        .filter(status ->
            switch (status) {
              case TopicStatus.Present topic ->
                  topic.contains(message.target()) && breakerFor(message, topic).isBlocked();
              case TopicStatus.Missing() -> withinGracePeriod(message);
              case TopicStatus.Unauthorized() -> waitsForPermission(message);
              case TopicStatus.LookupFailed(_) -> false;
            })
        .map(status -> SendOutcome.notApplied("the target topic is unavailable"));
  }

  /**
   * Like {@link #knownRetriableFailure}, but first looks the topic up if its status has expired.
   * Reports no failure for a message that is not due yet, or whose target is not allowed.
   */
  public void checkTarget(DelayedMessage message, Consumer<Optional<SendOutcome>> callback) {
    if (clock.instant().isAfter(message.due())
        && rules.validate(message.source().origin().topic(), message.target().topic()).isEmpty()) {
      targets.resolve(message.target(), _ -> callback.accept(knownRetriableFailure(message)));
    } else {
      callback.accept(Optional.empty());
    }
  }

  private record DeliveryAttempt(
      PreparedDelivery prepared,
      DeliveryPath path,
      boolean possibleDuplicate,
      OnceOnlyCallback callback) {
    DelayedMessage message() {
      return prepared.message();
    }
  }

  /** The topic may have changed since it was cached, so a rejection needs fresh metadata. */
  private void onCachedStatus(DeliveryAttempt attempt, TopicStatus cached) {
    DelayedMessage message = attempt.message();
    boolean wouldReject =
        switch (cached) {
          case TopicStatus.Present topic -> !topic.contains(message.target());
          case TopicStatus.Missing() -> !withinGracePeriod(message);
          case TopicStatus.Unauthorized() -> !waitsForPermission(message);
          case TopicStatus.LookupFailed(_) -> false;
        };
    if (wouldReject) {
      targets.confirm(
          message.target(), fresh -> attempt.callback().runGuarded(() -> dispatch(attempt, fresh)));
    } else {
      dispatch(attempt, cached);
    }
  }

  private CircuitBreaker breakerFor(DelayedMessage message, TopicStatus.Present topic) {
    return topic.breaker(emitter.partition(message, topic.partitions()));
  }

  /** Checks expiry after the metadata lookup, which can be slow. */
  private void dispatch(DeliveryAttempt attempt, TopicStatus status) {
    Optional<Rejection> expired =
        attempt
            .prepared()
            .expiresAfter()
            .flatMap(limit -> ExpiryCheck.check(attempt.message().due(), limit, clock.instant()));
    if (expired.isPresent()) {
      reject(attempt.message(), expired.get(), attempt.callback());
      return;
    }
    switch (status) {
      case TopicStatus.Present topic -> send(attempt, topic);
      case TopicStatus.Missing() -> handleMissingTopic(attempt);
      case TopicStatus.Unauthorized() -> handleDenial(attempt); // a send would block for metadata
      case TopicStatus.LookupFailed(String reason) ->
          attempt.callback().accept(SendOutcome.notApplied(reason));
    }
  }

  private void send(DeliveryAttempt attempt, TopicStatus.Present topic) {
    if (!topic.contains(attempt.message().target())) {
      Integer partition = attempt.message().target().partition();
      int partitions = topic.partitions();
      String detail =
          "delay-partition is %d, but target topic '%s' has %d partitions. Use a value from 0 to %d."
              .formatted(partition, attempt.message().target().topic(), partitions, partitions - 1);
      reject(
          attempt.message(), new Rejection(RejectReason.BAD_PARTITION, detail), attempt.callback);
      return;
    }
    Optional<CircuitBreaker.CallPermit> ticket = breakerFor(attempt.message(), topic).tryAcquire();
    if (ticket.isEmpty()) {
      attempt
          .callback()
          .accept(
              SendOutcome.notApplied(
                  "the target's circuit breaker is open and a probe is in flight"));
    } else if (ticket.get().isProbe()) {
      probe(attempt, ticket.get());
    } else {
      emit(attempt, ticket.get());
    }
  }

  private void probe(DeliveryAttempt attempt, CircuitBreaker.CallPermit ticket) {
    try {
      executor.execute(() -> emit(attempt, ticket));
    } catch (RejectedExecutionException e) {
      ticket.onFailure(); // frees the probe slot, or the circuit breaker would never close
      attempt.callback().accept(SendOutcome.notApplied("stopping"));
    }
  }

  private void emit(DeliveryAttempt attempt, CircuitBreaker.CallPermit ticket) {
    if (clock.instant().isBefore(attempt.message().due())) {
      metrics.early();
    }
    OnceOnlyCallback once =
        new OnceOnlyCallback(outcome -> onSendOutcome(attempt, ticket, outcome));
    once.runGuarded(() -> attempt.prepared().record().send(once));
  }

  /** Runs the callback before recording metrics, so that a metrics failure cannot suppress it. */
  private void onSendOutcome(
      DeliveryAttempt attempt, CircuitBreaker.CallPermit ticket, SendOutcome outcome) {
    DelayedMessage message = attempt.message();
    switch (outcome) {
      case SendOutcome.Settled _ -> {
        ticket.onSuccess();
        cluster.onSendAcknowledged();
        targets.markAuthorized(message.target().topic());
        Duration late = Duration.between(message.due(), clock.instant());
        attempt.callback().accept(outcome);
        metrics.delivered(message, attempt.path(), attempt.possibleDuplicate(), late);
      }
      case SendOutcome.Retriable later -> {
        ticket.onFailure();
        targets.markSuspect(message.target().topic());
        if (later.unknown()) {
          cluster.onSendTimeout();
        }
        attempt.callback().accept(later);
        if (later.unknown()) {
          metrics.countPossibleDuplicates(
              attempt.possibleDuplicate() ? 1 : 0); // both attempts may have arrived
        }
      }
      case SendOutcome.PermanentFailure(Rejection rejection) when rejection.unauthorized() -> {
        ticket.onSuccess();
        targets.markDenied(message.target().topic());
        handleDenial(attempt);
      }
      case SendOutcome.PermanentFailure(Rejection rejection) -> {
        ticket.onSuccess();
        targets.markSuspect(message.target().topic());
        reject(message, rejection, attempt.callback());
      }
    }
  }

  private void handleDenial(DeliveryAttempt attempt) {
    DelayedMessage message = attempt.message();
    String topic = message.target().topic();
    if (waitsForPermission(message)) {
      attempt
          .callback()
          .accept(SendOutcome.notApplied("not authorized to write to the target topic " + topic));
      return;
    }
    String detail =
        "Delayline is not authorized to write to target topic '%s', and waited %d s for permission. Grant it Describe and Write, and send the record again."
            .formatted(topic, targetGrace.toSeconds());
    reject(message, Rejection.unauthorized(detail), attempt.callback());
  }

  private boolean waitsForPermission(DelayedMessage message) {
    Duration denied = targets.deniedFor(message.target().topic());
    return withinGracePeriod(message)
        || (denied.compareTo(MIN_DENIAL) < 0 && denied.compareTo(targetGrace) < 0);
  }

  private void handleMissingTopic(DeliveryAttempt attempt) {
    DelayedMessage message = attempt.message();
    String topic = message.target().topic();
    if (withinGracePeriod(message)) {
      attempt
          .callback()
          .accept(SendOutcome.notApplied("the target topic " + topic + " does not exist"));
      return;
    }
    String detail =
        "Target topic '%s' was not created within %d s. Create it and send the record again."
            .formatted(topic, targetGrace.toSeconds());
    reject(message, new Rejection(RejectReason.TARGET_UNKNOWN, detail), attempt.callback());
  }

  private boolean withinGracePeriod(DelayedMessage message) {
    Instant now = clock.instant();
    return now.isBefore(gracePeriodStart(message, now).plus(targetGrace));
  }

  /**
   * Returns the later of the due time and the record timestamp. A timestamp far in the future is
   * ignored, because the wait for the topic could then exceed the SQS retention period.
   */
  private Instant gracePeriodStart(DelayedMessage message, Instant now) {
    Instant created = message.source().timestamp();
    boolean useTimestamp =
        created.isAfter(message.due()) && created.isBefore(now.plus(targetGrace));
    return useTimestamp ? created : message.due();
  }

  private void reject(DelayedMessage message, Rejection rejection, Consumer<SendOutcome> callback) {
    reject(DeadLetter.of(message.source(), rejection), callback);
  }

  /**
   * Counts possible duplicates for messages that were requeued after a send with an unknown
   * outcome. The replica that sends them next cannot know about that attempt.
   */
  public void countPossibleDuplicates(int messages) {
    metrics.countPossibleDuplicates(messages);
  }

  /** Sends a dead letter without blocking. Any failure is reported as retriable. */
  public void reject(DeadLetter letter, Consumer<SendOutcome> callback) {
    deadLetters.send(
        letter,
        outcome -> {
          callback.accept(outcome);
          if (outcome instanceof SendOutcome.Acknowledged) {
            metrics.rejected(letter);
          }
        });
  }
}
