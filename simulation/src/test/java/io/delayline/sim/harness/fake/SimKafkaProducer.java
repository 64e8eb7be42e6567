package io.delayline.sim.harness.fake;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.DeadLetterSink;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.engine.SimHost;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.engine.SimSleeper;
import io.delayline.sim.harness.fake.RemoteCallSimulator.SimCallResult;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.CrashExposureTracker;
import io.delayline.sim.harness.oracle.ObservedCounts;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** One process's producers for target, dead-letter and event topics, with simulated faults. */
public final class SimKafkaProducer implements Emitter, DeadLetterSink, TopicMetadataLookup {
  private static final Duration FLUSH_POLL_INTERVAL = Duration.ofMillis(10);

  /** Longer than a lease, which the replica must therefore renew. */
  private static final Duration MAX_THROTTLED_WAIT = Duration.ofSeconds(40);

  private final RemoteCallSimulator calls;
  private final SimEnvironment env;
  private final SimProcess process;
  private final SimHost host;
  private final Duration deliveryTimeout;
  private final ObservedCounts observed;
  private final CrashExposureTracker inFlight;
  private int sendsInFlight;
  private long busyUntil;
  private long quotaUsedUntil;

  public SimKafkaProducer(
      RemoteCallSimulator calls,
      SimHost host,
      Duration deliveryTimeout,
      ObservedCounts observed,
      CrashExposureTracker inFlight) {
    this.inFlight = inFlight;
    this.calls = calls;
    this.env = calls.env();
    this.process = calls.process();
    this.host = host;
    this.deliveryTimeout = deliveryTimeout;
    this.observed = observed;
  }

  @Override
  public PreparedSend prepare(DelayedMessage message, List<Header> headers) {
    return callback -> emit(message, callback);
  }

  private void emit(DelayedMessage message, Consumer<SendOutcome> callback) {
    TargetFaultSchedule.TargetFault mode = env.targetFaults().draw(message.target().topic());
    long latency = env.faults().latency(RemoteOperation.RemoteService.KAFKA);
    if (mode == TargetFaultSchedule.TargetFault.SLOW) {
      latency = SimEnvironment.nanos(0.3 + env.scheduler().random().nextDouble());
    }
    long now = env.scheduler().now();
    busyUntil = Math.max(busyUntil, now) + env.targetFaults().sendNanos();
    long queued = busyUntil - now;
    long responseAfter = queued + latency;
    Runnable append = () -> env.append(message, process);
    Runnable onAcknowledged = observed::deliver;
    SendOutcome outcome = SendOutcome.ACKNOWLEDGED;
    switch (mode) {
      case NONE, SLOW -> {}
      case THROTTLED -> {
        OptionalLong wait = throttledWait(message);
        queued = wait.orElse(deliveryTimeout.toNanos());
        responseAfter = queued + latency;
        if (wait.isEmpty()) {
          append = () -> {};
          outcome = SendOutcome.notApplied("a Kafka quota kept the record from being sent");
        } else {
          onAcknowledged = trackThrottled(env.catalog().number(message));
        }
      }
      case RETRIABLE -> {
        append = () -> {};
        outcome = SendOutcome.notApplied("no leader");
      }
      case PERMANENT -> {
        append = () -> {};
        outcome =
            new SendOutcome.PermanentFailure(
                new Rejection(RejectReason.TARGET_REFUSED, "record too large"));
      }
      case DENIED -> {
        append = () -> {};
        outcome = new SendOutcome.PermanentFailure(Rejection.unauthorized("not authorized"));
      }
      case LOST_RESPONSE, LOST_REQUEST -> {
        append = mode == TargetFaultSchedule.TargetFault.LOST_REQUEST ? () -> {} : append;
        responseAfter = deliveryTimeout.toNanos();
        outcome = SendOutcome.unknownOutcome("timed out");
        env.ledger()
            .allowDuplicate(List.of(env.catalog().number(message)), "append with unknown outcome");
      }
    }
    if (outcome instanceof SendOutcome.PermanentFailure) {
      env.deadLetters().refusedBy(message.target().topic());
    }
    send(
        new SimulatedSend(append, queued + latency / 2, responseAfter, onAcknowledged),
        outcome,
        callback);
  }

  /** Returns the action for the record's acknowledgement. */
  private Runnable trackThrottled(int number) {
    inFlight.throttled.add(number);
    return () -> {
      inFlight.throttled.remove(number);
      observed.deliver();
    };
  }

