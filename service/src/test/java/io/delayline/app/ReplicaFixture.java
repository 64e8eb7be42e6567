package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.events.EventSink;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.health.CallFailureMonitor;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.delivery.DeadLetterSink;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.RecordReader;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.promote.TickQueue;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.ReplicaLifecycle;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds a production replica on the given ports and host, for the simulation's package. */
public final class ReplicaFixture {
  /** The heap that the configuration is checked against. */
  private static final long HEAP_BYTES = 1L << 30;

  /** Waits for outstanding producer acknowledgements. */
  public interface ProducerFlush {
    void flush(Duration timeout) throws InterruptedException;
  }

  /** The services as this replica sees them. */
  public record FixturePorts(
      MessageSource source,
      RecordReader reader,
      DelayQueue queue,
      DelayQueue burstQueue,
      Emitter emitter,
      DeadLetterSink deadLetters,
      TopicMetadataLookup topics,
      ParkedStore store,
      ChunkStore chunks,
      ObjectStore objects,
      MarkerStore markers,
      SeriesStore idIndex,
      EventSink events,
      CheckpointStore control,
      BacklogStore backlog,
      PurgeStore purges,
      JournalStore journal,
      TickQueue ticks,
      ClockSkewMonitor clock,
      ProducerFlush flush) {}

  private final Replica replica;
  private final ReplicaLifecycle lifecycle = new ReplicaLifecycle();

  /** Builds the relay alone. */
  public static ReplicaFixture withoutFeatures(
      Config config, FixturePorts services, Host host, MeterRegistry registry) {
    return new ReplicaFixture(config, services, host, registry, (_, _, _) -> Features.NONE);
  }

  public ReplicaFixture(Config config, FixturePorts services, Host host, MeterRegistry registry) {
    this(config, services, host, registry, AllFeatures::new);
  }

  private ReplicaFixture(
      Config config,
      FixturePorts services,
      Host host,
      MeterRegistry registry,
      ReplicaFactory.FeatureFactory features) {
    var ports =
        new ServicePorts(
            services.source(),
            services.reader(),
            services.queue(),
            config.burst().queue().map(_ -> services.burstQueue()),
            services.emitter(),
            services.deadLetters(),
            services.topics(),
            services.store(),
            services.chunks(),
            services.objects(),
            services.markers(),
            services.idIndex(),
            services.events(),
            services.control(),
            services.backlog(),
            services.purges(),
            services.journal(),
            _ -> Map.of(),
            services.ticks(),
            services.clock(),
            services.flush()::flush,
            timeout -> {});
    var calls = new CallFailureMonitor(host.nanos());
    lifecycle.addReadinessCheck(calls::outage);
    lifecycle.addProblemSource(calls::problems);
    var context =
        new ReplicaContext(
            config, DecoratedPorts.of(ports, config, host, calls), host, registry, lifecycle);
    this.replica =
        ReplicaFactory.create(context, registry.timer("lateness")::record, features).replica();
  }

  /** Parses settings whose names omit the {@code DELAYLINE_} prefix. */
  public static Config config(Map<String, String> variables) {
    Map<String, String> texts = new HashMap<>();
    texts.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "simulated:9092");
    variables.forEach((key, value) -> texts.put("DELAYLINE_" + key, value));
    return new ConfigReader(HEAP_BYTES, key -> Optional.empty()).read(texts);
  }

  public void start() {
    replica.start();
  }

  public void stop(Duration budget) {
    replica.stop(budget);
  }

  /** Why it is not ready; empty when it is. */
  public List<String> notReady() {
    return lifecycle.unreadyReasons();
  }

  /** Why it has not started, although its loops run. */
  public List<String> notStarted() {
    return lifecycle.unfinishedStart();
  }

  /** The problems that {@code /api/status} lists. */
  public List<String> problems() {
    return lifecycle.problems();
  }

  public boolean isReady() {
    return lifecycle.unreadyReasons().isEmpty();
  }

  /** Describes a dead or stalled loop. No service failure may cause one. */
  public Optional<String> dead() {
    return replica.livenessFailure();
  }
}
