package io.delayline.app;

import io.delayline.relay.DeliveryGate;
import io.delayline.relay.DeliveryHold;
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
import java.util.ArrayList;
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
      List<WorkerLoop> workers) {}

  private DeliveryFactory() {}

  /**
   * @param timerSleeper the sleeper that the timer was created with
   */
  static Delivery create(
      ReplicaContext context,
      DeliveryTimer timer,
      Sleeper timerSleeper,
      Consumer<Duration> lateness,
      Features features) {
    Host host = context.host();
    context.registry().gauge(MeterNames.HELD, timer, DeliveryTimer::size);

    Sleeper clusterSleeper = host.newSleeper();
    var cluster =
        new ClusterHealthProbe(
            context.ports().topics(),
            clusterSleeper,
            host.nanos(),
            context.newWarningLogger(ClusterHealthProbe.class));
    context.lifecycle().addReadinessCheck(cluster::notReadyReason);

    var metrics =
        new DeliveryMetrics(
            context.registry(),
            lateness,
            context.config().metrics().targets(),
            features.listener(),
            features.hold().orElse(DeliveryHold.NONE));
    List<WorkerLoop> workers = new ArrayList<>();
    workers.add(new WorkerLoop("hold", timer, timerSleeper, host));
    workers.addAll(features.gateLoops());
    workers.add(new WorkerLoop("cluster", cluster, clusterSleeper, host));
    return new Delivery(
        timer, createDeliverer(context, cluster, features.gate(), metrics), cluster, workers);
  }

  private static MessageDeliverer createDeliverer(
      ReplicaContext context,
      ClusterHealthProbe cluster,
      DeliveryGate gate,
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
        gate,
        context.config().rules().targetGrace(),
        host.wall(),
        host.threads(),
        metrics);
  }
}
