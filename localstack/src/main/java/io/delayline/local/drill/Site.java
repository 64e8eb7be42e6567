package io.delayline.local.drill;

import io.delayline.local.KafkaBroker;
import io.delayline.local.Queues;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.World;
import io.delayline.local.process.RelayJar;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * An isolated deployment in a {@link World}: a delay topic, dead-letter topic, queues, table and
 * consumer group, and the replicas that use them. The replicas run with the default settings.
 */
public final class Site implements AutoCloseable {
  public static final Duration START_LIMIT = Duration.ofMinutes(3);

  private static final Duration PARK_TIMEOUT = Duration.ofSeconds(20);

  /** Fewer than in production, so that partition assignment is faster. */
  public static final int PARTITIONS = 16;

  /** Fits a 1 MiB value with key and headers. The dead-letter topic allows twice as much. */
  private static final int DELAY_TOPIC_BYTES = 1_200_000;

  private final World world;
  private final String name;
  private final DelayQueueProbe queue;
  private final TableProbe rows;
  private final List<RelayProcess> relays = new ArrayList<>();

  private Map<String, String> inheritedSettings = Map.of();

  private Site(World world, String name) {
    this.world = world;
    this.name = name;
    this.queue = DelayQueueProbe.create(world, name + "-queue");
    this.rows = TableProbe.create(world, table());
  }

  public static Site in(World world, String name) {
    Site site = new Site(world, name);
    world.queues().createTickQueue(site.tickQueue());
    site.createDelayTopic(site.delayTopic(), PARTITIONS);
    return site;
  }

  /** Creates a delay topic and its dead-letter topic. */
  public void createDelayTopic(String topic, int partitions) {
    Map<String, String> configs = new HashMap<>(maxMessageBytes(DELAY_TOPIC_BYTES));
    configs.put("message.timestamp.type", "CreateTime"); // Tests choose their records' timestamps.
    world.topics().create(List.of(topic), partitions, configs);
    world.topics().create(List.of(topic + ".dlt"), 1, maxMessageBytes(2 * DELAY_TOPIC_BYTES));
  }

  private static Map<String, String> maxMessageBytes(int bytes) {
    return Map.of("max.message.bytes", String.valueOf(bytes));
  }

  public String delayTopic() {
    return name + "-delay";
  }

  public String deadLetterTopic() {
    return delayTopic() + ".dlt";
  }

  /** The consumer group of its replicas. */
  public String group() {
    return name;
  }

  public String tickQueue() {
    return name + "-ticks.fifo";
  }

  public String table() {
    return name + "-table";
  }

  public KafkaClients kafka() {
    return new KafkaClients(world.kafka().bootstrap());
  }

  public DelayQueueProbe queue() {
    return queue;
  }

  /** Direct access to the table. */
  public TableProbe rows() {
    return rows;
  }

  /** Sends an arbitrary message to the tick queue. */
  public void plantTick(String body) {
    try (SqsClient client = Queues.client(world.sqs())) {
      String url = client.getQueueUrl(request -> request.queueName(tickQueue())).queueUrl();
      client.sendMessage(request ->
          request
              .queueUrl(url)
              .messageGroupId("planted")
              .messageDeduplicationId(UUID.randomUUID().toString())
              .messageBody(body));
    }
  }

  /** Starts a fault-injecting proxy in front of DynamoDB. */
  public AwsProxy dynamoProxy() {
    return AwsProxy.ofDynamo(world.dynamo().endpoint());
  }

  /** Starts a fault-injecting proxy in front of SQS. */
  public AwsProxy sqsProxy() {
    return AwsProxy.ofSqs(world.sqs().endpoint());
  }

  /** The replicas that are still alive. */
  public List<RelayProcess> running() {
    return relays.stream().filter(RelayProcess::isAlive).toList();
  }

  /** The replicas that were started, in order. */
  public List<RelayProcess> relays() {
    return relays;
  }

