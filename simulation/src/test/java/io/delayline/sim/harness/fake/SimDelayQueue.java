package io.delayline.sim.harness.fake;

import io.delayline.model.Bundle;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FaultScript;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.SlowCallChains;
import io.delayline.sim.harness.oracle.CrashExposureTracker;
import io.delayline.sim.harness.oracle.Guarantees;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/** One process's delay queue client, with simulated latency and faults. */
public final class SimDelayQueue implements DelayQueue {
  private static final Duration RECENT_FAULT_WINDOW = Duration.ofSeconds(30);
  private static final Duration RETURN_AFTER_DELETE = Duration.ofSeconds(1);

  private final RemoteCallSimulator calls;
  private final SimEnvironment env;
  private final CrashExposureTracker inFlight;
  private final FakeDelayQueue queue;
  private final LongPollWaiters polls;

  /** By message id, because a replica keeps only the receipt of a decoded message. */
  private final Map<String, String> bodies = new HashMap<>();

  /** A visibility change to this timeout is a renewal. */
  private Duration requestedLease = Duration.ZERO;

  public SimDelayQueue(
      RemoteCallSimulator calls,
      CrashExposureTracker inFlight,
      FakeDelayQueue queue,
      LongPollWaiters polls) {
    this.calls = calls;
    this.env = calls.env();
    this.inFlight = inFlight;
    this.queue = queue;
    this.polls = polls;
  }

  @Override
  public QueueLimits limits() {
    return queue.limits();
  }

  @Override
  public void probeClock() {
    calls.tryCall(RemoteOperation.PROBE_QUEUE, () -> true);
  }

  @Override
  public List<SendOutcome> send(List<OutgoingBundle> entries) {
    if (env.hangs(queue)) {
      calls.awaitTimeout(RemoteOperation.SEND);
      return Collections.nCopies(entries.size(), SendOutcome.unknownOutcome("timed out"));
    }
    if (env.isDisabled(Safeguard.SETTLE_AFTER_SUCCESSOR)
        && entries.stream().anyMatch(this::holdsSuccessor)) {
      env.scheduler()
          .after(Duration.ofSeconds(1), () -> take(calls.process().alive() ? entries : List.of()));
      return Collections.nCopies(entries.size(), SendOutcome.ACKNOWLEDGED);
    }
    if (tableHasFailed()) {
      entries.forEach(entry ->
          env.ledger()
              .allowDuplicate(
                  env.series().delivered(env.catalog().messages(entry.bundle())),
                  "requeued without an end"));
    }
    double start = env.now();
    calls
        .slowCalls()
        .leadingTo(RemoteOperation.SEND, start)
        .ifPresent(chain -> noteSlowCalls(entries, chain));
    List<SendOutcome> outcomes =
        calls.batch(RemoteOperation.SEND, entries, taken -> applySend(taken, env.now() - start));
    if (queue == env.burstQueue() && env.now() - start > 2) {
      entries.forEach(entry ->
          env.ledger().allowDuplicate(env.catalog().recordsIn(entry.bundle()), "abandoned send"));
    }
    entries.forEach(entry -> env.abandonedWrites().finished(entry.bundle()));
    allowDuplicate(entries, outcomes, "send with unknown outcome");
    return outcomes;
  }

  private void noteSlowCalls(List<OutgoingBundle> entries, SlowCallChains.Chain chain) {
    entries.stream()
        .filter(entry -> entry.delaySeconds() == 0)
        .flatMap(entry -> env.catalog().recordsIn(entry.bundle()).stream())
        .forEach(number -> env.ledger().slowCallsBeforeSend.put(number, chain));
  }

  private boolean holdsSuccessor(OutgoingBundle entry) {
    return env.catalog().messages(entry.bundle()).stream()
        .anyMatch(
            message -> HeaderNormalizer.contains(message.source().headers(), HeaderNames.TOKEN));
  }

  private List<SendOutcome> applySend(List<OutgoingBundle> entries, double transit) {
    if (transit > Guarantees.SLOW_SEND) {
      entries.stream()
          .flatMap(entry -> env.catalog().messages(entry.bundle()).stream())
          .forEach(message -> env.ledger().noteSlowSend(message, transit - Guarantees.SLOW_SEND));
    }
    return entries.stream().anyMatch(entry -> env.refuses(entry.bundle()))
        ? entries.stream().map(this::acceptOrReject).toList()
        : take(entries);
  }

  private SendOutcome acceptOrReject(OutgoingBundle entry) {
    return env.refuses(entry.bundle())
        ? FaultScript.permanentFailure("InvalidParameterValue")
        : take(List.of(entry)).getFirst();
  }

