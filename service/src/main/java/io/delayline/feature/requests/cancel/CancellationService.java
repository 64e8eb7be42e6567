package io.delayline.feature.requests.cancel;

import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The read side and the write side of one replica's cancellation, which share a watermark. */
public final class CancellationService {
  private final CancellationCheck check;
  private final CancelHandler handler;
  private final CancelLog log;
  private final CancelWatermark watermark;

  /** Creates both sides without calling the table. */
  public CancellationService(
      MarkerStore store,
      InstantSource wall,
      ClockSkewMonitor clock,
      CancelExecutors executors,
      RandomGenerator random,
      MeterRegistry registry,
      CancelPolicy policy,
      WatermarkLimit limit,
      Predicate<CancelMarker> namesAnotherPartition,
      CancelReporter reporter) {
    this.log = new CancelLog(store, wall, executors.sleepers(), executors.moves(), policy);
    var topicLogs = new TopicLogTracker(store, wall);
    this.watermark = new CancelWatermark(store, wall, clock, policy, limit);
    var resolver = new CancelMarkerResolver(store);
    var source =
        new MarkerSource(
            store,
            resolver::decide,
            policy.limits(),
            new MarkerMemory(policy.limits().cacheBytes(), wall),
            executors.longReads(),
            executors.sleepers(),
            random);
    var shards = new ShardCache(source, watermark, wall);
    var reads = new MarkerReadScheduler(shards, watermark, log, executors);
    Counter suppressed = registry.counter(MeterNames.CANCELLED);
    var usual =
        new MarkerCheck(
            reads, resolver, new MissedCancelDetector(shards, reads, reporter), suppressed);
    this.check = new HeldMessageCheck(usual, limit.partitions(), reads, resolver, suppressed);
    BoundedExecutor writes = executors.writes();
    var paths =
        new WritePathChooser(
            new CancelLogWriter(store, writes, executors.lingerTimer(), random, policy.limits()),
            new MarkerBatcher(store, writes, executors.lingerTimer(), wall, random, policy),
            limit,
            wall,
            policy);
    var writer =
        new ReplicaMarkerWriter(
            store, watermark, limit, namesAnotherPartition, reads, wall, policy);
    this.handler =
        new CancelHandler(
            new CancelDecider(store, writer, paths), topicLogs, reporter, writes, wall);
  }

  /** Tells delivery which messages are cancelled. */
  public CancellationCheck check() {
    return check;
  }

  /** Carries out the cancels that intake reads. */
  public CancelHandler handler() {
    return handler;
  }

  public CancelWatermark watermark() {
    return watermark;
  }

  public CancelLog log() {
    return log;
  }
}
