package io.delayline.app;

import io.delayline.adapter.aws.cloudwatch.CloudWatchPublisher;
import io.delayline.config.Config;
import io.delayline.health.CallFailureMonitor;
import io.delayline.model.PrintableText;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.StartupConnector;
import io.delayline.telemetry.BacklogEndpoint;
import io.delayline.telemetry.CostCalculator;
import io.delayline.telemetry.HeldMessageEndpoint;
import io.delayline.telemetry.LatenessMetric;
import io.delayline.telemetry.PrometheusMetrics;
import io.delayline.telemetry.StatusEndpoint;
import io.delayline.telemetry.StatusHttpServer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The HTTP endpoints and metric publishers. They start before the replica connects and close after
 * it stops.
 */
record ReplicaTelemetry(
    PrometheusMetrics metrics,
    Consumer<Duration> lateness,
    Optional<CloudWatchPublisher> cloudwatch,
    StatusHttpServer server,
    AtomicReference<Optional<Replica>> replica,
    HeldMessageEndpoint held)
    implements AutoCloseable {
  /** The maximum length of a reason, in characters. */
  private static final int MAX_REASON = 500;

  /** A problem also says how to go on. */
  private static final int MAX_PROBLEM = 1_400;

  /**
   * Starts the HTTP server and, if configured, the CloudWatch publisher.
   *
   * @throws io.delayline.runtime.ConfigurationException if the port cannot be bound, or CloudWatch
   *     needs a missing region or credentials
   */
  static ReplicaTelemetry start(
      Config config,
      ReplicaLifecycle lifecycle,
      StartupConnector connector,
      CallFailureMonitor calls) {
    lifecycle.addReadinessCheck(calls::outage);
    lifecycle.addProblemSource(calls::problems);
    PrometheusMetrics metrics = new PrometheusMetrics();
    Gauge.builder(MeterNames.PROBLEMS, () -> lifecycle.problems().size())
        .register(metrics.registry());
    Gauge.builder(MeterNames.UNREADY, () -> unready(lifecycle)).register(metrics.registry());
    CostCalculator.registerMeter(metrics.registry(), config.service().prices());
    AtomicReference<Optional<Replica>> replica = new AtomicReference<>(Optional.empty());
    HeldMessageEndpoint held = new HeldMessageEndpoint();
    Supplier<List<String>> whyNotReady = () -> sanitize(whyNotReady(lifecycle, connector));
    Supplier<List<String>> problems = () -> sanitize(lifecycle.problems(), MAX_PROBLEM);
    var status =
        new StatusEndpoint(
            metrics.registry(),
            () -> lifecycle.state().name(),
            whyNotReady,
            problems,
            () -> sanitize(lifecycle.notices()),
            lifecycle::waitingTargets,
            config.service().prices());
    var endpoints =
        new StatusHttpServer.EndpointSources(
            () -> sanitize(whyNotStarted(lifecycle, connector)),
            () -> sanitize(replica.get().flatMap(Replica::livenessFailure).stream().toList()),
            whyNotReady,
            problems,
            metrics::text,
            status::json,
            new BacklogEndpoint(metrics.registry())::json,
            held::json);
    Optional<CloudWatchPublisher> cloudwatch = cloudwatch(config, metrics.registry(), calls);
    Consumer<Duration> lateness = latenessRecorder(metrics.registry());
    return new ReplicaTelemetry(
        metrics,
        cloudwatch.map(published -> lateness.andThen(published::delivered)).orElse(lateness),
        cloudwatch,
        StatusHttpServer.start(config.service().httpAddress(), endpoints),
        replica,
        held);
  }

  static Consumer<Duration> latenessRecorder(MeterRegistry registry) {
    return LatenessMetric.register(registry)::record;
  }

  /** A requested stop does not count, or every deployment could raise the alarm. */
  private static double unready(ReplicaLifecycle lifecycle) {
    boolean requestedStop = lifecycle.stopRequested() && !lifecycle.failed();
    return requestedStop || lifecycle.unreadyReasons().isEmpty() ? 0 : 1;
  }

  private static Optional<CloudWatchPublisher> cloudwatch(
      Config config, MeterRegistry registry, CallFailureMonitor calls) {
    List<String> targets = config.metrics().targets();
    boolean alarmsOnly = config.metrics().published() == Config.MetricSet.ALARMS;
    return config
        .metrics()
        .cloudwatchNamespace()
        .map(namespace ->
            CloudWatchPublisher.start(
                namespace, targets, alarmsOnly, registry, config.newSkewMonitor(), calls));
  }

  MeterRegistry registry() {
    return metrics.registry();
  }

  /** Connects liveness, {@code /api/held} and the skew gauge to the replica. */
  void attach(Replica running, DeliveryTimer timer, ClockSkewMonitor clock) {
    replica.set(Optional.of(running));
    held.attach(timer);
    Gauge.builder(MeterNames.CLOCK_SKEW, () -> clock.skew().toMillis() / 1000.0)
        .register(registry());
  }

  @Override
  public void close() {
    cloudwatch.ifPresent(CloudWatchPublisher::close);
    server.close();
    metrics.close();
  }

  /** Truncates and sanitizes reasons, because they may quote a remote service. */
  private static List<String> sanitize(List<String> reasons) {
    return sanitize(reasons, MAX_REASON);
  }

  private static List<String> sanitize(List<String> reasons, int length) {
    return reasons.stream().map(reason -> PrintableText.sanitize(reason, length)).toList();
  }

  private static List<String> whyNotStarted(
      ReplicaLifecycle lifecycle, StartupConnector connector) {
    return lifecycle.state() == ReplicaLifecycle.LifecycleState.STARTING
        ? whyNotReady(lifecycle, connector)
        : lifecycle.unfinishedStart();
  }

  private static List<String> whyNotReady(ReplicaLifecycle lifecycle, StartupConnector connector) {
    List<String> reasons = new ArrayList<>(lifecycle.unreadyReasons());
    connector.waitingFor().ifPresent(reasons::add);
    return reasons;
  }
}
