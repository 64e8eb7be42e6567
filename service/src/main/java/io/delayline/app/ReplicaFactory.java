package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.backlog.ScalingForecast;
import io.delayline.feature.requests.cancel.CancelLog;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.intake.IntakeLoop;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The composition root: builds one replica from the stages in docs/architecture.md.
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

  /** Storage and delivery, which the other stages share, and the drain, which connects them. */
  record DeliveryStages(
      CancellationFactory.Cancellation cancellation,
      StorageFactory.Storage storage,
      DeliveryFactory.Delivery delivery,
      SeriesFactory.Series series,
      DrainFactory.Drain drain) {}

  static DeliveryStages createDeliveryStages(ReplicaContext context, Consumer<Duration> lateness) {
    var scaling = context.config().scaling();
    var forecast =
        new ScalingForecast(
            scaling.maxReplicas(),
            scaling.replicaRate(),
            context.config().cancelForecast(),
            context.wall(),
            context.lifecycle());
    context.lifecycle().addProblemCheck(forecast::problem);
    context.lifecycle().addProblemCheck(forecast::cancelProblem);
    var backlog =
        new BacklogCounter(context.ports().backlog(), forecast, context.wall(), context.nanos())
            .withGauges(context.registry());
    var cancellation = CancellationFactory.create(context, backlog);
    var delivery = DeliveryFactory.create(context, lateness.andThen(forecast::delivered));
    var storage = StorageFactory.create(context, delivery.history(), backlog);

    var series = SeriesFactory.create(context, storage, delivery, cancellation.limit());
    var drain =
        new DrainFactory(context, storage, cancellation, delivery, series.occurrences()).create();
    return new DeliveryStages(cancellation, storage, delivery, series, drain);
  }

  static Result create(ReplicaContext context, Consumer<Duration> lateness) {
    DeliveryStages stages = createDeliveryStages(context, lateness);
    var storage = stages.storage();
    var delivery = stages.delivery();
    var series = stages.series();
    var drain = stages.drain();
    IntakeLoop intake = IntakeFactory.create(context, storage, stages.cancellation(), delivery);
    CancelLog cancelLog = stages.cancellation().log();
    Runnable onTick =
        () -> {
          series.onTick().run();
          if (context.config().cancellation().mode() != Config.CancelMode.OFF) {
            cancelLog.onTick();
          }
        };
    var promotion = PromotionFactory.create(context, storage, delivery, onTick);

    List<WorkerLoop> sources = new ArrayList<>();
    // On a new table, records taken in without a checkpoint would overflow for minutes.
    BooleanSupplier ready = () -> storage.shards().isKnown() && delivery.purges().hasRules();
    sources.addAll(
        IntakeFactory.createLoops(context, intake, ready, stages.cancellation().limit()));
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
                  series.stopSweep().run();
                  cancelLog.stop();
                  drain.stopWaitingWork();
                },
                intake::close,
                () -> drain.leaseCount() + storage.parking().pendingRollbacks().getAsInt(),
                drain::releaseLeases),
            closeActions(context, storage),
            context.lifecycle(),
            context.host());
    return new Result(replica, delivery.timer());
  }

  private static List<Replica.CloseAction> closeActions(
      ReplicaContext context, StorageFactory.Storage storage) {
    return List.of(
        context.ports().closeProducers(),
        timeout -> {
          Duration flushTimeout = timeout.dividedBy(4);
          storage.journal().close(flushTimeout);
          storage.backlog().close(flushTimeout);
          context.host().close(timeout.dividedBy(2));
        },
        context.ports().closeClients());
  }
}
