package io.delayline.app;

import io.delayline.app.DeliveryFactory.Delivery;
import io.delayline.app.StorageFactory.Storage;
import io.delayline.config.Config;
import io.delayline.relay.BundleHandler;
import io.delayline.relay.RelayListener;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.promote.PromoteMetrics;
import io.delayline.relay.promote.PromotedRowDeleter;
import io.delayline.relay.promote.PromotionScheduler;
import io.delayline.relay.promote.RowDeadLetterer;
import io.delayline.relay.promote.RowPageEnqueuer;
import io.delayline.relay.promote.ShardPromoter;
import io.delayline.relay.promote.TickConsumer;
import io.delayline.relay.promote.TickPeriod;
import io.delayline.relay.promote.TickPublisher;
import io.delayline.relay.promote.TickQueue;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.OnDemandWorkerLoops;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.Tuning;
import io.delayline.runtime.WorkerLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds promotion, which moves parked rows from DynamoDB to SQS once per tick. */
final class PromotionFactory {
  /**
   * @param sources the loops that send and receive ticks
   * @param workers the loops that delete promoted rows
   */
  record Promotion(TickConsumer ticks, List<WorkerLoop> sources, List<WorkerLoop> workers) {}

  private PromotionFactory() {}

  static Promotion create(
      ReplicaContext context,
      Storage storage,
      Delivery delivery,
      RelayListener listener,
      Features.Handlers handlers) {
    Config config = context.config();
    Host host = context.host();
    TickQueue tickQueue = context.ports().ticks();
    var period = new TickPeriod(config.parking().tickPeriod());
    var metrics =
        new PromoteMetrics(
            context.registry(), context.newWarningLogger(ShardPromoter.class), listener);

    Sleeper sleeper = host.newSleeper();
    var publisher =
        new TickPublisher(tickQueue, period, host.wall(), context.clock(), sleeper, metrics);
    var scheduler =
        new PromotionScheduler(
            storage.checkpoints(),
            tickQueue,
            storage.shards(),
            host.wall(),
            context.clock(),
            period,
            config.shortDelay().shortDelayMax(),
            config.service().maxClockSkew());
    var deleter =
        new PromotedRowDeleter(
            context.ports().store(),
            new AdaptiveRateLimiter(host.nanos()),
            metrics,
            host.nanos(),
            config.promotedRowRetention(),
            config.parking().deletesItems());
    ShardPromoter promoter =
        createPromoter(context, storage, delivery, deleter, metrics, handlers.bundles());
    var ticks =
        new TickConsumer(
            tickQueue,
            scheduler,
            promoter,
            () -> {
              handlers.onTick().run();
              listener.tickHandled();
            },
            config.parking().tickVisibility(),
            host,
            context.clock(),
            metrics);
    return new Promotion(
        ticks,
        List.of(
            context.newLoop("ticks", ticks), new WorkerLoop("ticker", publisher, sleeper, host)),
        deleterLoops(host, deleter));
  }

  private static ShardPromoter createPromoter(
      ReplicaContext context,
      Storage storage,
      Delivery delivery,
      PromotedRowDeleter deleter,
      PromoteMetrics metrics,
      Optional<BundleHandler> handler) {
    Host host = context.host();
    var deadLetterer = new RowDeadLetterer(delivery.deliverer(), host::newSleeper, metrics);
    QueueWriter writer = storage.queue().withPurpose(CallPurpose.PROMOTION);
    return new ShardPromoter(
        storage.checkpoints(),
        context.ports().store(),
        storage.shards(),
        StorageFactory.CODEC,
        context.config().shortDelay().bundleBytes(),
        new RowPageEnqueuer(
            writer, deadLetterer, storage.queueLag(), host.wall(), host::newSleeper, metrics),
        deadLetterer,
        deleter,
        metrics,
        host,
        context.config().parking().tickPeriod(),
        handler);
  }

  private static List<WorkerLoop> deleterLoops(Host host, PromotedRowDeleter deleter) {
    var standby = new OnDemandWorkerLoops(Tuning.STANDBY_ROW_DELETERS, host);
    LoopStep step =
        () -> {
          boolean busy = deleter.runOnce();
          if (busy) {
            standby.activateOne();
          }
          return busy;
        };
    List<WorkerLoop> loops = new ArrayList<>(standby.loops("sweep", deleter));
    loops.add(new WorkerLoop("sweep", step, host.newSleeper(), host, Tuning.ROW_DELETE_INTERVAL));
    return loops;
  }
}
