package io.delayline.ops.client;

import io.delayline.adapter.aws.dynamodb.DynamoClients;
import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.s3.S3ObjectStore;
import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.app.ConsumerGroupCheck;
import io.delayline.app.KafkaAdapters;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.config.ConfigSources;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.RecordOrigin;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Lazy;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.settings.ReplicaRules;
import io.delayline.ops.fact.settings.SettingsHistory;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.fact.stored.SliceLocator;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.RecordWriter;
import io.delayline.ops.source.TopicAdmin;
import io.delayline.ops.source.TopicScanner;
import io.delayline.ops.source.table.BulkCaller;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.DynamoTableMaintenance;
import io.delayline.ops.source.table.Table;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.order.RecordPosition;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Access to a deployment's table, bucket and Kafka cluster, configured by the relay's own settings.
 * Thread-safe.
 */
public final class DeploymentClient implements AutoCloseable {
  /** Disables the heap-dependent setting checks, which apply only to replicas. */
  private static final long UNLIMITED_HEAP = 1L << 50;

  private static final String BOOTSTRAP_SERVERS = "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS";

  private final Map<String, String> settings;
  private final Config config;
  private final Lazy<InstallationPorts> installation;
  private final Lazy<SettingsTimeline> timeline = new Lazy<>(this::readTimeline);
  private final RecordDecoder decoder;
  private final ClockSkewMonitor clock;
  private final MeterRegistry metrics = new SimpleMeterRegistry();
  private @Nullable DynamoClients clients;
  private @Nullable SqsClients sqs;
  private @Nullable DynamoStores table;
  private @Nullable S3ObjectStore objects;
  private Supplier<SettingsHistory> history = () -> SettingsHistory.read(table().journal());
  private volatile @Nullable Withdrawals shared;

  /** Is set in a client that already has the replicas' rules. */
  private @Nullable Set<String> deadLetterTopics;

  private DeploymentClient(Map<String, String> settings, Config config) {
    this.settings = Map.copyOf(settings);
    this.config = config;
    this.installation = new Lazy<>(() -> InstallationPorts.open(CommandSettings.of(settings)));
    this.decoder = config.recordDecoder().withLongestHorizon();
    this.clock = config.newSkewMonitor();
  }

  /**
   * Reads the settings without connecting. Kafka's address is optional, because table queries do
   * not need it.
   *
   * @throws ConfigurationException if a setting is invalid
   */
  public static DeploymentClient create(@Nullable Path file, Map<String, String> environment) {
    return create(ConfigSources.load(Optional.ofNullable(file), environment));
  }

  /** Like {@link #create(Path, Map)}, for sources that are already loaded. */
  public static DeploymentClient create(ConfigSources sources) {
    sources.configureAwsSdk();
    return new DeploymentClient(sources.settings(), readConfig(sources.settings()));
  }

  /** Validates settings as a command does. Throws as {@link #create(Path, Map)} does. */
  public static Config readConfig(Map<String, String> settings) {
    Map<String, String> values = new TreeMap<>(settings);
    values.putIfAbsent(BOOTSTRAP_SERVERS, "unknown:9092");
    return new ConfigReader(UNLIMITED_HEAP, KafkaSettings::lockReason).read(values);
  }

  /** Returns the ports of the same installation. They are closed with this client. */
  public InstallationPorts ports() {
    return installation.get();
  }

  /** The values that {@link #config} was read from, by variable name. */
  public Map<String, String> settings() {
    return settings;
  }

  public Config config() {
    return config;
  }

  /**
   * Returns a client for the same resources, with other rules for records and cancellation. The new
   * client shares this client's table if the table is open, so close the new client first.
   */
  public synchronized DeploymentClient withRulesOf(Config other) {
    var merged =
        new Config(
            config.topics(),
            other.rules(),
            config.shortDelay(),
            config.burst(),
            config.parking(),
            config.tier(),
            other.cancellation(),
            config.inFlight(),
            config.service(),
            config.metrics(),
            config.scaling(),
            config.kafka(),
            config.recordedValues());
    var copy = new DeploymentClient(settings, merged);
    copy.table = table;
    copy.deadLetterTopics = new TreeSet<>(config.deadLetterTopics());
    copy.deadLetterTopics.addAll(merged.deadLetterTopics());
    copy.history = new Lazy<>(history);
    return copy;
  }

