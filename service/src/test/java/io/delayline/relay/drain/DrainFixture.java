package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.burst.PrefetchBuffer;
import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.TargetRules;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.RelayListener;
import io.delayline.relay.delivery.ClusterHealthProbe;
import io.delayline.relay.delivery.DeadLetterPublisher;
import io.delayline.relay.delivery.DeliveryMetrics;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.delivery.FakeDeadLetterSink;
import io.delayline.relay.delivery.FakeEmitter;
import io.delayline.relay.delivery.FakeTopicMetadata;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.delivery.TargetStatusCache;
import io.delayline.relay.park.FakeOverflowSink;
import io.delayline.relay.payload.PayloadLoader;
import io.delayline.relay.payload.PayloadRenewer;
import io.delayline.relay.payload.PayloadStorage;
import io.delayline.relay.payload.PayloadStorageFixture;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.QueueLagTracker;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.QueuedExecutor;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** A drainer over fakes, at noon; the topic {@code orders} exists. */
public final class DrainFixture {
  static final Duration SEND_TIME = Duration.ofSeconds(9);
  static final LeaseTimes LEASE_TIMES = LeaseTimes.covering(Duration.ofSeconds(2), SEND_TIME);
  static final Duration LEASE = LEASE_TIMES.duration();

  /** Larger messages are stored in chunks. */
  static final int CHUNK_BYTES = 1_000;

  static final int MAX_LOADED_BYTES = 10_000;

