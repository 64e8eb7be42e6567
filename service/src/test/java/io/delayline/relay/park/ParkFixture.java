package io.delayline.relay.park;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.RecoveryLog;
import io.delayline.relay.RelayListener;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Parking over fakes, at noon; the frontier is 15 minutes ahead, as a scheduler leaves it. */
final class ParkFixture {
  static final Instant FRONTIER = SampleMessages.NOON.plus(Duration.ofMinutes(15));
  static final int SHARDS = 4;
  static final int MAX_BUNDLE_BYTES = 100_000;

  final ManualClock clock = new ManualClock(SampleMessages.NOON);
  final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  final Route.Limits limits = new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));
  final FakeDelayQueue queue;
  final TestTable table = new TestTable();

  final AtomicInteger overflows = new AtomicInteger();
  final ShardCountCache shards = new ShardCountCache();
  final InFlightBudget writeBudget = new InFlightBudget(1_000, 100_000_000);
  final AdaptiveRateLimiter rateLimiter = new AdaptiveRateLimiter(clock::nanos);
  final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  final BundlePacker packer = new BundlePacker(new BundleCodec(), 61_440);
  final ParkedRowFactory rows =
      new ParkedRowFactory(packer, MAX_BUNDLE_BYTES, shards, Duration.ofDays(7), new Random(2));
  final QueueWriter writer;
  final RowRollback rollback;
  final RowParker parker;
  final LateWriteCheck lateWriteCheck;

  ParkFixture() {
    this(FakeDelayQueue::new);
  }

  /** Makes the delay queue. */
  interface FakeQueueFactory {
    FakeDelayQueue create(ManualClock clock);
  }

  ParkFixture(FakeQueueFactory queues) {
    this.queue = queues.create(clock);
    this.writer =
        new QueueWriter(queue, Optional.empty(), clock, skewMonitor, limits, new Random(1));
    var metrics = new ParkMetrics(registry, RelayListener.NONE);
    this.rollback =
        new RowRollback(
            table.rows(),
            table.checkpoints(),
            RecoveryLog.NONE,
            clock,
            writeBudget,
            new FakeSleeper(clock),
            metrics);
    this.lateWriteCheck =
        new LateWriteCheck(table.checkpoints(), rollback, writer, shards, metrics);
    this.parker = parkerFor(table.rows());
    table.checkpoints().createFrontier(new Frontier(FRONTIER.getEpochSecond(), SHARDS));
    shards.update(table.checkpoints().frontier().orElseThrow());
  }

  RowParker parkerFor(ParkedStore other) {
    return new RowParker(
        other,
        table.checkpoints(),
        rateLimiter,
        shards,
        rollback,
        writer,
        clock,
        limits,
        new ParkMetrics(registry, RelayListener.NONE),
        overflows::incrementAndGet);
  }

  /** Runs all pending rollbacks. */
  void runRollbacks() {
    try {
      while (rollback.size() > 0) {
        rollback.runOnce();
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** A message due at noon plus the given delay. */
  static DelayedMessage dueIn(long offset, Duration wait) {
    return SampleMessages.message(offset, SampleMessages.NOON.plus(wait), 100);
  }

  /** Single-message rows due in consecutive seconds, starting an hour after noon. */
  List<ParkedRow> anHourAhead(int count) {
    return LongStream.range(0, count)
        .mapToObj(i -> row(dueIn(i, Duration.ofHours(1).plusSeconds(i))))
        .toList();
  }

  ParkedRow row(DelayedMessage... messages) {
    List<ParkedRowFactory.PackedRow> filled = rows.of(List.of(messages));
    if (filled.size() != 1) {
      throw new AssertionError(filled.size() + " rows");
    }
    return filled.getFirst().row();
  }

  /** The offsets of the records that the delay queue has, in order. */
  List<Long> queued() {
    return queue.bodies().stream().map(ParkFixture::parse).flatMap(ParkFixture::offsets).toList();
  }

  /** The offsets of the records that the table has, smallest first. */
  List<Long> parked() {
    return table.contents().rowKeys().stream()
        .flatMap(key -> table.contents().rows(key).stream())
        .map(ParkedStore.StoredRow.class::cast)
        .flatMap(row -> offsets(row.bundle()))
        .sorted()
        .toList();
  }

  private static Bundle parse(String body) {
    try {
      return BundleBase64.parse(body);
    } catch (UnreadableBundleException e) {
      throw new AssertionError(e);
    }
  }

  static Stream<Long> offsets(Bundle bundle) {
    try {
      return new BundleCodec()
          .decode(bundle).stream().map(message -> message.source().origin().offset());
    } catch (UnreadableBundleException | NewerBundleVersionException e) {
      throw new AssertionError(e);
    }
  }

  double overflowed() {
    return registry.counter(MeterNames.OVERFLOW).count();
  }

  double lateWrites() {
    return registry.counter(MeterNames.LANDED).count();
  }

  double redelivered() {
    return registry.counter(MeterNames.REDELIVERED).count();
  }

  double rowsWritten() {
    return registry.counter(MeterNames.ROWS_WRITTEN).count();
  }

  /** Whether an attempt failed in a way that may have had an effect. */
  static boolean isUnknown(SendOutcome outcome) {
    return outcome instanceof SendOutcome.Retriable later && later.unknown();
  }
}
