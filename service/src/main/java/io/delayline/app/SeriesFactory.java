package io.delayline.app;

import io.delayline.app.DeliveryFactory.Delivery;
import io.delayline.app.StorageFactory.Storage;
import io.delayline.feature.backlog.BacklogCounter;
import io.delayline.feature.requests.series.OccurrenceHandler;
import io.delayline.feature.requests.series.SeriesContinuer;
import io.delayline.feature.requests.series.SeriesEnder;
import io.delayline.feature.requests.series.SeriesMessageHandler;
import io.delayline.feature.requests.series.SeriesReporter;
import io.delayline.feature.requests.series.SeriesStopper;
import io.delayline.feature.requests.series.SeriesSweep;
import io.delayline.feature.requests.series.SuccessorWriter;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.relay.DeliveryGate;
import io.delayline.relay.MessageHandler;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.Host;
import io.delayline.runtime.Tuning;
import java.time.Duration;

/** Builds the parts of the drain that advance series. */
final class SeriesFactory {
  /**
   * @param onTick runs when this replica has handled a tick
   */
  record Series(MessageHandler handler, Runnable onTick, Runnable stopSweep) {}

  private SeriesFactory() {}

  static Series create(
      ReplicaContext context,
      Storage storage,
      Delivery delivery,
      RequestsFactory requests,
      DeliveryGate gate,
      BacklogCounter backlog) {
    WatermarkLimit limit = requests.limit();
    var reporter =
        new SeriesReporter(
            context.registry(),
            EventsFactory.createPublisher(context),
            context.newWarningLogger(OccurrenceHandler.class),
            context.wall());
    var successors =
        new SuccessorWriter(
            storage.packer(),
            storage.queue().withPurpose(CallPurpose.DRAIN),
            backlog::accepted,
            context.host());
    var occurrences =
        new OccurrenceHandler(
            createEnder(context, reporter),
            delivery.deliverer(),
            delivery.timer(),
            successors,
            storage.drainBudget().share(Tuning.CLAIM_BUDGET_DIVISOR),
            context.clock(),
            context.host());
    var handler = new SeriesMessageHandler(occurrences, limit, requests.check(), gate);
    if (context.config().cancellation().idIndex().isEmpty()) {
      return new Series(handler, () -> {}, () -> {});
    }
    Host host = context.host();
    Duration longWait = SeriesContinuer.OVERDUE_AFTER.dividedBy(2);
    var sweep =
        new SeriesSweep(
            new SeriesContinuer(
                createEnder(context, reporter),
                delivery.deliverer(),
                successors,
                storage.drainBudget().share(Tuning.CLAIM_BUDGET_DIVISOR),
                host),
            () ->
                delivery.cluster().available()
                    && context.clock().isTrusted()
                    && !storage.queueLag().hasBacklog()
                    && limit.shortestWait().compareTo(longWait) < 0,
            () -> limit.waitingFor(longWait),
            host);
    context.lifecycle().addProblemCheck(sweep::problem);
    return new Series(handler, sweep::start, sweep::stop);
  }

  /** Each has its own circuit breaker. */
  private static SeriesEnder createEnder(ReplicaContext context, SeriesReporter reporter) {
    var index = context.ports().idIndex().withBreaker();
    return new SeriesEnder(
        SeriesStopper.of(index, context.wall(), context.config().parking().ttlGrace()), reporter);
  }
}