  private List<SendOutcome> take(List<OutgoingBundle> entries) {
    for (OutgoingBundle entry : entries) {
      polls.wakeAt(env.scheduler().now() + SimEnvironment.nanos(entry.delaySeconds()) + 1);
      env.forwardedSlices().stored(entry.bundle());
      trace(entry.bundle(), "sent to the queue for " + entry.delaySeconds() + " s");
    }
    List<OutgoingBundle> kept =
        entries.stream().filter(any -> !env.dropsWrite(Safeguard.DURABLE_SENDS)).toList();
    return kept.size() == entries.size() ? queue.send(entries) : acknowledgeDropped(entries, kept);
  }

  private List<SendOutcome> acknowledgeDropped(
      List<OutgoingBundle> entries, List<OutgoingBundle> kept) {
    queue.send(kept);
    return Collections.nCopies(entries.size(), SendOutcome.ACKNOWLEDGED);
  }

  private void allowDuplicate(
      List<OutgoingBundle> entries, List<SendOutcome> outcomes, String reason) {
    for (int i = 0; i < entries.size(); i++) {
      if (outcomes.get(i) instanceof SendOutcome.Retriable later && later.unknown()) {
        env.ledger().allowDuplicate(env.catalog().recordsIn(entries.get(i).bundle()), reason);
      }
    }
  }

  private void trace(Bundle bundle, String text) {
    if (env.ledger().tracing()) {
      env.ledger().addTrace(env.catalog().recordsIn(bundle), calls.process(), text);
    }
  }

  @Override
  public List<ReceivedMessage> receive(int maxMessages, Duration wait, Duration visibility) {
    requestedLease = visibility;
    List<ReceivedMessage> received =
        calls.longPoll(
            RemoteOperation.RECEIVE,
            polls,
            wait,
            () -> take(maxMessages, visibility),
            List.<ReceivedMessage>of());
    if (!env.ledger().slowCallsBeforeSend.isEmpty()) { // Saves decoding the messages.
      received.stream()
          .flatMap(message -> numbers(message).stream())
          .map(env.ledger().slowCallsBeforeSend::remove)
          .filter(Objects::nonNull)
          .distinct()
          .forEach(chain -> calls.slowCalls().resume(chain, env.now()));
    }
    if (received.stream().anyMatch(message -> message.receiveCount() > 1) && followsAFailover()) {
      // The expired lease has used the time that a record otherwise has for one slow call.
      calls
          .slowCalls()
          .resume(new SlowCallChains.Chain(env.now(), env.now(), env.now()), env.now());
    }
    return received;
  }

  private boolean followsAFailover() {
    double from = env.now() - Guarantees.FAILOVER - Guarantees.ON_TIME;
    return env.isDisrupted(Disruption.Cause.CRASH, from, env.now())
        || env.isDisrupted(Disruption.Cause.LOST_RESPONSE, from, env.now());
  }

  private List<ReceivedMessage> take(int maxMessages, Duration visibility) {
    Duration lease =
        env.isDisabled(Safeguard.FULL_LEASE)
            ? Duration.ofSeconds(visibility.toSeconds() / 4)
            : visibility;
    List<ReceivedMessage> taken =
        queue.receive(
            env.behavior().receiveSize(maxMessages), env.behavior().receiveOrder(), lease);
    if (!taken.isEmpty()) {
      inFlight.received(taken);
      taken.forEach(message -> bodies.put(message.messageId(), message.body()));
      wakePollsAfter(lease);
      taken.forEach(
          message -> traceMessage(message, "received, " + message.receiveCount() + " times"));
      if (!calls.process().alive()
          && taken.stream().anyMatch(message -> message.receiveCount() > 1)) {
        // The open poll of a crashed replica meets messages that an earlier failure has delayed.
        env.disruptions().add(new Disruption(Disruption.Cause.CRASH, env.now(), env.now()));
      }
      taken.forEach(env.forwardedSlices()::received);
      taken.forEach(message -> env.maybeRedeliver(message, queue, polls));
      if (env.isDisabled(Safeguard.DELETE_AFTER_SETTLE)) {
        queue.delete(taken);
      }
    }
    return taken;
  }

  private void wakePollsAfter(Duration after) {
    polls.wakeAt(env.scheduler().now() + after.toNanos() + 1);
  }

  private void traceMessage(ReceivedMessage message, String text) {
    if (env.ledger().tracing()) {
      env.ledger().addTrace(numbers(message), calls.process(), text);
    }
  }

  private List<Integer> numbers(ReceivedMessage message) {
    return env.catalog().recordsInBody(bodies.getOrDefault(message.messageId(), message.body()));
  }

  @Override
  public List<SendOutcome> delete(List<ReceivedMessage> messages) {
    List<SendOutcome> outcomes = calls.batch(RemoteOperation.DELETE, messages, this::applyDelete);
    allowDuplicateUnless(messages, outcomes, SendOutcome.Acknowledged.class::isInstance);
    return outcomes;
  }