  /** Returns how long a record waits for the quota; empty if it expires unsent. */
  private OptionalLong throttledWait(DelayedMessage message) {
    long now = env.scheduler().now();
    long spacing = SimEnvironment.nanos(1.0 / TargetFaultSchedule.THROTTLED_RATE);
    long turn =
        Math.min(Math.max(quotaUsedUntil, now) + spacing, env.targetFaults().throttledUntil());
    if (turn - now > deliveryTimeout.toNanos()) {
      boolean isInFlight = env.scheduler().random().nextInt(3) == 0;
      if (!isInFlight || turn - now > MAX_THROTTLED_WAIT.toNanos()) {
        return OptionalLong.empty();
      }
      env.scheduler().at(turn, () -> allowDuplicateAfterDisruption(message));
    }
    quotaUsedUntil = turn;
    return OptionalLong.of(turn - now);
  }

  private void allowDuplicateAfterDisruption(DelayedMessage message) {
    if (env.disruptions().stream().anyMatch(this::canHaveEndedLease)) {
      env.ledger()
          .allowDuplicate(List.of(env.catalog().number(message)), "throttled beyond its lease");
    }
  }

  /** The first start of the replicas, at second 0, ends no lease. */
  private boolean canHaveEndedLease(Disruption disruption) {
    return disruption.cause() != Disruption.Cause.BROKER_OUTAGE
        && disruption.to() > 0
        && disruption.from() <= env.now();
  }

  private record SimulatedSend(
      Runnable effect, long effectAfter, long responseAfter, Runnable done) {}

  private void send(SimulatedSend send, SendOutcome outcome, Consumer<SendOutcome> callback) {
    EventScheduler scheduler = env.scheduler();
    sendsInFlight++;
    scheduler.at(scheduler.now() + send.effectAfter(), send.effect());
    scheduler.at(
        scheduler.now() + send.responseAfter(),
        () ->
            host.thread(() -> {
              sendsInFlight--;
              if (outcome instanceof SendOutcome.Acknowledged) {
                send.done().run();
              }
              callback.accept(outcome);
            }));
  }

  @Override
  public String topicOf(DeadLetter letter) {
    return letter.rejection().topic().orElse(SimEnvironment.DEAD_LETTER_TOPIC);
  }

  @Override
  public void send(DeadLetter letter, Consumer<SendOutcome> callback) {
    TargetFaultSchedule.TargetFault mode =
        env.targetFaults().clusterDown()
            ? TargetFaultSchedule.TargetFault.LOST_REQUEST
            : env.targetFaults().draw(topicOf(letter));
    if (mode == TargetFaultSchedule.TargetFault.NONE && env.deadLetters().refuses(letter)) {
      mode = TargetFaultSchedule.TargetFault.PERMANENT;
    }
    SendOutcome outcome =
        switch (mode) {
          case NONE, SLOW, THROTTLED -> SendOutcome.ACKNOWLEDGED;
          case RETRIABLE -> SendOutcome.notApplied("the topic does not exist");
          case DENIED -> new SendOutcome.PermanentFailure(Rejection.unauthorized("not authorized"));
          case PERMANENT ->
              new SendOutcome.PermanentFailure(
                  new Rejection(RejectReason.TARGET_REFUSED, "record too large"));
          case LOST_REQUEST, LOST_RESPONSE -> SendOutcome.unknownOutcome("timed out");
        };
    Runnable effect =
        outcome instanceof SendOutcome.Acknowledged
            ? () -> env.appendDeadLetter(letter, process)
            : () -> {};
    boolean timesOut = outcome instanceof SendOutcome.Retriable failure && failure.unknown();
    long latency = env.faults().latency(RemoteOperation.RemoteService.KAFKA);
    send(
        new SimulatedSend(
            effect, latency / 2, timesOut ? deliveryTimeout.toNanos() : latency, observed::reject),
        outcome,
        callback);
  }

  /** The event topic never fails. */
  public void publishEvent(LifecycleEvent event, Consumer<SendOutcome> callback) {
    long latency = env.faults().latency(RemoteOperation.RemoteService.KAFKA);
    Runnable effect = () -> env.appendEvent(event, process);
    send(
        new SimulatedSend(effect, latency / 2, latency, () -> {}),
        SendOutcome.ACKNOWLEDGED,
        callback);
  }

  @Override
  public int partitions(String topic) {
    if (env.targetFaults().clusterDown()) {
      throw new ServiceUnavailableException("Kafka is unavailable");
    }
    return calls.call(RemoteOperation.DESCRIBE_TOPIC, () -> env.targetTopics().partitions(topic));
  }

  @Override
  public boolean isReachable() {
    SimCallResult<Boolean> reply =
        calls.tryCall(RemoteOperation.PROBE_CLUSTER, () -> !env.targetFaults().clusterDown());
    return Boolean.TRUE.equals(reply.response());
  }

  /** Waits until all sends in flight have completed, or until the timeout. */
  public void flush(Duration timeout) throws InterruptedException {
    SimSleeper pause = new SimSleeper(env.scheduler());
    long end = env.scheduler().now() + timeout.toNanos();
    while (sendsInFlight > 0 && env.scheduler().now() < end) {
      pause.sleep(FLUSH_POLL_INTERVAL);
    }
  }
}
