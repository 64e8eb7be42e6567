package io.delayline.app;

import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.app.CancellationFactory.Cancellation;
import io.delayline.app.DeliveryFactory.Delivery;
import io.delayline.app.StorageFactory.Parking;
import io.delayline.app.StorageFactory.Storage;
import io.delayline.config.Config;
import io.delayline.feature.requests.cancel.TopicLogTracker;
import io.delayline.feature.requests.cancel.WatermarkLimit;
import io.delayline.relay.intake.IntakeLoop;
import io.delayline.relay.intake.IntakeMemoryManager;
import io.delayline.relay.intake.IntakeProgressMonitor;
import io.delayline.relay.intake.RecordDispatcher;
import io.delayline.relay.intake.SendExecutors;
import io.delayline.relay.park.RowPacker;
import io.delayline.runtime.AdaptiveConcurrencyLimit;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.Host;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.Sleeper;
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
      ReplicaContext context, Storage storage, Cancellation cancellation, Delivery delivery) {
    InFlightBudget budget = context.newBudget("intake");
    watchLogs(context, cancellation.handler().topicLogs());
    context
        .ports()
        .source()
        .reportIrregularRecords(storage.parking().irregular()::last, context.wall());
    return new IntakeLoop(
        context.ports().source(),
        context.config().recordDecoder(),
        storage.packer(),
        context.config().inFlight().uncommittedPerPartition(),
        AwsClientLimits.SEND_TIMEOUT,
        storage.parking().irregular()::recordRead,
        message -> {
          storage.backlog().accepted(message);
          delivery.history().accepted(message);
        },
        createDispatcher(context, storage, cancellation, delivery, budget),
        cancellation.indexer(),
        context.config().cancellation().mode() != Config.CancelMode.OFF,
        budget,
        context.host(),
        context.clock(),
        context.registry());
  }

  /**
   * Returns intake's loop, followed by the loop that raises the limit if messages wait for intake.
   *
   * @param ready whether intake may start
   */
  static List<WorkerLoop> createLoops(
      ReplicaContext context, IntakeLoop intake, BooleanSupplier ready, WatermarkLimit limit) {
    Config config = context.config();
    if (!config.cancellation().waitsForIntake()) {
      return List.of(intakeLoop(context, intake, ready));
    }
    Sleeper sleeper = context.host().newSleeper();
    var monitor =
        new IntakeProgressMonitor(
            context.ports().source(),
            context.ports().markers(),
            intake::hasJustCommitted,
            limit,
            config.cancelPolicy(),
            config.cancellation().maxWait(),
            context.clock(),
            context.host(),
            sleeper);
    context.lifecycle().addProblemSource(monitor::problems);
    // A deployment stops an old replica as soon as the new one is ready.
    context
        .lifecycle()
        .addReadinessCheck(() ->
            Optional.of("the replica is reading the progress of the consumer group")
                .filter(_ -> monitor.isStarting()));
    return List.of(
        intakeLoop(context, intake, () -> ready.getAsBoolean() && !monitor.isStarting()),
        new WorkerLoop("intake-progress", monitor, sleeper, context.host()));
  }

  private static WorkerLoop intakeLoop(
      ReplicaContext context, IntakeLoop intake, BooleanSupplier ready) {
    return context.newLoop("intake", new StartupBarrier(intake, ready, context.nanos()));
  }

  private static void watchLogs(ReplicaContext context, TopicLogTracker tracker) {
    Host host = context.host();
    context
        .ports()
        .source()
        .watchLogs(log -> {
          tracker.observe(log);
          Executor retryTimer = host.delayedExecutor(Duration.ofSeconds(1), host.threads());
          host.threads().execute(() -> tracker.storeOrRetry(retryTimer));
        });
  }

  private static RecordDispatcher createDispatcher(
      ReplicaContext context,
      Storage storage,
      Cancellation cancellation,
      Delivery delivery,
      InFlightBudget budget) {
    Parking parking = storage.parking();
    return new RecordDispatcher(
        delivery.timer(),
        storage.queue(),
        storage.packer(),
        parking.parker(),
        storage
            .tier()
            .<RowPacker>flatMap(tier -> tier.rowPacker(parking.rows()))
            .orElse(parking.rows()),
        parking.budget(),
        storage.payloads(),
        delivery.deliverer(),
        cancellation.check(),
        cancellation.handler(),
        cancellation.indexer(),
        cancellation.definitions(),
        context.limits(),
        new IntakeMemoryManager(budget, context.ports().reader()),
        context.wall(),
        context.nanos(),
        createSendExecutors(context.host()));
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
