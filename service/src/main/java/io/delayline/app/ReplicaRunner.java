package io.delayline.app;

import io.delayline.cli.ManifestVersion;
import io.delayline.config.Config;
import io.delayline.health.CallFailureLogger;
import io.delayline.health.CallFailureMonitor;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.StartupConnector;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Connects a replica, and runs it until it is stopped. */
public final class ReplicaRunner {
  private static final int EXIT_OK = 0;

  private ReplicaRunner() {}

  /** Runs a replica until the process gets a signal, and returns the exit code. */
  public static int run(Config config) throws InterruptedException {
    return new ShutdownHook(config.service().shutdownBudget())
        .run(lifecycle -> run(config, lifecycle));
  }

  /**
   * Runs a replica until a stop is requested.
   *
   * @return 0 after a requested stop, 2 after an unrecoverable failure
   * @throws ConfigurationException if the environment does not match the configuration
   */
  public static int run(Config config, ReplicaLifecycle lifecycle) throws InterruptedException {
    LoggerFactory.getLogger(ReplicaRunner.class).info("{}", startLine(config));
    StartupConnector connector = new StartupConnector(lifecycle);
    Host host = Host.real();
    CallFailureMonitor calls = new CallFailureMonitor(host.nanos());
    try (ReplicaTelemetry telemetry = ReplicaTelemetry.start(config, lifecycle, connector, calls);
        var _ = new CallFailureLogger(calls, host)) {
      Optional<ServiceAdapters> adapters =
          ServiceAdapters.open(config, telemetry, connector, lifecycle, host);
      if (adapters.isPresent()) {
        Config effective = adapters.get().config();
        ServicePorts ports = DecoratedPorts.of(adapters.get().ports(), effective, host, calls);
        var context = new ReplicaContext(effective, ports, host, telemetry.registry(), lifecycle);
        ReplicaFactory.Result built =
            ReplicaFactory.create(context, telemetry.lateness(), AllFeatures::new);
        Replica replica = built.replica();
        telemetry.attach(replica, built.timer(), adapters.get().clock());
        replica.start();
        WarmUp.startIfUseful(effective, lifecycle, host);
        replica.supervise();
        replica.stop(config.service().shutdownBudget());
      }
    }
    return lifecycle.failed() ? RelayCli.EXIT_FATAL : EXIT_OK;
  }

  /** Names the version and the resources. */
  static String startLine(Config config) {
    return "%s is starting with Kafka %s, delay topic %s, consumer group %s, delay queue %s%s, tick queue %s, table %s%s"
        .formatted(
            new ManifestVersion().getVersion()[0],
            KafkaAdapters.settings(config).bootstrapServers(),
            String.join(" and ", config.topics().inOrder().keySet()),
            config.topics().groupId(),
            config.shortDelay().delayQueue(),
            config.burst().queue().map(", burst queue "::concat).orElse(""),
            config.parking().tickQueue(),
            config.parking().table(),
            config.tier().bucket().map(", bucket "::concat).orElse(""));
  }
}
