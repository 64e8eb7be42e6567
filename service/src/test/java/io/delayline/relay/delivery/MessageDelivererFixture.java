package io.delayline.relay.delivery;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryPath;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.RelayListener;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.QueuedExecutor;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A deliverer over fakes; {@code orders} (3 partitions) and {@code audit} (1) exist. */
public final class MessageDelivererFixture {
  static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  static final Duration GRACE = Duration.ofMinutes(5);

  final ManualClock clock = new ManualClock(NOON);
  final FakeSleeper sleeper =
      new FakeSleeper(new ManualClock(NOON)); // the probe's sleeps must not advance the test clock
  final QueuedExecutor executor = new QueuedExecutor();
  final FakeTopicMetadata topics = new FakeTopicMetadata();
  final FakeEmitter emitter = new FakeEmitter(clock);
  final FakeDeadLetterSink deadLetters = new FakeDeadLetterSink();
  final SimpleMeterRegistry registry;
  final ClusterHealthProbe cluster =
      new ClusterHealthProbe(
          topics, sleeper, clock::nanos, new RateLimitedLogger(clock::nanos, _ -> {}));
  public final MessageDeliverer deliverer;
  final List<SendOutcome> outcomes = new ArrayList<>();

  public MessageDelivererFixture() throws InterruptedException {
    this(new SimpleMeterRegistry());
  }

  MessageDelivererFixture(SimpleMeterRegistry registry) throws InterruptedException {
    this.registry = registry;
    this.deliverer = newDeliverer(emitter, deadLetters);
    topics.create("orders", 3);
    topics.create("audit", 1);
    cluster.runOnce();
  }

  /** Creates a deliverer with different ports. */
  MessageDeliverer newDeliverer(Emitter emitter, DeadLetterSink deadLetters) {
    var rules = new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("orders*", "audit"));
    var warnings = new RateLimitedLogger(clock::nanos, line -> {});
    var metrics =
        new DeliveryMetrics(
            registry,
            registry.timer(MeterNames.LATENESS)::record,
            List.of("orders"),
            RelayListener.NONE,
            DeliveryHold.NONE);
    return new MessageDeliverer(
        rules,
        new TargetStatusCache(
            topics, executor, clock::nanos, new RateLimitedLogger(clock::nanos, _ -> {})),
        emitter,
        new DeadLetterPublisher(deadLetters, executor, warnings, clock::nanos),
        cluster,
        DeliveryGate.OPEN,
        GRACE,
        clock,
        executor,
        metrics);
  }

  /** A message that is due at noon. */
  static DelayedMessage message(String topic, @Nullable Integer partition) {
    SourceRecord source =
        new SourceRecord(
            new RecordOrigin("delay", 1, 7),
            NOON.minusSeconds(60),
            null,
            new byte[] {1},
            List.of());
    return new DelayedMessage(
        source, new DeliveryTarget(topic, partition), new MessageId("delay-1-7", NOON));
  }

  /** Delivers a message, runs the executor, and returns the outcome. Fails unless there is one. */
  SendOutcome deliver(DelayedMessage message) {
    return deliver(message, false);
  }

  SendOutcome deliver(DelayedMessage message, boolean possibleDuplicate) {
    int before = outcomes.size();
    deliverer.deliver(message, DeliveryPath.QUEUE, possibleDuplicate, outcomes::add);
    executor.runAll();
    if (outcomes.size() != before + 1) {
      throw new AssertionError((outcomes.size() - before) + " outcomes instead of one");
    }
    return outcomes.getLast();
  }

  SendOutcome deliver(String topic) {
    return deliver(message(topic, null));
  }

  /** The error codes of the acknowledged dead letters. */
  List<String> rejected() {
    return deadLetters.letters().stream()
        .map(letter -> letter.rejection().reason().name())
        .toList();
  }
}
