package io.delayline.app;

import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.intake.IntakeLoop;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * The composition root: builds one replica from the stages in docs/maintainer/architecture.md.
 *
 * <pre>
 * delay topic → intake ─┬─────────────────────────────────────────┬→ delivery → target topic
 *                       ├──────────────────────┬→ SQS → drain ────┘
 *                       └→ DynamoDB → promotion┘
 * </pre>
 */
final class ReplicaFactory {
  /** A replica that has not started, and the timer that its status endpoints describe. */
  record Result(Replica replica, DeliveryTimer timer) {}

  private ReplicaFactory() {}

  /** Builds the features from the two parts of the relay that they need from the start. */
  interface FeatureFactory {
    Features create(ReplicaContext context, DeliveryTimer timer, ShardCountCache shards);
  }

  /** Storage and delivery, which the other stages share, and the drain, which connects them. */
  record DeliveryStages(
      Features features,
      Features.Handlers handlers,
      StorageFactory.Storage storage,
      DeliveryFactory.Delivery delivery,
      DrainFactory.Drain drain) {}

  static DeliveryStages createDeliveryStages(
      ReplicaContext context, Consumer<Duration> lateness, FeatureFactory featureFactory) {
    Sleeper timerSleeper = context.host().newSleeper();
    var timer = new DeliveryTimer(context.wall(), context.nanos(), context.clock(), timerSleeper);
    var shards = new ShardCountCache();
    Features features = featureFactory.create(context, timer, shards);
    var delivery = DeliveryFactory.create(context, timer, timerSleeper, lateness, features);
    var storage = StorageFactory.create(context, shards, features);
    Features.Handlers handlers = features.handlers(storage, delivery);
    var drain = new DrainFactory(context, storage, delivery, features, handlers).create();
    return new DeliveryStages(features, handlers, storage, delivery, drain);
  }

  static Result create(
      ReplicaContext context, Consumer<Duration> lateness, FeatureFactory featureFactory) {
    DeliveryStages stages = createDeliveryStages(context, lateness, featureFactory);
    Features features = stages.features();
    var storage = stages.storage();
    var delivery = stages.delivery();
    var drain = stages.drain();
    IntakeLoop intake =
        IntakeFactory.create(context, storage, delivery, features, stages.handlers().messages());
    var promotion =
        PromotionFactory.create(context, storage, delivery, features.listener(), stages.handlers());

    List<WorkerLoop> sources =
        new ArrayList<>(IntakeFactory.createLoops(context, intake, storage, features));
    sources.addAll(drain.receivers());
    sources.addAll(promotion.sources());

    List<WorkerLoop> workers = new ArrayList<>(storage.workers());
    workers.addAll(promotion.workers());
    workers.addAll(drain.workers());
    workers.addAll(delivery.workers());

    context.lifecycle().addReadinessCheck(context.clock()::unreadyReason);
    var replica =
        new Replica(
            new Replica.LoopGroups(sources, workers),
            new Replica.StageControls(
                () -> {
                  promotion.ticks().stop();
                  stages.handlers().stop().run();
                  drain.stopWaitingWork();
                },
                intake::close,
                () -> drain.leaseCount() + storage.parking().pendingRollbacks().getAsInt(),
                drain::releaseLeases),
            closeActions(context, features),
            context.lifecycle(),
            context.host());
    return new Result(replica, delivery.timer());
  }

  private static List<Replica.CloseAction> closeActions(ReplicaContext context, Features features) {
    return List.of(
        context.ports().closeProducers(),
        timeout -> {
          features.close(timeout.dividedBy(2));
          context.host().close(timeout.dividedBy(2));
        },
        context.ports().closeClients());
  }
}
