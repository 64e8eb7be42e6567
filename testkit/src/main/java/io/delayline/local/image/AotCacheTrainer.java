package io.delayline.local.image;

import io.delayline.local.Directories;
import io.delayline.local.LocalAwsResources;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Counters;
import io.delayline.local.process.RelayProcessBuilder;
import io.delayline.testkit.InMemoryTable;
import io.delayline.testkit.ScaledTimes;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;

/**
 * Builds the relay's ahead-of-time cache by running one replica in the local environment and
 * sending it records for every path, cancels and a prefetched burst. Makes no request to AWS.
 */
public final class AotCacheTrainer {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** Writing the cache is slow on a busy machine, and slower in an emulated cross-build. */
  private static final Duration CACHE_WRITE_TIMEOUT = Duration.ofMinutes(15);

  private static final String EVENTS = "training-events";

  /**
   * This many messages are cancelled by id, and as many are delivered. The cache keeps the profiles
   * of the methods that were compiled, so that a new replica need not collect them. That takes
   * thousands of calls.
   */
  private static final int STEADY_IDS = 2_000;

  /** Spreads those records over many polls and calls. */
  private static final Duration STEADY_INTERVAL = Duration.ofMillis(4);

  /**
   * The rounds of cancelled timeouts that follow. Code that was not optimized in the training runs
   * 50,000 times before a replica even profiles it, and these rounds cover the code of each call.
   */
  public static final int ROUNDS = 40;

  /** No round begins after this time, so that a slow machine gets a cache with fewer profiles. */
  private static final Duration ROUNDS_LIMIT = Duration.ofSeconds(90);

  private static final Duration TABLE_LATENCY = Duration.ofMillis(5);

  private AotCacheTrainer() {}

  private static Map<String, String> settings(World world) {
    Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
    settings.putAll(world.s3().createBucket(TrainingRecords.TARGET));
    settings.put("DELAYLINE_CANCEL", "on");
    settings.put("DELAYLINE_ID_INDEX", "on");
    settings.put("DELAYLINE_BURST_QUEUE", LocalAwsResources.BURST_QUEUE);
    settings.put("DELAYLINE_MAX_IN_FLIGHT_RECORDS", "2000");
    return settings;
  }

  /**
   * Runs the relay and exits with 0 once it has written its cache.
   *
   * @param command the relay's command line, including the JVM option that writes the cache
   */
  public static void main(String[] command) {
    System.exit(train(List.of(command), ROUNDS));
  }

  /** Like {@link #main}, but returns the relay's exit code. */
  public static int train(List<String> command, int rounds) {
    Path directory = Directories.local();
    try (World world = World.start(WorldOptions.in(directory));
        AwsProxy table = AwsProxy.ofDynamo(world.dynamo().endpoint())) {
      world.topics().create(List.of(EVENTS), 1, Topics.LOG_APPEND_TIME);
      world.setUp(Map.of());
      table.fault(new InMemoryTable(TABLE_LATENCY)); // The emulator is slow, and lacks PartiQL.
      ProcessBuilder relay = new ProcessBuilder(command);
      relay.environment().putAll(world.environment());
      relay.environment().putAll(settings(world));
      relay.environment().putAll(table.environment());
      relay.environment().put("DELAYLINE_EVENTS_TOPIC", EVENTS);
      return run(world, RelayProcess.start("training", relay, directory), STEADY_IDS, rounds);
    }
  }

  public static void trainIfStale(Path jar) {
    if (RelayProcessBuilder.hasAotCache(jar)) {
      return;
    }
    try (World world = World.start(WorldOptions.in(Directories.local()))) {
      world.setUp(Map.of());
      // A local relay has no optimizing compiler, and so no use for profiles.
      run(world, world.startTraining(jar, settings(world)), /* steadyIds= */ 0, /* rounds= */ 0);
    }
  }

  /** Sends the training records, stops the relay after delivery and returns its exit code. */
  private static int run(World world, RelayProcess started, int steadyIds, int rounds) {
    try (RelayProcess relay = started) {
      world.topics().create(List.of(TrainingRecords.TARGET), 1, Topics.LOG_APPEND_TIME);
      relay.awaitReady(TIMEOUT);
      send(world, TrainingRecords.everyPath(), Duration.ZERO);
      int expected = TrainingRecords.DELIVERED;
      Awaitility.await("all training records are delivered")
          .atMost(TIMEOUT)
          .until(() -> relay.status().at("/records/delivered").asInt() >= expected);
      send(world, TrainingRecords.steady(steadyIds), STEADY_INTERVAL);
      Awaitility.await("the steady records are cancelled or delivered")
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .ignoreException(UncheckedIOException.class) // a busy replica may time out
          .until(() ->
              cancels(relay) >= steadyIds
                  && relay.status().at("/records/delivered").asInt() >= expected + steadyIds);
      cancelTimeouts(world, relay, rounds);
      relay.requestStop();
      Awaitility.await("the relay has written its cache and exited")
          .atMost(CACHE_WRITE_TIMEOUT)
          .until(() -> !relay.isAlive());
      return relay.stop();
    }
  }

  /** Stays at most one round ahead of the relay, which keeps it busy without a backlog. */
  private static void cancelTimeouts(World world, RelayProcess relay, int rounds) {
    Instant end = Instant.now().plus(ROUNDS_LIMIT);
    for (int round = 0; round < rounds && Instant.now().isBefore(end); round++) {
      send(world, TrainingRecords.timeouts(round), Duration.ZERO);
      int expected = STEADY_IDS + (round - 1) * TrainingRecords.CANCELS_PER_ROUND;
      Awaitility.await("the timeouts are cancelled")
          .atMost(TIMEOUT)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(200))
          .ignoreException(UncheckedIOException.class)
          .until(() -> cancels(relay) >= expected);
    }
  }

  private static double cancels(RelayProcess relay) {
    return Counters.of(List.of(relay)).sum("delayline_cancels_total");
  }

  private static void send(
      World world, List<ProducerRecord<byte[], byte[]>> records, Duration interval) {
    Map<String, Object> settings = Map.of("bootstrap.servers", world.kafka().bootstrap());
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
      for (ProducerRecord<byte[], byte[]> record : records) {
        var _ = producer.send(record);
        LockSupport.parkNanos(interval.toNanos());
      }
    }
  }
}
