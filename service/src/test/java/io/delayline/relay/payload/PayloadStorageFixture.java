package io.delayline.relay.payload;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.runtime.InFlightBudget;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.Executor;

/** Builds payload storage over a table in memory. */
public final class PayloadStorageFixture {
  /** How long rows are kept after their due time. */
  public static final Duration TTL_GRACE = Duration.ofDays(7);

  private PayloadStorageFixture() {}

  public static PayloadStorage create(
      TestTable table,
      PayloadLoader.PayloadMemoryLimit memory,
      Executor loads,
      Executor removals,
      InstantSource clock,
      MeterRegistry registry) {
    ChunkStore store = table.chunks();
    BundleCodec codec = new BundleCodec();
    var chunker = new PayloadChunker(codec, store.chunkBytes(), PayloadOffloader.NONE);
    var metrics = new PayloadMetrics(registry);
    int inlineBytes = (int) BundleBase64.size(store.chunkBytes());
    return new PayloadStorage(
        new PayloadWriter(
            store,
            chunker,
            new BundlePacker(codec, 61_440),
            new PayloadWriter.PayloadLimits(inlineBytes, TTL_GRACE),
            clock,
            metrics),
        new PayloadLoader(store, chunker, memory, loads, clock, metrics),
        new PayloadDeleter(
            store, new PayloadDeleter.DeletionSchedule(true, removals, removals), metrics));
  }

  /** A memory limit that tests do not reach. */
  public static PayloadLoader.PayloadMemoryLimit ampleMemory() {
    return new PayloadLoader.PayloadMemoryLimit(
        new InFlightBudget(1_000, 100_000_000), 100_000_000);
  }
}
