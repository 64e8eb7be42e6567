package io.delayline.relay.intake;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.intake.RequestIntake;
import io.delayline.feature.requests.intake.RequestSteps;
import io.delayline.feature.requests.progress.TableAccess;
import io.delayline.feature.requests.series.Redefinition;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.Route;
import io.delayline.model.SourcePartition;
import io.delayline.model.TargetRules;
import io.delayline.relay.DeliveryHold;
import io.delayline.relay.RecoveryLog;
import io.delayline.relay.RelayListener;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.delivery.ClusterHealthProbe;
import io.delayline.relay.delivery.DeadLetterPublisher;
import io.delayline.relay.delivery.DeliveryMetrics;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.delivery.FakeDeadLetterSink;
import io.delayline.relay.delivery.FakeEmitter;
import io.delayline.relay.delivery.FakeTopicMetadata;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.delivery.TargetStatusCache;
import io.delayline.relay.headers.MessageDecoder;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.park.ParkMetrics;
import io.delayline.relay.park.ParkedRowFactory;
import io.delayline.relay.park.RowParker;
import io.delayline.relay.park.RowRollback;
import io.delayline.relay.payload.PayloadStorageFixture;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.AdaptiveConcurrencyLimit;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.QueuedExecutor;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Intake and dispatch over fakes, at noon; two partitions of {@code delay}, topic {@code orders}.
 */
public final class IntakeLoopFixture {
  public static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  public static final SourcePartition ZERO = new SourcePartition("delay", 0);
  static final SourcePartition ONE = new SourcePartition("delay", 1);

  /** Larger payloads are stored in chunks. */
  static final int CHUNK_BYTES = 75_000;

  public static final int MAX_UNCOMMITTED = 100;
  static final Duration SEND_TIMEOUT = Duration.ofSeconds(8);