  /**
   * Returns the dead-letter topics of these settings, and those of the replicas' retry policies if
   * the table can be read.
   */
  public Set<String> deadLetterTopics() {
    if (deadLetterTopics != null) {
      return deadLetterTopics;
    }
    try (var rules = ReplicaRules.read(this)) {
      return rules.client().deadLetterTopics();
    }
  }

  /** Returns the replicas' consumer group, which keeps a quoted name if it has offsets under it. */
  public String groupId() {
    return ConsumerGroupCheck.resolveGroupId(config, _ -> {});
  }

  /**
   * Returns the Kafka client settings.
   *
   * @throws ConfigurationException if no bootstrap servers are configured
   */
  public KafkaSettings kafka() {
    if (!settings.containsKey(BOOTSTRAP_SERVERS)) {
      throw new ConfigurationException(
          BOOTSTRAP_SERVERS
              + " is not set, and no local environment is in use. Start the command with"
              + " --bootstrap or --config, or start a local environment with 'delayline dev'.");
    }
    return KafkaAdapters.settings(config);
  }

  /** Opens an admin client, which the caller must close. */
  public TopicAdmin topics() {
    return new TopicAdmin(kafka());
  }

  /** Like {@link #topics}, for a sender, who may have configured only a producer's credentials. */
  public TopicAdmin topicsAsProducer() {
    KafkaSettings kafka = kafka();
    return new TopicAdmin(new KafkaSettings(kafka.common(), Map.of(), Map.of(), kafka.producer()));
  }

  /**
   * Opens the table on first use.
   *
   * @throws ConfigurationException if the table is missing or access is denied
   * @throws ServiceUnavailableException if DynamoDB is unavailable
   */
  public synchronized DynamoStores table() {
    if (table == null) {
      table = table(config.parking().table());
    }
    return table;
  }

  /** Makes the table's calls outlast an outage of minutes, for a command that may run for hours. */
  public synchronized void outlastOutages() {
    table =
        DynamoStores.open(clients(), config.parking().table(), metrics)
            .through(() -> new BulkCaller(BulkRetrier.SHARED));
  }

  /** Like {@link #table()}, for any table. */
  public DynamoStores table(String name) {
    return DynamoStores.open(clients(), name, metrics).withRetries();
  }

  public synchronized DelayQueue delayQueue() {
    if (sqs == null) {
      sqs = SqsClients.create(clock, /* maxPolls= */ 0, ConcurrentReads.MAX_READS);
    }
    return SqsDelayQueue.open(sqs, config.shortDelay().delayQueue(), metrics);
  }

  public TableMaintenance maintenance(String tableName) {
    return new DynamoTableMaintenance(clients(), tableName, metrics);
  }

  private synchronized DynamoClients clients() {
    if (clients == null) {
      clients = DynamoClients.create(clock, ConcurrentReads.MAX_READS);
    }
    return clients;
  }

  /** Returns the meters that count this client's DynamoDB calls and capacity units. */
  public MeterRegistry metrics() {
    return metrics;
  }

  public StoredMessages rows() {
    return new StoredMessages(table().parkedStore(), new BundleReader(this::objects));
  }

  /** Returns empty if the deployment has no S3 tier. */
  public Optional<SliceLocator> slices() {
    return config.tier().bucket().map(_ -> new SliceLocator(rows(), sliceSchedule(config)));
  }

  /** Returns the windows into which the S3 tier divides due times under these settings. */
  public static SliceSchedule sliceSchedule(Config config) {
    return new SliceSchedule(config.shortDelay().limits(), InstantSource.system());
  }

  public synchronized ObjectStore objects() {
    if (objects == null) {
      objects = S3ObjectStore.create(clock, metrics);
    }
    return objects;
  }

  /** Reads one Kafka record; empty if its topic has none at this position. */
  public Optional<SourceRecord> readRecord(RecordOrigin position) {
    try (var consumer = OperatorClients.consumer(kafka())) {
      return new TopicScanner(consumer, position.topic())
          .readAt(position.partition(), position.offset());
    }
  }

