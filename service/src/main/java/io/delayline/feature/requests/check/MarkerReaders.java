package io.delayline.feature.requests.check;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.marker.UnreadablePackException;
import io.delayline.feature.requests.watermark.CancelWatermark;
import io.delayline.feature.requests.watermark.HeldPartitions;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.Counter;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** The read side of one replica's cancellation, whose lookups share one cache. Thread-safe. */
public final class MarkerReaders {
  /**
   * Where the reads run.
   *
   * @param reads runs marker reads with bounded concurrency
   * @param longReads runs the marker reads that can take long
   */
  public record Threads(BoundedExecutor reads, Executor longReads, Supplier<Sleeper> sleepers) {}

  private final CancelMarkerResolver resolver;
  private final ShardCache shards;
  private final MarkerReadScheduler reads;

  /** Creates an empty cache without calling the table. */
  public MarkerReaders(
      MarkerStore store,
      CancelWatermark watermark,
      MarkerLimits limits,
      Threads threads,
      InstantSource wall,
      RandomGenerator random,
      Consumer<UnreadablePackException> onUnreadable) {
    this.resolver = new CancelMarkerResolver(store);
    var source =
        new MarkerSource(
            store,
            resolver::decide,
            limits,
            new MarkerMemory(limits.cacheBytes(), wall),
            threads.longReads(),
            threads.sleepers(),
            random);
    this.shards = new ShardCache(source, watermark, wall);
    this.reads = new MarkerReadScheduler(shards, watermark, onUnreadable, threads);
  }

  /**
   * Builds the check that delivery uses.
   *
   * @param suppressed counts suppressed messages, including duplicates
   */
  public CancellationCheck newCheck(
      HeldPartitions partitions,
      RepeatWait repeats,
      MissedCancelReporter missed,
      Counter suppressed) {
    var detector = new MissedCancelDetector(shards, reads, missed);
    var usual = new MarkerCheck(reads, resolver, detector, repeats, suppressed);
    return new HeldMessageCheck(usual, partitions);
  }

  /** Closes the subject's second, and returns its markers. Blocks. */
  public CancelledMessages cancelsOf(CancelKey subject) {
    return reads.cancelsOf(subject);
  }
}
