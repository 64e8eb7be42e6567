package io.delayline.app;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.config.Config;
import io.delayline.relay.RecoveryLog;
import io.delayline.relay.RelayListener;
import io.delayline.relay.checkpoint.CheckpointMonitor;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.park.ParkMetrics;
import io.delayline.relay.park.ParkedRowFactory;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.park.RowParker;
import io.delayline.relay.park.RowRollback;
import io.delayline.relay.payload.BundleShrinker;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.relay.payload.PayloadDeleter;
import io.delayline.relay.payload.PayloadLoader;
import io.delayline.relay.payload.PayloadMetrics;
import io.delayline.relay.payload.PayloadOffloader;
import io.delayline.relay.payload.PayloadStorage;
import io.delayline.relay.payload.PayloadWriter;
import io.delayline.relay.queue.QueueLagTracker;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.relay.queue.ShrinkingDelayQueue;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import io.delayline.runtime.WorkerLoop;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Builds the writers of SQS and DynamoDB, which intake, promotion and the drain share. */
final class StorageFactory {
  static final BundleCodec CODEC = new BundleCodec();

  /**
   * @param drainBudget the drain's memory, which loaded payloads also use
   */
  record Storage(
      BundlePacker packer,
      QueueWriter queue,
      QueueLagTracker queueLag,
      CheckpointStore checkpoints,
      ShardCountCache shards,
      Parking parking,
      PayloadStorage payloads,
      InFlightBudget drainBudget,
      List<WorkerLoop> workers) {}

  /**
   * @param regrouper parks records that were parked before, so it does not count them again
   */
  record Parking(
      RowParker parker,
      Supplier<RowParker> regrouper,
      ParkedRowFactory rows,
      InFlightBudget budget,
      WorkerLoop rollback,
      IntSupplier pendingRollbacks) {}

  private StorageFactory() {}

  static Storage create(ReplicaContext context, ShardCountCache shards, Features features) {
    Config config = context.config();
    var packer = new BundlePacker(CODEC, config.shortDelay().bundleBytes());
    var queueLag = new QueueLagTracker(context.wall(), context.nanos(), context.limits().lead());
    CheckpointStore checkpoints =
        config.validating(context.ports().checkpoints(), context.wall(), context.clock());
    InFlightBudget drainBudget = context.newBudget("drain");
    PayloadStorage payloads =
        createPayloadStorage(context, packer, features.payloads(), drainBudget);
    QueueWriter queue = createQueueWriter(context, payloads.writer(), features);
    Parking parking =
        createParking(
            context, queue, checkpoints, shards, features.listener(), features.recoveryLog());
    List<WorkerLoop> workers = new ArrayList<>();
    workers.add(checkpointLoop(context, checkpoints, shards, features.recoveryLog()));
    workers.addAll(features.loops());
    workers.add(parking.rollback());
    return new Storage(
        packer, queue, queueLag, checkpoints, shards, parking, payloads, drainBudget, workers);
  }

  /**
   * Creates the queue writer. Only the delay queue shrinks bundles, because a router sends it the
   * bundles that another queue refuses.
   */
  private static QueueWriter createQueueWriter(
      ReplicaContext context, PayloadWriter payloads, Features features) {
    var budget =
        new InFlightBudget(
            Tuning.QUEUE_CALLS / 2,
            context.config().inFlight().bytesPerSide() / Tuning.PAYLOAD_BUDGET_DIVISOR);
    var shrinker = new BundleShrinker(CODEC, payloads, features::isHandled, budget);
    var queue = new ShrinkingDelayQueue(context.ports().queue(), shrinker, context.nanos());
    return new QueueWriter(
        queue,
        features.router(queue),
        context.wall(),
        context.clock(),
        context.limits(),
        context.host().random());
  }

