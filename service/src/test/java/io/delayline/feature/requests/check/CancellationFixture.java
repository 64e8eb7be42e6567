package io.delayline.feature.requests.check;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.app.CancelExecutors;
import io.delayline.app.CancellationService;
import io.delayline.feature.events.EventPublisher;
import io.delayline.feature.events.FakeEventSink;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.decide.CancelReporter;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Executor;

/** Cancellation over a fake table, with the default policy. */
public final class CancellationFixture {
  public static final Duration WINDOW = Duration.ofSeconds(10);

  public final TestTable table = new TestTable();
  public final FakeEventSink topic = new FakeEventSink();
  public final CancellationService service;
  public Executor lingerTimer = Runnable::run;

  /** Applies to the replicas that are created later. */
  public MarkerLimits limits = MarkerLimits.withCache(48 << 20);

  /** Likewise. */
  public WatermarkLimit limit = WatermarkLimit.none();

  public final List<String> warnings = new ArrayList<>();
  public final List<Instant> cancelledDueTimes = new ArrayList<>();

  /** One for each replica. */
  public final List<MissedCancelReporter> reporters = new ArrayList<>();

  private final ManualClock clock;
  private final Random random = new Random(1);

  /**
   * @param calls runs all calls
   */
  public CancellationFixture(
      ManualClock clock, ClockSkewMonitor skewMonitor, Executor calls, MeterRegistry registry) {
    this.clock = clock;
    this.service = newReplica(skewMonitor, calls, registry);
  }

  public CancellationFixture(ManualClock clock) {
    this(clock, skewMonitor(clock), Runnable::run, new SimpleMeterRegistry());
  }

  private static ClockSkewMonitor skewMonitor(ManualClock clock) {
    return new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  }

  /** Another replica on the same table. */
  public CancellationService newReplica() {
    return newReplica(skewMonitor(clock), Runnable::run, new SimpleMeterRegistry());
  }

  private CancellationService newReplica(
      ClockSkewMonitor skewMonitor, Executor calls, MeterRegistry registry) {
    var log = new RateLimitedLogger(clock::nanos, warnings::add);
    var events = new EventPublisher(topic, calls, registry.counter("lost"), log);
    reporters.add(new MissedCancelReporter(registry, log, clock));
    return new CancellationService(
        table.markers(),
        clock,
        skewMonitor,
        new CancelExecutors(
            new BoundedExecutor(calls, Integer.MAX_VALUE),
            new BoundedExecutor(calls, Integer.MAX_VALUE),
            Runnable::run,
            Runnable::run,
            task -> lingerTimer.execute(task),
            () -> new FakeSleeper(clock)),
        random,
        registry,
        new CancelPolicy(
            WINDOW, Duration.ofSeconds(2), Duration.ofDays(22), Duration.ofMinutes(1), limits),
        limit,
        _ -> false,
        new CancelReporter(registry, events, cancelledDueTimes::add),
        reporters.getLast());
  }

  /** A message for {@code orders}. */
  public static DelayedMessage message(String id, Instant created, Instant due) {
    SourceRecord source =
        new SourceRecord(new RecordOrigin("delay", 0, 7), created, null, null, List.of());
    return new DelayedMessage(source, new DeliveryTarget("orders", null), new MessageId(id, due));
  }

  /** Returns the replica's current verdict on the message. */
  public static Verdict verdict(CancellationService replica, DelayedMessage message) {
    List<Verdict> verdicts = new ArrayList<>();
    replica.check().check(message, verdicts::add);
    return verdicts.getFirst();
  }

  /** Cancels a message by a record that is written now. */
  public SendOutcome cancel(DelayedMessage message) {
    return cancel(message, clock.instant());
  }

  public SendOutcome cancel(DelayedMessage message, Instant written) {
    return cancel(message, new RecordPosition(written, new RecordOrigin("delay", 0, 8)));
  }

  public SendOutcome cancel(DelayedMessage message, RecordPosition written) {
    List<SendOutcome> outcomes = new ArrayList<>();
    service
        .handler()
        .handle(
            new CancelRequest(CancelKey.of(message), written, Optional.empty()),
            () -> true,
            outcomes::add,
            () -> {});
    return outcomes.getFirst();
  }

  /** Returns the kind of the last published result event. */
  public LifecycleEvent.EventType lastResult() {
    return topic.events().getLast().kind();
  }
}
