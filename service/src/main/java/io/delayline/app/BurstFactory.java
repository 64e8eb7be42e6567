package io.delayline.app;

import io.delayline.feature.burst.BurstRouter;
import io.delayline.feature.burst.PrefetchBuffer;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueRouter;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.WorkerLoop;
import java.util.List;
import java.util.Optional;

/** Builds the router that sends to the burst queue, and the drain of that queue. */
final class BurstFactory {
  private BurstFactory() {}

  static Optional<QueueRouter> createRouter(ReplicaContext context, DelayQueue delayQueue) {
    return context
        .ports()
        .burstQueue()
        .filter(_ -> context.config().burst().writes())
        .map(burstQueue ->
            new BurstRouter(
                delayQueue,
                burstQueue,
                context.config().inFlight().recordsPerSide(),
                context.config().inFlight().bytesPerSide(),
                context.host()));
  }

  static Optional<DrainFactory.QueueDrain> createDrain(
      ReplicaContext context, DrainFactory factory) {
    DrainFactory.BufferFactory buffers =
        (drainBudget, queueBudget, leases) -> {
          Sleeper sleeper = context.host().newSleeper();
          var buffer =
              new PrefetchBuffer(
                  drainBudget, queueBudget, leases, context.limits(), context.wall(), sleeper);
          return new DrainFactory.Buffer(
              buffer, List.of(new WorkerLoop("burst-prefetch", buffer, sleeper, context.host())));
        };
    return context
        .ports()
        .burstQueue()
        .map(queue -> factory.createQueueDrain("burst-", queue, buffers));
  }
}
