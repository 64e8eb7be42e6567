package io.delayline.app;

import io.delayline.backlog.BacklogCounter;
import io.delayline.backlog.ScalingForecast;
import io.delayline.delivery.DeliveryTimer;
import io.delayline.events.LifecycleEventRecorder;
import io.delayline.intake.IntakeLoop;
import io.delayline.runtime.StartupBarrier;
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

  static Result create(ReplicaContext context, Consumer<Duration> lateness) {
    // Shared by the stages.
    LifecycleEventRecorder history = CancellationFactory.createHistory(context);
    var cancellation = CancellationFactory.create(context);
    var scaling = context.config().scaling();
    var forecast =
        new ScalingForecast(
            scaling.maxReplicas(), scaling.replicaRate(), context.wall(), context.lifecycle());
    context.lifecycle().addProblemCheck(forecast::problem);
    var storage = StorageFactory.create(context, history, forecast);
    var delivery = DeliveryFactory.create(context, history, lateness.andThen(forecast::delivered));

    // The stages that feed delivery.
    IntakeLoop intake = IntakeFactory.create(context, storage, cancellation, delivery, history);
    var series = SeriesFactory.create(context, storage, delivery);
    var promotion = PromotionFactory.create(context, storage, delivery, history, series.onTick());
    var drain =
        DrainFactory.create(context, storage, cancellation.check(), delivery, series.occurrences());

    List<WorkerLoop> sources = new ArrayList<>();
    // On a new table, records taken in without a checkpoint would overflow for minutes.
    BooleanSupplier ready = () -> storage.shards().isKnown() && delivery.purges().hasRules();
    sources.add(context.newLoop("intake", new StartupBarrier(intake, ready, context.nanos())));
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
                  drain.stopWaitingWork();
                },
                intake::close,
                () -> drain.leaseCount() + storage.parking().pendingRollbacks().getAsInt(),
                drain::releaseLeases),
            closeActions(context, storage.backlog()),
            context.lifecycle(),
            context.host());
    return new Result(replica, delivery.timer());
  }

  private static List<Replica.CloseAction> closeActions(
      ReplicaContext context, BacklogCounter backlog) {
    return List.of(
        context.ports().closeProducers(),
        timeout -> {
          Duration flushTimeout = timeout.dividedBy(4);
          backlog.close(flushTimeout);
          context.host().close(timeout.minus(flushTimeout));
        },
        context.ports().closeClients());
  }
}
