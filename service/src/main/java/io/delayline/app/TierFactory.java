package io.delayline.app;

import io.delayline.codec.BundleCodec;
import io.delayline.config.Config;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.journal.JournalWriter;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.feature.tier.S3PayloadOffloader;
import io.delayline.feature.tier.SliceBundleHandler;
import io.delayline.feature.tier.SliceForwarder;
import io.delayline.feature.tier.SliceReader;
import io.delayline.feature.tier.SliceReferenceBatcher;
import io.delayline.feature.tier.SliceResolver;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.feature.tier.SliceWorkQueue;
import io.delayline.feature.tier.SliceWriter;
import io.delayline.feature.tier.TableVersusS3Costs;
import io.delayline.feature.tier.TierMetrics;
import io.delayline.feature.tier.TieredRowPacker;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.park.RowPacker;
import io.delayline.relay.payload.PayloadOffloader;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.Tuning;
import java.time.Duration;
import java.util.Optional;

/** Builds the parts of the S3 tier, for a replica that has a bucket and for a recovery. */
public final class TierFactory {
  private final Host host;
  private final TierMetrics metrics;
  private final BundleCodec codec = new BundleCodec();
  private final long maxFootprint;
  private final TableVersusS3Costs costs;
  private final SliceReader reader;
  private final Optional<SliceWriter> writer;
  private final ReferenceRowFactory referenceRows;

  /**
   * @param maxFootprint the most memory for decoded slices
   */
  public TierFactory(
      Config config,
      ObjectStore objects,
      Host host,
      ClockSkewMonitor clock,
      ShardCountCache shards,
      TierMetrics metrics,
      long maxFootprint) {
    Duration ttlGrace = config.parking().ttlGrace();
    this.host = host;
    this.metrics = metrics;
    this.maxFootprint = maxFootprint;
    costs = new TableVersusS3Costs(config.service().prices(), config.parking().deletesItems());
    reader = new SliceReader(objects, codec);
    writer =
        config
            .tier()
            .bucket()
            .filter(_ -> config.tier().writes())
            .map(bucket -> new SliceWriter(objects, bucket, codec, ttlGrace, host, clock));
    var schedule = new SliceSchedule(config.shortDelay().limits(), host.wall());
    referenceRows = new ReferenceRowFactory(schedule, shards, ttlGrace, host.random());
  }

  static TierFactory of(
      ReplicaContext context, ShardCountCache shards, LifecycleEventRecorder history) {
    Config config = context.config();
    Host host = context.host();
    var warnings = context.newWarningLogger(SliceResolver.class);
    var metrics = new TierMetrics(context.registry(), history, warnings, host.nanos());
    context.lifecycle().addProblemCheck(metrics::problem);
    long maxFootprint = Math.min(Tuning.MAX_SLICE_MEMORY, config.inFlight().bytesPerSide());
    return new TierFactory(
        config, context.ports().objects(), host, context.clock(), shards, metrics, maxFootprint);
  }

  /** Returns empty if the tier is only read. */
  Optional<TieredRowPacker> rowPacker(RowPacker inline) {
    return writer.map(
        slices -> new TieredRowPacker(inline, slices, referenceRows, costs, maxFootprint, metrics));
  }

  /** Returns a packer that uses one slice per window where that is cheaper than inline rows. */
  public RowPacker regrouper(RowPacker inline) {
    return rowPacker(inline).<RowPacker>map(tiered -> tiered::regroup).orElse(inline);
  }

  public PayloadOffloader payloads() {
    return new S3PayloadOffloader(writer, reader, costs, metrics);
  }

  SliceBundleHandler handler(
      DelayQueue queue,
      StorageFactory.Storage storage,
      MessageDeliverer deliverer,
      JournalWriter journal) {
    var batcher =
        new SliceReferenceBatcher(
            referenceRows.schedule(), maxFootprint, queue.limits().messageBytes());
    return new SliceBundleHandler(batcher, workQueue(storage, deliverer, journal));
  }

  private SliceWorkQueue workQueue(
      StorageFactory.Storage storage, MessageDeliverer deliverer, JournalWriter journal) {
    var forwarder =
        new SliceForwarder(
            codec,
            storage.packer(),
            storage.queue().withPurpose(CallPurpose.PROMOTION),
            regrouper(storage.parking().rows()),
            referenceRows,
            storage.parking().regrouper().get(),
            deliverer,
            host,
            metrics);
    return new SliceWorkQueue(
        new SliceResolver(
            reader, forwarder, storage.queueLag(), maxFootprint, journal::regrouped, host, metrics),
        maxFootprint,
        host.threads());
  }
}
