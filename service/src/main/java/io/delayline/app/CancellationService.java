package io.delayline.app;

import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.check.MarkerReaders;
import io.delayline.feature.requests.check.MissedCancelReporter;
import io.delayline.feature.requests.check.RepeatWait;
import io.delayline.feature.requests.decide.CancelHandler;
import io.delayline.feature.requests.decide.CancelReporter;
import io.delayline.feature.requests.decide.MarkerWrites;
import io.delayline.feature.requests.log.CancelLog;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.feature.requests.watermark.CancelWatermark;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.MeterNames;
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
  private final RepeatWait repeats;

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
      CancelReporter reporter,
      MissedCancelReporter missed) {
    this.log = new CancelLog(store, wall, executors.sleepers(), executors.moves(), policy);
    this.watermark = new CancelWatermark(store, wall, clock, policy, limit);
    var threads =
        new MarkerReaders.Threads(executors.reads(), executors.longReads(), executors.sleepers());
    var readers =
        new MarkerReaders(store, watermark, policy.limits(), threads, wall, random, log::report);
    this.repeats =
        new RepeatWait(store, limit, wall, policy.guaranteedMargin(), policy.markerRetention());
    this.check =
        readers.newCheck(
            limit.partitions(), repeats, missed, registry.counter(MeterNames.CANCELLED));
    this.handler =
        new MarkerWrites(store, executors.writes(), executors.lingerTimer(), wall, reporter)
            .newHandler(policy, watermark, readers, repeats, namesAnotherPartition, random);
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

  public RepeatWait repeats() {
    return repeats;
  }

  public CancelLog log() {
    return log;
  }
}
