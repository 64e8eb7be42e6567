package io.delayline.app;

import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.app.DeliveryFactory.Delivery;
import io.delayline.app.StorageFactory.Parking;
import io.delayline.app.StorageFactory.Storage;
import io.delayline.relay.MessageHandler;
import io.delayline.relay.intake.IntakeLoop;
import io.delayline.relay.intake.IntakeMemoryManager;
import io.delayline.relay.intake.IntakeWriters;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.relay.intake.RecordDispatcher;
import io.delayline.relay.intake.SendExecutors;
import io.delayline.runtime.AdaptiveConcurrencyLimit;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.StartupBarrier;
import io.delayline.runtime.Tuning;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Builds intake, which polls the delay topics and routes each record by its due time. */
final class IntakeFactory {
  private IntakeFactory() {}

  static IntakeLoop create(
      ReplicaContext context,
      Storage storage,
      Delivery delivery,
      Features features,
      Optional<MessageHandler> handler) {
    InFlightBudget budget = context.newBudget("intake");
    var acceptor =
        new RecordAcceptor(
            features.decoder(context.config()),
            storage.packer(),
            features.listener(),
            context.wall(),
            context.registry(),
            context.newWarningLogger(IntakeLoop.class));
    Parking parking = storage.parking();
    var writers =
        new IntakeWriters(
            storage.queue(),
            storage.packer(),
            parking.parker(),
            features.rowPacker(parking.rows()),
            parking.budget(),
            storage.payloads(),
            createSendExecutors(context.host()));
    var dispatcher =
        new RecordDispatcher(
            delivery.timer(),
            delivery.deliverer(),
            writers,
            features.intake(acceptor),
            handler,
            context.limits(),
            new IntakeMemoryManager(budget, context.ports().reader()),
            context.host());
    return new IntakeLoop(
        context.ports().source(),
        acceptor,
        context.config().inFlight().uncommittedPerPartition(),
        AwsClientLimits.SEND_TIMEOUT,
        dispatcher,
        budget,
        context.host(),
        context.clock(),
        context.registry());
  }

  /** Returns intake's loop, followed by that of its monitor if it has one. */
  static List<WorkerLoop> createLoops(
      ReplicaContext context, IntakeLoop intake, Storage storage, Features features) {
    Optional<Features.IntakeMonitor> monitor = features.intakeMonitor(intake);
    // On a new table, records taken in without a checkpoint would overflow for minutes.
    BooleanSupplier ready =
        () ->
            storage.shards().isKnown()
                && monitor.filter(each -> each.isStarting().getAsBoolean()).isEmpty();
    var barrier = new StartupBarrier(intake, features::isGateReady, ready, context.nanos());
    WorkerLoop loop = context.newLoop("intake", barrier);
    return monitor.map(each -> List.of(loop, each.loop())).orElse(List.of(loop));
  }

  private static SendExecutors createSendExecutors(Host host) {
    return new SendExecutors(
        createPool(host, Tuning.SHORT_LINGER, Tuning.QUEUE_CALLS),
        onWholeSeconds(host, createPool(host, Tuning.LONG_LINGER, Tuning.QUEUE_CALLS)),
        createPool(host, Tuning.LONG_LINGER, Tuning.PARKING_CALLS),
        createPool(host, Tuning.LONG_LINGER, Tuning.OVERFLOW_CALLS),
        new BoundedExecutor(host.threads(), Tuning.PAYLOAD_WRITERS),
        host.threads());
  }

  /**
   * Ends the linger time on a whole second. SQS delays are whole seconds too, so scattered bundles
   * then become visible together and share receives, instead of arriving one by one.
   */
  private static SendExecutors.BatchExecutors onWholeSeconds(
      Host host, SendExecutors.BatchExecutors pool) {
    Executor lingerTimer =
        flush -> {
          Duration rest =
              Tuning.LONG_LINGER.minusMillis(Math.floorMod(host.wall().millis(), 1_000));
          host.timer(rest).execute(flush);
        };
    return new SendExecutors.BatchExecutors(pool.calls(), lingerTimer, pool.limit(), pool.wall());
  }

  private static SendExecutors.BatchExecutors createPool(Host host, Duration linger, int maxCalls) {
    var limit = new AdaptiveConcurrencyLimit(Tuning.MIN_POOL_CALLS, maxCalls, host.nanos());
    var calls = new BoundedExecutor(host.threads(), limit::get, Tuning.POOL_BYTES);
    return new SendExecutors.BatchExecutors(calls, host.timer(linger), limit, host.wall());
  }
}
