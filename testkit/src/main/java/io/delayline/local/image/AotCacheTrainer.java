package io.delayline.local.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.Directories;
import io.delayline.local.LocalAwsResources;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Counters;
import io.delayline.local.process.RelayProcessBuilder;
import io.delayline.testkit.ScaledTimes;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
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

  private static final String TARGET = "training";
  private static final String EVENTS = "training-events";

  /** One delay per path: delivery timer, SQS and DynamoDB. */
  private static final List<String> DELAYS = List.of("500ms", "3s", "10s");

  /** Enough for the indexer to share calls. */
  private static final int CANCELLED = 50;

  /**
   * This many messages are cancelled by id, and as many are delivered. The cache keeps the profiles
   * of the methods that were compiled, so that a new replica need not collect them. That takes
   * thousands of calls.
   */
  private static final int STEADY_IDS = 2_000;

  /** Spreads those records over many polls and calls. */
  private static final Duration STEADY_INTERVAL = Duration.ofMillis(4);

  /** With the drain's limit below, a part of these is prefetched from the burst queue. */
  private static final int BURST = 4_000;

  /** A record of this size is cheaper in S3 than in the table. */
  private static final int LARGE_BYTES = 500_000;

  private AotCacheTrainer() {}

  private static Map<String, String> settings(World world) {
    Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
    settings.putAll(world.s3().createBucket(TARGET));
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
    System.exit(train(List.of(command)));
  }

  /** Like {@link #main}, but returns the relay's exit code. */
  public static int train(List<String> command) {
    Path directory = Directories.local();
    // The proxy adds PartiQL to the emulator.
    try (World world = World.start(WorldOptions.in(directory));
        AwsProxy table = AwsProxy.ofDynamo(world.dynamo().endpoint())) {
      world.topics().create(List.of(EVENTS), 1, Topics.LOG_APPEND_TIME);
      world.setUp(Map.of());
      ProcessBuilder relay = new ProcessBuilder(command);
      relay.environment().putAll(world.environment());
      relay.environment().putAll(settings(world));
      relay.environment().putAll(table.environment());
      relay.environment().put("DELAYLINE_EVENTS_TOPIC", EVENTS);
      return run(world, RelayProcess.start("training", relay, directory), STEADY_IDS);
    }
  }

  public static void trainIfStale(Path jar) {
    if (RelayProcessBuilder.hasAotCache(jar)) {
      return;
    }
    try (World world = World.start(WorldOptions.in(Directories.local()))) {
      world.setUp(Map.of());
      // A local relay has no optimizing compiler, and so no use for profiles.
      run(world, world.startTraining(jar, settings(world)), /* steadyIds= */ 0);
    }
  }

  /** Sends the training records, stops the relay after delivery and returns its exit code. */
  private static int run(World world, RelayProcess started, int steadyIds) {
    try (RelayProcess relay = started) {
      world.topics().create(List.of(TARGET), 1, Topics.LOG_APPEND_TIME);
      relay.awaitReady(TIMEOUT);
      send(world, records(), Duration.ZERO);
      int expected = DELAYS.size() + BURST + 1; // with the large record
      Awaitility.await("all training records are delivered")
          .atMost(TIMEOUT)
          .until(() -> relay.status().at("/records/delivered").asInt() >= expected);
      send(world, steadyRecords(steadyIds), STEADY_INTERVAL);
      Awaitility.await("the steady records are cancelled or delivered")
          .atMost(TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .ignoreException(UncheckedIOException.class) // a busy replica may time out
          .until(() ->
              Counters.of(List.of(relay)).sum("delayline_cancels_total") >= steadyIds
                  && relay.status().at("/records/delivered").asInt() >= expected + steadyIds);
      relay.requestStop();
      Awaitility.await("the relay has written its cache and exited")
          .atMost(CACHE_WRITE_TIMEOUT)
          .until(() -> !relay.isAlive());
      return relay.stop();
    }
  }

  private static List<ProducerRecord<byte[], byte[]>> steadyRecords(int ids) {
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    String due = String.valueOf(Instant.now().plusSeconds(3_600).toEpochMilli());
    for (int i = 0; i < ids; i++) {
      records.add(record(Map.of("delay-id", "timeout-" + i, "delay-until", due)));
      // Many different delays make many small bundles, and so many calls to SQS.
      records.add(record(Map.of("delay-id", "reminder-" + i, "delay-for", (3 + i % 10) + "s")));
    }
    for (int i = 0; i < ids; i++) {
      records.add(record(Map.of("delay-id", "timeout-" + i, "delay-cancel", "true")));
    }
    return records;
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

  private static List<ProducerRecord<byte[], byte[]>> records() {
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    String soon = String.valueOf(Instant.now().plusSeconds(8).toEpochMilli());
    String later = String.valueOf(Instant.now().plusSeconds(3_600).toEpochMilli());
    DELAYS.forEach(delay -> records.add(record(Map.of("delay-id", delay, "delay-for", delay))));
    for (int i = 0; i < CANCELLED; i++) {
      String id = "order-" + i;
      records.add(record(Map.of("delay-id", id, "delay-for", "14m")));
      records.add(record(Map.of("delay-id", id, "delay-for", "1h", "delay-replaces", "any")));
      records.add(record(Map.of("delay-id", id, "delay-cancel", "true")));
      records.add(record(Map.of("delay-id", id, "delay-cancel", "true", "delay-until", later)));
    }
    for (int i = 0; i < BURST; i++) {
      records.add(record(Map.of("delay-until", soon)));
    }
    byte[] large = new byte[LARGE_BYTES];
    new Random(0).nextBytes(large);
    records.add(record(Map.of("delay-for", DELAYS.getLast()), large));
    return records;
  }

  private static ProducerRecord<byte[], byte[]> record(Map<String, String> headers) {
    return record(headers, new byte[1]);
  }

  private static ProducerRecord<byte[], byte[]> record(Map<String, String> headers, byte[] value) {
    byte[] key = headers.getOrDefault("delay-id", "burst").getBytes(UTF_8);
    ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(World.DELAY_TOPIC, key, value);
    record.headers().add("delay-topic", TARGET.getBytes(UTF_8));
    headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
    return record;
  }
}