  final ManualClock clock = new ManualClock(SampleMessages.NOON);
  final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  public final FakeDelayQueue queue = new FakeDelayQueue(clock);
  final FakeTopicMetadata topics = new FakeTopicMetadata();
  final FakeEmitter emitter = new FakeEmitter(clock);
  final FakeDeadLetterSink deadLetters = new FakeDeadLetterSink();
  final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  public final QueuedExecutor batches = new QueuedExecutor();
  final Route.Limits limits = new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));
  final InFlightBudget budget;
  final InFlightBudget queueBudget;
  final BundlePacker packer = new BundlePacker(new BundleCodec(), 61_440);
  final QueueWriter writer =
      new QueueWriter(queue, Optional.empty(), clock, skewMonitor, limits, new Random(1));
  final FakeOverflowSink parking = new FakeOverflowSink();
  final TestTable table = new TestTable();
  final QueuedExecutor loads = new QueuedExecutor();
  final QueuedExecutor deletions = new QueuedExecutor();
  public final QueuedExecutor markerReads = new QueuedExecutor();
  public final CancellationFixture cancels =
      new CancellationFixture(clock, skewMonitor, markerReads, registry);
  final PayloadStorage payloads;
  public final DeliveryTimer timer =
      new DeliveryTimer(clock, clock::nanos, skewMonitor, new FakeSleeper(clock));
  final LeaseManager leases =
      new LeaseManager(
          queue,
          skewMonitor,
          new FakeHost(clock),
          new FakeSleeper(new ManualClock(SampleMessages.NOON)),
          LEASE_TIMES);
  private final InFlightShare share = share(queue, clock, () -> 1);
  final PostponedBundles postponed =
      new PostponedBundles(
          queue,
          DeliveryHold.NONE,
          packer,
          LEASE_TIMES,
          share,
          skewMonitor,
          new FakeHost(clock),
          new FakeSleeper(clock));
  final LeaseFinalizer finalizer;
  final ProbeRetrier retrier;
  public final QueueDrainer drainer;
  final List<String> warnings = new ArrayList<>();
  final DrainMetrics metrics =
      new DrainMetrics(
          registry,
          RelayListener.NONE,
          new RateLimitedLogger(clock::nanos, warnings::add),
          clock::nanos);
  boolean mayReceive = true;
  int backlogReports;

  final FakeSleeper prefetchSleeper = new FakeSleeper(new ManualClock(SampleMessages.NOON));
  final PrefetchBuffer prefetch;
  private Runnable duringSleeps = () -> {};

  static InFlightShare share(FakeDelayQueue queue, ManualClock clock, IntSupplier groupSize) {
    return new InFlightShare(
        queue.limits().inFlight(), Optional.empty(), groupSize, Runnable::run, clock::nanos);
  }

  public DrainFixture() {
    this(100_000_000, false);
  }

  public DrainFixture(long maxBytes, boolean prefetches) {
    this.budget = new InFlightBudget(5_000, maxBytes);
    this.queueBudget = budget.newChild();
    this.prefetch = new PrefetchBuffer(budget, queueBudget, leases, limits, clock, prefetchSleeper);
    topics.create("orders", 3);
    table.chunkBytes(CHUNK_BYTES);
    var memory = new PayloadLoader.PayloadMemoryLimit(budget, MAX_LOADED_BYTES);
    this.payloads = PayloadStorageFixture.create(table, memory, loads, deletions, clock, registry);
    var codec = new BundleCodec();
    MessageDeliverer deliverer = delivery();
    var sender =
        new LeasedRecordSender(timer, deliverer, Optional.empty(), payloads, limits, SEND_TIME);
    this.finalizer =
        new LeaseFinalizer(
            queue,
            deleter(queue),
            writer,
            new BundleCopier(
                queue, packer, new PayloadRenewer(payloads, clock, this::batchSleeper)),
            postponed,
            share,
            clock::nanos,
            metrics);
    var processor =
        new ReceivedBatchProcessor(
            codec,
            leases,
            sender,
            new BundleRerouter(codec, writer, parking, sender, limits, clock, metrics),
            finalizer,
            new DecodeQueue(budget, queueBudget, Runnable::run),
            new DecodeQueue(budget, budget.newChild(Tuning.PAYLOAD_BUDGET_DIVISOR), Runnable::run),
            new QueueLagTracker(clock, clock::nanos, limits.lead()),
            limits.lead(),
            clock,
            clock::nanos,
            this::batchSleeper,
            batches,
            metrics,
            Optional.empty(),
            prefetches ? prefetch : EarlyBundleBuffer.NONE);
    this.retrier = new ProbeRetrier(postponed, processor, () -> mayReceive);
    this.drainer =
        new QueueDrainer(
            queue,
            LEASE,
            processor,
            queueBudget,
            clock::nanos,
            () -> mayReceive,
            () -> backlogReports++);
  }

  /** For bundles without large records. */
  static BundleCopier copier(FakeDelayQueue queue) {
    var other = new DrainFixture();
    return new BundleCopier(
        queue, other.packer, new PayloadRenewer(other.payloads, other.clock, other::batchSleeper));
  }

  /** Lingers on a clock of its own, which leaves the test's times unchanged. */
  static BundleDeleter deleter(FakeDelayQueue queue) {
    return new BundleDeleter(queue, new FakeHost(new ManualClock(SampleMessages.NOON)));
  }

  private MessageDeliverer delivery() {
    var rules = new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("*"));
    var cluster =
        new ClusterHealthProbe(
            topics,
            new FakeSleeper(clock),
            clock::nanos,
            new RateLimitedLogger(clock::nanos, _ -> {}));
    var targets =
        new TargetStatusCache(
            topics, Runnable::run, clock::nanos, new RateLimitedLogger(clock::nanos, _ -> {}));
    var warnings = new RateLimitedLogger(clock::nanos, line -> {});
    var publisher = new DeadLetterPublisher(deadLetters, Runnable::run, warnings, clock::nanos);
    var metrics =
        new DeliveryMetrics(
            registry,
            registry.timer(MeterNames.LATENESS)::record,
            List.of(),
            RelayListener.NONE,
            DeliveryHold.NONE);
    return new MessageDeliverer(
        rules,
        targets,
        emitter,
        publisher,
        cluster,
        cancels.service.check(),
        Duration.ofMinutes(5),
        clock,
        Runnable::run,
        metrics);
  }

  /** Puts bundles of these messages into the queue, to be received now. */
  public void put(DelayedMessage... messages) {
    packer
        .pack(List.of(messages))
        .forEach(packed -> queue.put(BundleBase64.of(packed.bundle()), Duration.ZERO));
  }

  /** A message due {@code millis} after noon. */
  public static DelayedMessage dueAfter(long offset, long millis) {
    return SampleMessages.message(offset, SampleMessages.NOON.plusMillis(millis), 100);
  }

  /** Runs the delivery timer until the given time. */
  void runTimerUntil(Instant time) throws InterruptedException {
    while (clock.instant().isBefore(time)) {
      timer.runOnce();
    }
    timer.runOnce();
  }

  /** Receives once, runs the delivery timer until it is empty, and finalizes the leases. */
  void drain() throws InterruptedException {
    drainer.runOnce();
    runTimer();
    batches.runAll();
  }

  /** Runs the delivery timer until it is empty. */
  void runTimer() {
    runTimerDownTo(0);
  }

  void runTimerDownTo(int tasks) {
    try {
      while (timer.size() > tasks) {
        timer.runOnce();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Finalizes the leases, and sends the records of the bundles that are opened meanwhile. */
  void finishBatches() {
    duringSleeps(this::runTimer);
    batches.runAll();
  }

  /** Runs an action whenever a batch's thread sleeps. */
  void duringSleeps(Runnable action) {
    duringSleeps = action;
  }

  private Sleeper batchSleeper() {
    var sleeper = new FakeSleeper(clock);
    return new Sleeper() {
      @Override
      public void sleep(Duration duration) throws InterruptedException {
        duringSleeps.run();
        sleeper.sleep(duration);
      }

      @Override
      public void wake() {
        sleeper.wake();
      }
    };
  }

  /** Leases a new message, without registering the lease. */
  BundleLease lease(LeaseContents contents, Consumer<BundleLease> onComplete) {
    queue.put("body", Duration.ZERO);
    return new BundleLease(
        queue.receive(1, Duration.ZERO, LEASE).getFirst(),
        contents,
        RedeliveryCache.BundleProgress.NONE,
        clock.nanos() + LEASE.toNanos(),
        clock::nanos,
        onComplete);
  }

  static LeaseContents.Records records(List<DelayedMessage> messages) {
    Instant due = messages.stream().map(DelayedMessage::due).min(Instant::compareTo).orElseThrow();
    return new LeaseContents.Records(messages, due, messages.size(), 0);
  }

  public void advance(Duration time) {
    clock.advance(time);
  }

  double bundles(String kind) {
    return registry.counter(MeterNames.BUNDLES, "kind", kind).count();
  }

  double redelivered() {
    return registry.counter(MeterNames.REDELIVERED).count();
  }

  /** Simulates a server response whose date matches the local clock. */
  public void confirmClock() {
    skewMonitor.observe(clock.instant(), skewMonitor.begin());
  }

  /** Asserts that the budget is empty and no lease is open. */
  public void assertNothingInFlight() {
    assertThat(budget.records()).isZero();
    assertThat(budget.bytes()).isZero();
    assertThat(leases.size()).isZero();
  }

  /** Makes DynamoDB accept the first record and throttle the others. */
  void parkOnlyTheFirstRecord() {
    parking.respondPerMessage(message ->
        message.source().origin().offset() == 1
            ? SendOutcome.ACKNOWLEDGED
            : SendOutcome.notApplied("throttled"));
  }

  /** Asserts that the remainder of a partly parked bundle is parked on its next receive. */
  void assertRemainderIsParkedOnRedelivery() throws InterruptedException {
    parking.respondPerMessage(message -> SendOutcome.ACKNOWLEDGED);
    advance(Duration.ofMinutes(15));
    drain();
    assertThat(parking.parked()).as("each once").hasSize(2);
    assertThat(queue.size()).isZero();
  }

  /** The source offsets of the delivered records, in order. */
  public List<Long> delivered() {
    return emitter.delivered().stream().map(e -> e.message().source().origin().offset()).toList();
  }
}