  /**
   * Visits the records of every delay topic since a time. Throws as {@link TopicScanner} does.
   *
   * @param limit applies to each topic
   * @return whether every record was visited
   */
  public boolean scanDelayTopics(
      Instant since, TopicScanner.ScanLimit limit, Consumer<SourceRecord> visitor) {
    return TopicScanner.scan(
        kafka(),
        config.topics().delayTopics(),
        Optional.of(since),
        limit,
        record -> {
          visitor.accept(record);
          return true;
        });
  }

  /**
   * Writes at least one record, waits for all acknowledgements, and returns where each one is.
   *
   * @throws ServiceUnavailableException if a write fails; the others may have succeeded
   */
  public List<RecordPosition> produce(List<ProducerRecord<byte[], byte[]>> records) {
    try (var producer = OperatorClients.producer(kafka())) {
      return RecordWriter.write(producer, records).stream()
          .map(each ->
              new RecordPosition(
                  Instant.ofEpochMilli(each.timestamp()),
                  new RecordOrigin(each.topic(), each.partition(), each.offset())))
          .toList();
    }
  }

  /**
   * Decodes a delay topic record as a replica did, whose horizon may have been longer, and which
   * may have accepted requests that the replicas now reject.
   */
  public DecodedRecord decode(SourceRecord record) {
    DecodedRecord decoded = decoder.decode(record, record.timestamp());
    return decoded instanceof DecodedRecord.Rejected
        ? history.get().decode(record).orElse(decoded)
        : decoded;
  }

  /** Returns a reader for one page or one poll. */
  public IdStateReader ids(Duration scanTime) {
    var records = new IdRecords(ports().cluster(), timeline.get());
    return new IdStateReader(asTable(), arrivals(), records, InstantSource.system(), scanTime);
  }

  private SettingsTimeline readTimeline() {
    return SettingsTimeline.read(asTable(), ports().own(), config.topics().delayTopics());
  }

  public SettingsHistory settingsHistory() {
    return history.get();
  }

  /** Returns a query for one page or one poll. */
  public Withdrawals arrivals() {
    Withdrawals reads = shared;
    return reads != null ? reads : Withdrawals.forFew(asTable(), InstantSource.system());
  }

  /** Opens the table, and returns it as a port that shares this client's connections. */
  public Table asTable() {
    DynamoStores stores = table();
    return new Table() {
      @Override
      public boolean isConfigured() {
        return true;
      }

      @Override
      public DynamoStores stores() {
        return stores;
      }

      @Override
      public CheckpointStore checkpoints() {
        return checkpointStore();
      }

      @Override
      public TableMaintenance maintenance() {
        return DeploymentClient.this.maintenance(stores.name());
      }

      @Override
      public ObjectStore objects() {
        return DeploymentClient.this.objects();
      }

      @Override
      public Table outlastingOutages() {
        outlastOutages();
        return asTable();
      }
    };
  }

  /**
   * Returns a target's cancel watermark. The markers of earlier seconds are final in a later {@link
   * #arrivals}.
   */
  public long cancelWatermark(String target) {
    return arrivals().cancelWatermark(target);
  }

  /**
   * Returns a client for looking up thousands of messages. Its {@link #arrivals} share their reads,
   * and so miss later cancels until {@link #renewMarkerSnapshot}. Close it before this client.
   */
  public DeploymentClient withMarkerSnapshot() {
    Withdrawals reads = Withdrawals.forMany(asTable(), InstantSource.system());
    DeploymentClient copy = withRulesOf(config);
    copy.shared = reads;
    return copy;
  }

  /** Makes {@link #arrivals} see all cancels up to now. No lookup may be under way. */
  public void renewMarkerSnapshot() {
    arrivals().renew();
  }

  /** Returns the checkpoint store, with the plausibility checks that replicas apply. */
  public CheckpointStore checkpointStore() {
    return config.validating(table().checkpoints(), InstantSource.system(), clock);
  }

  /**
   * Returns promotion progress, or empty if the table has no frontier.
   *
   * @throws io.delayline.relay.checkpoint.InvalidCheckpointException if the frontier is invalid
   */
  public Optional<PromotionProgress> progress() {
    return PromotionProgress.read(checkpointStore(), config, Instant.now());
  }

  @Override
  public synchronized void close() {
    installation.ifPresent(InstallationPorts::close);
    if (clients != null) {
      clients.close();
    }
    if (sqs != null) {
      sqs.close();
    }
    if (objects != null) {
      objects.close();
    }
  }
}
