package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.feature.requests.check.MissedCancelReporter;
import io.delayline.feature.requests.decide.CancelHandler;
import io.delayline.feature.requests.decide.CancelReporter;
import io.delayline.feature.requests.decide.MarkerWriter;
import io.delayline.feature.requests.decide.MarkerWrites;
import io.delayline.feature.requests.index.DueTimeReader;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.IntervalPhase;
import io.delayline.feature.requests.series.Redefinition;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

/**
 * Builds cancellation and the id index, for a replica, the test relay and a recovery.
 *
 * @param indexCalls runs the calls to the id index with bounded concurrency
 * @param indexLingerTimer ends the wait of index entries for a shared write
 */
public record CancellationWiring(
    Config config,
    MarkerStore markers,
    SeriesStore index,
    InstantSource wall,
    CancelExecutors executors,
    BoundedExecutor indexCalls,
    Executor indexLingerTimer,
    MeterRegistry registry,
    CancelReporter reporter) {

  /** Returns a wiring whose classes do all their work on the calling thread. */
  public static CancellationWiring onCallingThread(
      Config config,
      MarkerStore markers,
      SeriesStore index,
      InstantSource wall,
      MeterRegistry registry,
      CancelReporter reporter) {
    Executor direct = Runnable::run;
    var calls = new BoundedExecutor(direct, Integer.MAX_VALUE);
    var executors = new CancelExecutors(calls, calls, direct, direct, direct, Sleeper::real);
    return new CancellationWiring(
        config, markers, index, wall, executors, calls, direct, registry, reporter);
  }

  /** Builds the classes that decide cancels by the clock, and check messages. */
  public CancellationService newService(
      ClockSkewMonitor clock,
      RandomGenerator random,
      WatermarkLimit limit,
      MissedCancelReporter missed) {
    return new CancellationService(
        markers,
        wall,
        clock,
        executors,
        random,
        registry,
        config.cancelPolicy(),
        limit,
        marker -> DueTimeReader.namesAnotherPartition(index, marker),
        reporter,
        missed);
  }

  /** Builds a handler that leaves the decisions to a writer, for cancels of the past. */
  public CancelHandler newHandler(MarkerWriter writer) {
    return new MarkerWrites(markers, executors.writes(), executors.lingerTimer(), wall, reporter)
        .newHandler(writer);
  }

  public IdIndexer newIndexer(CancelHandler cancels, IntervalPhase.Purges purges) {
    Duration ttlGrace = config.parking().ttlGrace();
    return new IdIndexer(
        index,
        cancels,
        Redefinition.rules(index, purges, cancels.decider(), wall, ttlGrace),
        wall,
        ttlGrace,
        indexCalls,
        indexLingerTimer,
        registry);
  }
}
