package io.delayline.local;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.TopicSetup;
import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.app.KafkaAdapters;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.config.ConfigSources;
import io.delayline.local.emulator.DynamoDbEmulator;
import io.delayline.local.emulator.SqsEmulator;
import io.delayline.local.process.ProcessReaper;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * The local environment: a Kafka broker, SQS and DynamoDB emulators, and the topics, queues and
 * table that a relay needs. Relays run as separate processes, configured with {@link
 * #environment()}.
 *
 * <p>{@link #setUp} creates the delay and dead-letter topics, so their settings are defined in one
 * place.
 */
public final class World implements AutoCloseable {
  /** The topic that delayed records are written to. */
  public static final String DELAY_TOPIC = "delay";

  /** The standard queue that records wait in. */
  public static final String DELAY_QUEUE = "delayline-delay";

  /** The FIFO queue that ticks travel in. */
  public static final String TICK_QUEUE = "delayline-ticks.fifo";

  /** The table of parked records. */
  public static final String TABLE = "delayline";

  private static final String KAFKA_DATA = "kafka";

  private final Path directory;
  private final @Nullable KafkaBroker kafka;
  private final String bootstrap;
  private final AwsApi sqs;
  private final AwsApi dynamo;
  private final ProcessReaper reaper = ProcessReaper.start();

  private @Nullable S3Emulator s3;

  private World(
      WorldOptions options,
      @Nullable KafkaBroker kafka,
      String bootstrap,
      AwsApi sqs,
      AwsApi dynamo) {
    this.directory = options.directory();
    this.kafka = kafka;
    this.bootstrap = bootstrap;
    this.sqs = sqs;
    this.dynamo = dynamo;
  }

  /**
   * Starts all services concurrently, waits for them, and creates the queues and the table.
   *
   * @throws IllegalStateException if a service fails to start
   */
  public static World start(WorldOptions options) {
    // Node.js is the only external prerequisite, so check it before starting anything.
    DynamoDbEmulator.requireNodeJs();
    Path log = options.directory().resolve("dynamodb.log");
    return start(
        options,
        () -> SqsEmulator.start(options.sqsPort(), options.startTimeout()),
        () -> DynamoDbEmulator.start(options.dynamoPort(), log));
  }

  /**
   * Like {@link #start(WorldOptions)}, with the caller's AWS services, which {@link #close()}
   * closes. The SQS and DynamoDB ports in the options are ignored.
   */
  public static World start(
      WorldOptions options, Callable<? extends AwsApi> sqs, Callable<? extends AwsApi> dynamo) {
    try (ParallelStarter starting = new ParallelStarter()) {
      Path directory = options.directory();
      Future<KafkaBroker> kafka =
          starting.submit(() -> KafkaBroker.start(directory.resolve(KAFKA_DATA), options.broker()));
      Future<? extends AwsApi> queues = starting.submit(sqs);
      Future<? extends AwsApi> tables = starting.submit(dynamo);
      starting.await();
      KafkaBroker broker = kafka.resultNow();
      return new World(options, broker, broker.bootstrap(), queues.resultNow(), tables.resultNow())
          .createResources();
    }
  }

  /** Like {@link #start(WorldOptions)}, with an existing Kafka cluster instead of a new broker. */
  public static World startWithCluster(WorldOptions options, String bootstrap) {
    DynamoDbEmulator.requireNodeJs();
    Path log = options.directory().resolve("dynamodb.log");
    try (ParallelStarter starting = new ParallelStarter()) {
      Future<? extends AwsApi> queues =
          starting.submit(() -> SqsEmulator.start(options.sqsPort(), options.startTimeout()));
      Future<? extends AwsApi> tables =
          starting.submit(() -> DynamoDbEmulator.start(options.dynamoPort(), log));
      starting.await();
      return new World(options, null, bootstrap, queues.resultNow(), tables.resultNow())
          .createResources();
    }
  }

  private World createResources() {
    try {
      LocalAwsResources.create(queues(), tables());
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  public KafkaBroker kafka() {
    return Objects.requireNonNull(kafka, "This environment uses an existing Kafka cluster");
  }

  /** The address of the broker or of the existing cluster. */
  public String bootstrap() {
    return bootstrap;
  }

  public AwsApi sqs() {
    return sqs;
  }

  public AwsApi dynamo() {
    return dynamo;
  }

  /** Returns the S3 emulator, which starts on the first call. */
  public synchronized S3Emulator s3() {
    if (s3 == null) {
      var starting = new S3Emulator(directory.resolve("s3"));
      starting.start();
      s3 = starting;
    }
    return s3;
  }

  public Queues queues() {
    return new Queues(sqs.endpoint());
  }

  public Tables tables() {
    return new Tables(dynamo.endpoint());
  }

  public Topics topics() {
    return new Topics(bootstrap);
  }

  /** Returns a new mutable map of the environment variables that a relay needs. */
  public Map<String, String> environment() {
    Map<String, String> environment = new HashMap<>();
    environment.put("DELAYLINE_TOPIC", DELAY_TOPIC);
    environment.put("DELAYLINE_DELAY_QUEUE", DELAY_QUEUE);
    environment.put("DELAYLINE_TICK_QUEUE", TICK_QUEUE);
    environment.put("DELAYLINE_TABLE", TABLE);
    environment.put("DELAYLINE_GROUP_ID", "delayline");
    environment.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", bootstrap);
    environment.put("AWS_REGION", SqsEmulator.REGION);
    environment.put("AWS_ENDPOINT_URL_SQS", sqs.endpoint().toString());
    environment.put("AWS_ENDPOINT_URL_DYNAMODB", dynamo.endpoint().toString());
    environment.put("AWS_ACCESS_KEY_ID", LocalAwsClients.DUMMY_KEY);
    environment.put("AWS_SECRET_ACCESS_KEY", LocalAwsClients.DUMMY_KEY);
    return environment;
  }

  /** Creates the relay's missing topics as {@code delayline setup} does, with these overrides. */
  public void setUp(Map<String, String> overrides) {
    Config config =
        new ConfigReader(Runtime.getRuntime().maxMemory(), KafkaSettings::lockReason)
            .read(ConfigSources.load(Optional.empty(), environmentWith(overrides)).settings());
    try (var setup = TopicSetup.open(KafkaAdapters.settings(config), Duration.ofSeconds(30))) {
      setup.run(KafkaAdapters.ownTopics(config), TopicSetupOptions.defaults());
    }
  }

  /**
   * Starts a replica with {@link #environment()} and the given overrides. The replica is killed
   * when this environment closes or this JVM exits for any reason.
   */
  public RelayProcess startRelay(Path jar, String name, Map<String, String> overrides) {
    RelayProcess relay = RelayProcess.start(jar, name, environmentWith(overrides), directory);
    reaper.add(relay.pid());
    relay.whenEnded(() -> reaper.remove(relay.pid()));
    return relay;
  }

  /** As {@link #startRelay}, for {@link RelayProcess#startTraining}. */
  public RelayProcess startTraining(Path jar, Map<String, String> overrides) {
    return RelayProcess.startTraining(jar, environmentWith(overrides), directory);
  }

  private Map<String, String> environmentWith(Map<String, String> overrides) {
    Map<String, String> environment = environment();
    environment.putAll(overrides);
    return environment;
  }

  /**
   * Kills the relays that still run, stops all services and removes Kafka's data; the relays' logs
   * stay.
   */
  @Override
  public void close() {
    try (var _ = s3;
        dynamo;
        sqs;
        reaper) {
      if (kafka != null) {
        kafka.close();
      }
    } finally {
      Directories.delete(directory.resolve(KAFKA_DATA));
    }
  }
}