  private static Parking createParking(
      ReplicaContext context,
      QueueWriter queue,
      CheckpointStore checkpoints,
      ShardCountCache shards,
      RelayListener listener,
      RecoveryLog recovery) {
    Config config = context.config();
    MeterRegistry registry = context.registry();
    ParkedStore store = context.ports().store();
    var budget =
        new InFlightBudget(
            config.inFlight().recordsPerSide() / Tuning.PARKING_BUDGET_DIVISOR,
            config.inFlight().bytesPerSide() / Tuning.PARKING_BUDGET_DIVISOR);
    registry.gauge(MeterNames.PARKING_RECORDS, budget, InFlightBudget::records);
    var rate = new AdaptiveRateLimiter(context.nanos());
    registry.gauge(MeterNames.PARKING_RATE, rate, AdaptiveRateLimiter::rate);

    var metrics = new ParkMetrics(registry, listener);
    Sleeper sleeper = context.host().newSleeper();
    var rollback =
        new RowRollback(store, checkpoints, recovery, context.wall(), budget, sleeper, metrics);
    Function<ParkMetrics, RowParker> newParker =
        counts ->
            new RowParker(
                store,
                checkpoints,
                rate,
                shards,
                rollback,
                queue.withPurpose(CallPurpose.PARKING),
                context.wall(),
                context.limits(),
                counts,
                listener::overflowed);

    int bundleBytes = config.shortDelay().bundleBytes();
    var rows =
        ParkedRowFactory.forTable(
            bundleBytes, shards, config.parking().ttlGrace(), context.host().random());
    return new Parking(
        newParker.apply(metrics),
        () -> newParker.apply(ParkMetrics.forRecordsParkedBefore(registry)),
        rows,
        budget,
        new WorkerLoop("rollback", rollback, sleeper, context.host()),
        rollback::awaitable);
  }

  private static PayloadStorage createPayloadStorage(
      ReplicaContext context,
      BundlePacker packer,
      PayloadOffloader offloader,
      InFlightBudget drainBudget) {
    Config config = context.config();
    Host host = context.host();
    ChunkStore store = context.ports().chunks();
    var chunker = new PayloadChunker(CODEC, store.chunkBytes(), offloader);
    var metrics = new PayloadMetrics(context.registry());
    // A record stays inline if its Base64 form fits both an SQS message and a table item.
    long itemBytes =
        BundleBase64.size(Math.min(ParkedRowFactory.MAX_BUNDLE_BYTES, store.chunkBytes()));
    int inlineBytes =
        Math.toIntExact(Math.min(context.ports().queue().limits().messageBytes(), itemBytes));
    var writeLimits = new PayloadWriter.PayloadLimits(inlineBytes, config.parking().ttlGrace());
    var memory =
        new PayloadLoader.PayloadMemoryLimit(
            drainBudget, config.inFlight().bytesPerSide() / Tuning.PAYLOAD_BUDGET_DIVISOR);
    var pacing =
        new PayloadDeleter.DeletionSchedule(
            config.parking().deletesItems(),
            host.delayedExecutor(Tuning.CHUNK_DELETE_INTERVAL, host.threads()),
            host.delayedExecutor(Tuning.CHUNK_DELETE_RETRY_DELAY, host.threads()));
    return new PayloadStorage(
        new PayloadWriter(store, chunker, packer, writeLimits, host.wall(), metrics),
        new PayloadLoader(store, chunker, memory, host.threads(), host.wall(), metrics),
        new PayloadDeleter(store, pacing, metrics));
  }

  private static WorkerLoop checkpointLoop(
      ReplicaContext context,
      CheckpointStore checkpoints,
      ShardCountCache shards,
      RecoveryLog recovery) {
    Config config = context.config();
    Sleeper sleeper = context.host().newSleeper();
    var monitor =
        new CheckpointMonitor(
            checkpoints,
            shards,
            context.wall(),
            context.clock(),
            config.parking().tickPeriod(),
            config.shortDelay().shortDelayMax(),
            config.service().maxClockSkew(),
            recovery::beforeFirstCheckpoint,
            sleeper);
    context.lifecycle().addProblemCheck(monitor::problem);
    monitor.withGauges(context.registry());
    return new WorkerLoop("control", monitor, sleeper, context.host());
  }
}
