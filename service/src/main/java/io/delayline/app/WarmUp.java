package io.delayline.app;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.producer.DiscardingTarget;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.events.EventSink;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.journal.QueueSettingsReader;
import io.delayline.feature.purge.InMemoryPurgeStore;
import io.delayline.feature.requests.marker.InMemoryMarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.feature.warmup.WarmUpPacer;
import io.delayline.feature.warmup.WarmUpQueue;
import io.delayline.health.CallFailureMonitor;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.delivery.DeadLetterSink;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.RecordReader;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.promote.TickQueue;
import io.delayline.runtime.Host;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.WorkerLoop;
import io.delayline.telemetry.LatenessMetric;
import io.delayline.telemetry.PrometheusMetrics;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Has the JIT compiler compile the delivery of a burst before the first real one is due. Synthetic
 * records pass through a second drain, timer and producer, which the replica's factories build so
 * that the compiler sees the same types. They have their own ports and meters, and no way to reach
 * Kafka or AWS. The warm-up pauses for real work.
 */
final class WarmUp {
  private static final Logger log = LoggerFactory.getLogger(WarmUp.class);

  /** Code that runs once per record is optimized after about 15,000 calls, and again later. */
  private static final int ROUNDS = 30;

  /** Few enough to be delivered in a fraction of a second. */
  private static final int RECORDS_PER_DUE_TIME = 2_500;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Waits for the next round. */
  interface Pacer {
    /** Returns false if the warm-up must end. */
    boolean awaitTurn() throws InterruptedException;
  }

  private WarmUp() {}

  /** Starts in the background. An installation that expects large bursts has a burst queue. */
  static void startIfUseful(Config config, ReplicaLifecycle lifecycle, Host host) {
    if (config.burst().queue().isEmpty() || !WarmUpPacer.hasOptimizingCompiler()) {
      return;
    }
    if (hasAgent(ManagementFactory.getRuntimeMXBean().getInputArguments())) {
      log.info(
          "Skipped the warm-up for bursts, because the JVM has an agent, which could trace the"
              + " synthetic records. This replica's first burst will be slower.");
      return;
    }
    host.start(
        "warm-up",
        () -> {
          try {
            long delivered =
                run(config, WarmUpPacer.of(config.scaling().replicaRate(), lifecycle)::awaitTurn);
            log.info("Warmed up for bursts with {} synthetic records", delivered);
          } catch (IOException | InterruptedException | RuntimeException e) {
            log.warn(
                "The warm-up failed, so this replica's first burst will be slower. Nothing else is"
                    + " affected. If this recurs, report it with this stack trace.",
                e);
          }
        });
  }

  /**
   * Tracing agents instrument every Kafka producer, and have no common way to exempt one.
   *
   * @param jvmOptions including those from {@code JAVA_TOOL_OPTIONS}, which injected agents use
   */
  static boolean hasAgent(List<String> jvmOptions) {
    return jvmOptions.stream()
        .anyMatch(option -> option.matches("(?s)-(javaagent|agent(path|lib)):.*"));
  }

  /** Returns the number of synthetic records that were delivered. */
  static long run(Config real, Pacer pacer) throws IOException, InterruptedException {
    if (!pacer.awaitTurn()) {
      return 0;
    }
    Host host = Host.real();
    var queue = new WarmUpQueue();
    Timer deliveries;
    try (var metrics = new PrometheusMetrics();
        var target = new DiscardingTarget(KafkaAdapters.settings(real))) {
      List<WorkerLoop> loops = createLoops(real, queue, target, host, metrics.registry());
      deliveries = LatenessMetric.register(metrics.registry());
      loops.forEach(WorkerLoop::start);
      try {
        for (int round = 0; round < ROUNDS && pacer.awaitTurn(); round++) {
          Instant now = Instant.ofEpochMilli(host.wall().millis());
          String topic = "warm-up-" + round; // A real burst is often the first for its target.
          queue.add(RECORDS_PER_DUE_TIME, topic, now.plusMillis(300));
          // The end of a large burst is late.
          queue.add(RECORDS_PER_DUE_TIME, topic, now.minusSeconds(3));
          awaitDelivery(queue, host);
        }
      } finally {
        loops.forEach(WorkerLoop::stop);
        host.close(POLL_INTERVAL);
      }
    }
    return deliveries.count(); // Closing the producer has waited for its last callback.
  }

  private static void awaitDelivery(WarmUpQueue queue, Host host) throws InterruptedException {
    long start = host.nanos().getAsLong();
    while (!queue.isEmpty()) {
      if (host.nanos().getAsLong() - start > Replica.STALL_TIMEOUT.toNanos()) {
        throw new IllegalStateException("The synthetic records were not delivered.");
      }
      host.newSleeper().sleep(POLL_INTERVAL);
      queue.retryReturned();
    }
  }

  private static List<WorkerLoop> createLoops(
      Config real, WarmUpQueue queue, DiscardingTarget target, Host host, MeterRegistry registry) {
    boolean cancels = real.cancellation().mode() != Config.CancelMode.OFF;
    Config config =
        new ConfigReader(Runtime.getRuntime().maxMemory(), KafkaSettings::lockReason)
            .read(
                Map.of(
                    "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS",
                    target.bootstrapServers(),
                    "DELAYLINE_CANCEL_MAX_WAIT",
                    "0s",
                    "DELAYLINE_CANCEL",
                    cancels ? "on" : "off"));
    var ports =
        new ServicePorts(
            unavailable(MessageSource.class),
            unavailable(RecordReader.class),
            queue,
            Optional.empty(),
            target.emitter(),
            unavailable(DeadLetterSink.class),
            target,
            unavailable(ParkedStore.class),
            unavailable(ChunkStore.class),
            ObjectStore.NONE,
            new InMemoryMarkerStore(),
            unavailable(SeriesStore.class),
            EventSink.NONE,
            unavailable(CheckpointStore.class),
            unavailable(BacklogStore.class),
            new InMemoryPurgeStore(LifecycleEventRecorder.NONE),
            unavailable(JournalStore.class),
            unavailable(QueueSettingsReader.class),
            unavailable(TickQueue.class),
            config.newSkewMonitor(),
            _ -> {},
            _ -> {});
    var decorated = DecoratedPorts.of(ports, config, host, new CallFailureMonitor(host.nanos()));
    var stages =
        ReplicaFactory.createDeliveryStages(
            new ReplicaContext(config, decorated, host, registry, new ReplicaLifecycle()),
            ReplicaTelemetry.latenessRecorder(registry),
            AllFeatures::new);
    return Stream.of(
            stages.delivery().workers(), stages.drain().workers(), stages.drain().receivers())
        .flatMap(List::stream)
        .toList();
  }

  /** Returns a port that synthetic records do not need, and whose calls fail. */
  private static <T> T unavailable(Class<T> port) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.isDefault()) {
            return InvocationHandler.invokeDefault(proxy, method, arguments);
          }
          throw new IllegalStateException("The warm-up must not call " + method);
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }
}
