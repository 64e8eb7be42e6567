package io.delayline.app;

import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.relay.delivery.ClusterHealthProbe;
import io.delayline.relay.delivery.DeadLetterPublisher;
import io.delayline.relay.delivery.DeliveryMetrics;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.delivery.MessageDeliverer;
import io.delayline.relay.delivery.TargetStatusCache;
import io.delayline.runtime.Host;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Builds delivery: the timer, and what produces due records to their targets or as dead letters.
 */
final class DeliveryFactory {
  record Delivery(
      DeliveryTimer timer,
      MessageDeliverer deliverer,
      ClusterHealthProbe cluster,
      PurgeMonitor purges,
      LifecycleEventRecorder history,
      List<WorkerLoop> workers) {}

  private DeliveryFactory() {}

  static Delivery create(ReplicaContext context, Consumer<Duration> lateness) {
    Host host = context.host();
    Sleeper timerSleeper = host.newSleeper();
    var timer = new DeliveryTimer(host.wall(), host.nanos(), context.clock(), timerSleeper);
    context.registry().gauge(MeterNames.HELD, timer, DeliveryTimer::size);
    LifecycleEventRecorder history = CancellationFactory.createHistory(context, timer::isInBurst);

    Sleeper clusterSleeper = host.newSleeper();
    var cluster =
        new ClusterHealthProbe(
            context.ports().topics(),
            clusterSleeper,
            host.nanos(),
            context.newWarningLogger(ClusterHealthProbe.class));
    context.lifecycle().addReadinessCheck(cluster::notReadyReason);

    Sleeper purgeSleeper = host.newSleeper();
    var purges =
        new PurgeMonitor(
            context.ports().purges(),
            host.wall(),
            host.nanos(),
            purgeSleeper,
            history,
            context.registry());
    context.lifecycle().addProblemCheck(purges::problem);

    var metrics =
        new DeliveryMetrics(
            context.registry(), lateness, context.config().metrics().targets(), history);
    return new Delivery(
        timer,
        createDeliverer(context, cluster, purges, metrics),
        cluster,
        purges,
        history,
        List.of(
            new WorkerLoop("hold", timer, timerSleeper, host),
            new WorkerLoop("purges", purges, purgeSleeper, host),
            new WorkerLoop("cluster", cluster, clusterSleeper, host)));
  }

  private static MessageDeliverer createDeliverer(
      ReplicaContext context,
      ClusterHealthProbe cluster,
      PurgeMonitor purges,
      DeliveryMetrics metrics) {
    Host host = context.host();
    ServicePorts ports = context.ports();
    var deadLetters =
        new DeadLetterPublisher(
            ports.deadLetters(),
            host.threads(),
            context.newWarningLogger(DeadLetterPublisher.class),
            host.nanos());
    context.lifecycle().addProblemCheck(deadLetters::problem);
    context.lifecycle().addProblemCheck(ports.emitter()::quotaProblem);
    return new MessageDeliverer(
        context.config().targetRules(),
        new TargetStatusCache(
            ports.topics(),
            host.urgentThreads(),
            host.nanos(),
            context.newWarningLogger(TargetStatusCache.class)),
        ports.emitter(),
        deadLetters,
        cluster,
        purges,
        context.config().rules().targetGrace(),
        host.wall(),
        host.threads(),
        metrics);
  }
}