  /** SQS also reports success for an outdated receipt handle, but keeps the message. */
  private List<SendOutcome> applyDelete(List<ReceivedMessage> messages) {
    List<ReceivedMessage> existing =
        messages.stream().filter(message -> queue.contains(message.messageId())).toList();
    if (queue.isAtQuota()) {
      wakePollsAfter(Duration.ZERO); // Open polls can use the room that this call makes.
    }
    List<SendOutcome> outcomes = queue.delete(messages);
    for (int i = 0; i < messages.size(); i++) {
      ReceivedMessage message = messages.get(i);
      if (outcomes.get(i) instanceof SendOutcome.Acknowledged) {
        inFlight.released(message);
        env.forwardedSlices().deleted(message);
        traceMessage(message, "deleted");
        env.series().onDelete(bodies.getOrDefault(message.messageId(), message.body()));
        if (existing.contains(message) && env.behavior().returnsAfterDelete()) {
          env.scheduler().after(RETURN_AFTER_DELETE, () -> restore(message));
        }
      } else {
        env.ledger().allowDuplicate(numbers(message), "deleted with an outdated receipt handle");
      }
    }
    return Collections.nCopies(messages.size(), SendOutcome.ACKNOWLEDGED);
  }

  private void restore(ReceivedMessage message) {
    String body = bodies.getOrDefault(message.messageId(), message.body());
    queue.restore(message, body);
    env.ledger().duplicatedBySqs(body);
    env.series().onReturn(body);
    wakePollsAfter(Duration.ZERO);
  }

  /** Another replica may redeliver a settled bundle whose deletion was not confirmed. */
  private void allowDuplicateUnless(
      List<ReceivedMessage> messages, List<SendOutcome> outcomes, Predicate<SendOutcome> sure) {
    for (int i = 0; i < messages.size(); i++) {
      if (!sure.test(outcomes.get(i))) {
        env.ledger().allowDuplicate(numbers(messages.get(i)), "not deleted");
      }
    }
  }

  @Override
  public List<SendOutcome> changeVisibility(List<ReceivedMessage> messages, Duration visibility) {
    boolean renewal = visibility.equals(requestedLease);
    if (!renewal) { // The replica may not live to see the response.
      messages.forEach(this::allowDuplicateOfSettled);
    }
    List<SendOutcome> outcomes =
        calls.batch(
            RemoteOperation.CHANGE_VISIBILITY,
            messages,
            entries -> applyVisibility(entries, visibility));
    for (int i = 0; i < messages.size(); i++) {
      if (renewal && !(outcomes.get(i) instanceof SendOutcome.Acknowledged)) {
        allowDuplicateOfSettled(messages.get(i));
      }
    }
    return outcomes;
  }

  /**
   * Allows duplicates from a partly settled bundle whose remainder could not be requeued because of
   * an SQS failure or a clock jump.
   */
  private void allowDuplicateOfSettled(ReceivedMessage message) {
    boolean cannotSend =
        calls.failedWithin(RECENT_FAULT_WINDOW, RemoteOperation.RemoteService.QUEUE)
            || calls.process().clock().setWithin(RECENT_FAULT_WINDOW);
    if (cannotSend) {
      List<Integer> settled =
          numbers(message).stream()
              .filter(number -> env.ledger().settledBy(number, calls.process()))
              .toList();
      env.ledger().allowDuplicate(settled, "partly settled bundle released");
    }
    if (cannotSend || tableHasFailed()) {
      env.ledger()
          .allowDuplicate(
              env.series().deliveredIn(bodies.getOrDefault(message.messageId(), message.body())),
              "released without a successor or an end");
    }
  }

  private boolean tableHasFailed() {
    return env.isDisrupted(
        Disruption.Cause.TABLE_OUTAGE, env.now() - Guarantees.FAILOVER, env.now());
  }

  /** A replica retries such a message without receiving it again. */
  private boolean mayBeAProbe(Duration visibility) {
    return visibility.compareTo(requestedLease) > 0
        && env.targetFaults().hasFaults(SimEnvironment.DEAD_LETTER_TOPIC);
  }

  private List<SendOutcome> applyVisibility(List<ReceivedMessage> messages, Duration visibility) {
    boolean renewed = visibility.equals(requestedLease);
    for (ReceivedMessage message : messages) {
      traceMessage(message, (renewed ? "renewed for " : "released for ") + visibility);
      if (!renewed && !mayBeAProbe(visibility)) {
        inFlight.released(message);
      }
    }
    wakePollsAfter(visibility);
    return queue.changeVisibility(messages, visibility);
  }
}