  /** Creates a target topic whose records carry the broker's clock; returns its name. */
  public String target(String suffix, int partitions) {
    return target(suffix, partitions, Map.of());
  }

  public String target(String suffix, int partitions, Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(Topics.LOG_APPEND_TIME);
    all.putAll(settings);
    world.topics().create(List.of(name + "-" + suffix), partitions, all);
    return name + "-" + suffix;
  }

  /** Like {@link #target}, with a single partition stored only on the given broker. */
  public String targetOn(KafkaBroker broker, String suffix) {
    world.topics().createOn(broker, name + "-" + suffix, Topics.LOG_APPEND_TIME);
    return name + "-" + suffix;
  }

  /** Returns a new, mutable map of the environment variables for a replica. */
  public Map<String, String> environment() {
    Map<String, String> environment = world.environment();
    environment.put("DELAYLINE_TOPIC", delayTopic());
    environment.put("DELAYLINE_DELAY_QUEUE", name + "-queue");
    environment.put("DELAYLINE_TICK_QUEUE", tickQueue());
    environment.put("DELAYLINE_TABLE", table());
    environment.put("DELAYLINE_GROUP_ID", group());
    return environment;
  }

  /**
   * Gives replicas the cancellation and the id index of a new table, although the test has written
   * a checkpoint. They would take such a table for one that has run without both.
   */
  public void inheritDefaults() {
    inheritedSettings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
  }

  /** Starts a replica without waiting for readiness. Blocks while too many others are starting. */
  public RelayProcess start(Map<String, String> overrides) {
    return start(RelayJar.find(), overrides);
  }

  /** Like {@link #start(Map)}, with another version of the relay. */
  public RelayProcess start(Path jar, Map<String, String> overrides) {
    Map<String, String> all = environment();
    if (!"off".equals(overrides.get("DELAYLINE_CANCEL"))) {
      all.putAll(inheritedSettings);
    }
    all.putAll(overrides);
    String replica = name + "-" + (relays.size() + 1);
    RelayProcess relay = ReplicaStartLimiter.start(() -> world.startRelay(jar, replica, all));
    relays.add(relay);
    return relay;
  }

  /** Starts two replicas; returns when each has its share of the partitions. */
  public List<RelayProcess> startTwo(Map<String, String> overrides) {
    List<RelayProcess> two = List.of(start(overrides), start(overrides));
    awaitServing(two);
    return two;
  }

  /**
   * Waits until the replicas are ready, together own all partitions, and each owns at least one.
   */
  public void awaitServing(List<RelayProcess> serving) {
    serving.forEach(relay -> relay.awaitReady(START_LIMIT));
    Awaitility.await("each replica has its share of the partitions")
        .atMost(START_LIMIT)
        .pollInterval(200, TimeUnit.MILLISECONDS)
        .ignoreException(UncheckedIOException.class) // a busy replica may time out
        .until(() ->
            serving.stream().mapToDouble(Site::assigned).sum() >= PARTITIONS
                && serving.stream().allMatch(relay -> assigned(relay) > 0));
  }

  /**
   * Waits until this many records have been parked since {@code before}. The timeout allows for
   * records that first overflow to the queue.
   */
  public void awaitParked(Counters before, int records) {
    Awaitility.await("all records are parked")
        .atMost(PARK_TIMEOUT)
        .untilAsserted(() -> {
          Counters counted = Counters.of(running()).since(before);
          if (counted.parked() != records) {
            throw new AssertionError(records + " should be parked:" + counted.report());
          }
        });
  }

  private static double assigned(RelayProcess relay) {
    return Counters.of(List.of(relay)).sum("delayline_partitions_assigned");
  }

  /** Stops all running replicas with SIGTERM. */
  @Override
  public void close() {
    try (queue;
        rows) {
      relays.forEach(RelayProcess::requestStop);
      relays.stream().filter(RelayProcess::isAlive).forEach(RelayProcess::stop);
    } finally {
      relays.forEach(RelayProcess::close);
    }
  }
}