  public final ManualClock clock = new ManualClock(NOON);
  final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  public final FakeDelayTopics delayTopics = new FakeDelayTopics(2, "delay");
  final FakeMessageSource source = delayTopics.source();
  final FakeRecordReader reader = new FakeRecordReader(delayTopics);
  public final OffsetRejectingQueue queue = new OffsetRejectingQueue(clock);
  final FakeTopicMetadata topics = new FakeTopicMetadata();
  public final FakeEmitter emitter = new FakeEmitter(clock);
  final FakeDeadLetterSink deadLetters = new FakeDeadLetterSink();
  public final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  public final QueuedExecutor calls = new QueuedExecutor();
  public final InFlightBudget budget;
  final TestTable table = new TestTable();
  final ShardCountCache shards = new ShardCountCache();
  final InFlightBudget slots = new InFlightBudget(300, 30_000_000);
  public final DeliveryTimer timer =
      new DeliveryTimer(clock, clock::nanos, skewMonitor, new FakeSleeper(clock));
  final BundlePacker packer = new BundlePacker(new BundleCodec(), 61_440);
  final TargetRules rules = new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("*"));
  final List<DelayedMessage> accepted = new ArrayList<>();
  public final CancellationFixture cancels =
      new CancellationFixture(clock, skewMonitor, calls, registry);
  public final IdIndexer indexer = indexer();
  private final Executor lingerTimer;
  final RecordDispatcher dispatcher;
  public final IntakeLoop intake;

  public IntakeLoopFixture() {
    this(100_000_000);
  }

  /**
   * @param bytes the in-flight memory budget
   */
  public IntakeLoopFixture(long bytes) {
    this(bytes, true);
  }

  public IntakeLoopFixture(long bytes, boolean lingerEnds) {
    this.lingerTimer = lingerEnds ? calls : _ -> {};
    this.budget = new InFlightBudget(1_000, bytes);
    this.dispatcher = dispatcher(new IntakeMemoryManager(budget, reader));
    this.intake = intake(source);
    topics.create("orders", 3);
  }

  private RecordDispatcher dispatcher(IntakeMemoryManager memory) {
    var limits = new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));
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
    var deadLetterPublisher = new DeadLetterPublisher(deadLetters, calls, warnings, clock::nanos);
    var metrics =
        new DeliveryMetrics(
            registry,
            registry.timer(MeterNames.LATENESS)::record,
            List.of(),
            RelayListener.NONE,
            DeliveryHold.NONE);
    var delivery =
        new MessageDeliverer(
            rules,
            targets,
            emitter,
            deadLetterPublisher,
            cluster,
            cancels.service.check(),
            Duration.ofMinutes(5),
            clock,
            Runnable::run,
            metrics);
    var writer =
        new QueueWriter(queue, Optional.empty(), clock, skewMonitor, limits, new Random(1));
    table.chunkBytes(CHUNK_BYTES);
    var payloads =
        PayloadStorageFixture.create(
            table, PayloadStorageFixture.ampleMemory(), calls, calls, clock, registry);
    var rows = new ParkedRowFactory(packer, 100_000, shards, Duration.ofDays(7), new Random(2));
    var host = new FakeHost(clock);
    var steps = new RequestSteps(cancels.service.handler(), indexer, Optional.empty());
    return new RecordDispatcher(
        timer,
        delivery,
        new IntakeWriters(
            writer, packer, parker(writer, limits), rows, slots, payloads, executors()),
        new RequestIntake(
            steps, acceptor(), WatermarkLimit.none(), new TableAccess(host), false, host),
        Optional.empty(),
        limits,
        memory,
        host);
  }

  private SendExecutors executors() {
    var unbounded = new BoundedExecutor(calls, Integer.MAX_VALUE);
    var limit = new AdaptiveConcurrencyLimit(1, 1, clock::nanos);
    var pool = new SendExecutors.BatchExecutors(unbounded, lingerTimer, limit, clock);
    return new SendExecutors(pool, pool, pool, pool, unbounded, calls);
  }

  private IdIndexer indexer() {
    return new IdIndexer(
        table.idIndex(),
        cancels.service.handler(),
        Redefinition.rules(
            table.idIndex(),
            (_, _) -> false,
            cancels.service.handler().decider(),
            clock,
            Duration.ofDays(7)),
        clock,
        Duration.ofDays(7),
        new BoundedExecutor(calls, Integer.MAX_VALUE),
        Runnable::run,
        registry);
  }

  private RowParker parker(QueueWriter writer, Route.Limits limits) {
    table.checkpoints().createFrontier(new Frontier(NOON.getEpochSecond(), 4));
    shards.update(table.checkpoints().frontier().orElseThrow());
    var metrics = new ParkMetrics(registry, RelayListener.NONE);
    var rollback =
        new RowRollback(
            table.rows(),
            table.checkpoints(),
            RecoveryLog.NONE,
            clock,
            slots,
            new FakeSleeper(clock),
            metrics);
    return new RowParker(
        table.rows(),
        table.checkpoints(),
        new AdaptiveRateLimiter(clock::nanos),
        shards,
        rollback,
        writer,
        clock,
        limits,
        metrics,
        () -> {});
  }

  public RequestDecoder decoder() {
    return new RequestDecoder(
        new MessageDecoder(rules, List.of(Duration.ofSeconds(1)), Duration.ofDays(400), Map.of()),
        true);
  }

  private RecordAcceptor acceptor() {
    return acceptor(decoder());
  }

  public RecordAcceptor acceptor(RequestDecoder decoder) {
    var listener =
        new RelayListener() {
          @Override
          public void accepted(DelayedMessage message) {
            accepted.add(message);
          }
        };
    return new RecordAcceptor(
        decoder, packer, listener, clock, registry, new RateLimitedLogger(clock::nanos, _ -> {}));
  }

  /** An intake that reads from this source. */
  IntakeLoop intake(MessageSource from) {
    return new IntakeLoop(
        from,
        acceptor(),
        MAX_UNCOMMITTED,
        SEND_TIMEOUT,
        dispatcher,
        budget,
        new FakeHost(clock, Sleeper::real),
        skewMonitor,
        registry);
  }

  /** Writes a record to the delay topic, due so many milliseconds after noon. */
  void write(SourcePartition partition, String target, long dueAfterMillis) {
    write(partition, target, dueAfterMillis, new byte[100]);
  }

  void write(SourcePartition partition, String target, long dueAfterMillis, byte[] value) {
    String until = Long.toString(NOON.toEpochMilli() + dueAfterMillis);
    delayTopics.add(
        partition,
        NOON,
        null,
        value,
        List.of(
            new Header("delay-topic", target.getBytes(UTF_8)),
            new Header("delay-until", until.getBytes(UTF_8))));
  }

  /** Runs one intake iteration and all the calls that it submits. */
  public void runIteration() {
    intake.runOnce();
    calls.runAll();
  }

  /** Advances by the commit interval and runs one iteration. */
  public void commit() {
    clock.advance(Duration.ofMillis(500));
    runIteration();
  }

  /** Joins the group, acquires all partitions and polls once. */
  public void start() {
    runIteration();
  }

  public void confirmClock() {
    skewMonitor.observe(clock.instant(), skewMonitor.begin());
  }

  List<String> rejected() {
    return deadLetters.letters().stream().map(l -> l.rejection().reason().name()).toList();
  }

  public int evictedCount() {
    return dispatcher.evictedCount();
  }
}
