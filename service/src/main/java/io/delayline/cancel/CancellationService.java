package io.delayline.cancel;

import io.delayline.events.EventPublisher;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The read side and the write side of one replica's cancellation, which share a watermark. */
public final class CancellationService {
  private final CancellationCheck check;
  private final CancelHandler handler;
  private final CancelLog log;

  /**
   * Creates both sides without calling the table.
   *
   * @param reads runs marker reads with bounded concurrency
   * @param writes runs cancel decisions with bounded concurrency
   * @param threads runs the moves of packs, for which both of those wait
   * @param lingerTimer ends the wait of markers for a shared write
   * @param writesPacks whether markers may share items at the moment
   */
  public CancellationService(
      MarkerStore store,
      InstantSource wall,
      ClockSkewMonitor clock,
      BoundedExecutor reads,
      BoundedExecutor writes,
      Executor threads,
      Executor lingerTimer,
      Supplier<Sleeper> sleepers,
      RandomGenerator random,
      MeterRegistry registry,
      CancelPolicy policy,
      BooleanSupplier writesPacks,
      EventPublisher events) {
    this.log = new CancelLog(store, wall, sleepers, threads, policy);
    var watermark = new CancelWatermark(store, wall, clock, policy, log);
    var batcher = new MarkerBatcher(store, writes, lingerTimer, wall, random, policy);
    var logWriter =
        new CancelLogWriter(store, writes, lingerTimer, wall, random, policy, writesPacks);
    var reader =
        new CancelMarkerReader(
            store, watermark, log, sleepers, reads, registry.counter(MeterNames.CANCELLED));
    this.check = reader;
    this.handler =
        new CancelHandler(
            new CancelDecider(
                store,
                new ReplicaMarkerWriter(
                    store, batcher, logWriter, watermark, reader, wall, policy)),
            events,
            writes,
            wall,
            registry);
  }

  public CancellationCheck check() {
    return check;
  }

  public CancelHandler handler() {
    return handler;
  }

  public CancelLog log() {
    return log;
  }
}
