package io.delayline.app;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.sqs.SqsDelayQueue;
import io.delayline.adapter.aws.sqs.SqsQueueSettingsReader;
import io.delayline.adapter.aws.sqs.SqsTickQueue;
import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.ClusterPin;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.adapter.kafka.producer.KafkaDeadLetterSink;
import io.delayline.adapter.kafka.producer.KafkaEmitter;
import io.delayline.config.Config;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.installation.Admission;
import io.delayline.feature.installation.Installation;
import io.delayline.feature.installation.OffsetGuard;
import io.delayline.feature.installation.TopicMonitor;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.StartupConnector;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connected Kafka and AWS adapters of a replica.
 *
 * @param config the effective settings, which the table has recorded
 */
record ServiceAdapters(
    Config config,
    AwsResources aws,
    SqsDelayQueue queue,
    Optional<SqsDelayQueue> burstQueue,
    SqsTickQueue ticks,
    DynamoStores table,
    KafkaAdapters kafka,
    OffsetGuard offsets,
    ClockSkewMonitor clock) {
  private static final Logger log = LoggerFactory.getLogger(ServiceAdapters.class);

  /**
   * Opens all clients and waits until the queues, the table and the topics are reachable, and are
   * known not to be another installation's. Returns empty if a stop is requested first.
   *
   * @throws io.delayline.runtime.ConfigurationException if retrying cannot help
   */
  static Optional<ServiceAdapters> open(
      Config config,
      ReplicaTelemetry telemetry,
      StartupConnector connector,
      ReplicaLifecycle lifecycle,
      Host host)
      throws InterruptedException {
    Optional<String> group = awaitGroupId(config, connector);
    if (group.isEmpty()) {
      return Optional.empty();
    }
    MeterRegistry registry = telemetry.registry();
    KafkaAdapters kafka =
        KafkaAdapters.open(
            config, group.get(), telemetry.server().port(), new ClusterPin(lifecycle::fail));
    KafkaAdapters.warnings(config).forEach(warning -> log.warn("{}", warning));
    ClockSkewMonitor clock = config.newSkewMonitor();
    AwsResources aws = AwsResources.create(clock, config, registry);
    Optional<SqsDelayQueue> queue = connector.connect("SQS", aws::delayQueue);
    Optional<SqsDelayQueue> burstQueue =
        config.burst().queue().isPresent()
            ? connector.connect("SQS", aws::burstQueue)
            : Optional.empty();
    Optional<SqsTickQueue> ticks = connector.connect("SQS", aws::tickQueue);
    Optional<DynamoStores> table = connector.connect("DynamoDB", aws::table);
    // No connection is made after a stop request, so if the last one succeeds, all have.
    ClusterAdmin admin = kafka.topics().admin().withTimeout(KafkaAdapters.ADMIN_TIMEOUT);
    Optional<Installation> own =
        table.map(stores -> InstallationFactory.create(config, group.get(), aws, stores, admin));
    Supplier<SettingsResolver> resolver =
        () -> InstallationFactory.settingsResolver(table.orElseThrow());
    var admission = new Admission(config.service().refusesSharedResources(), lifecycle, host);
    // The first result is not recorded, because a replica that is refused must leave no trace.
    Optional<OffsetGuard> admitted =
        own.isPresent()
                && connector.connect("DynamoDB", () -> resolver.get().resolve(config)).isPresent()
            ? admit(config, own.get(), admin, aws, connector, admission)
            : Optional.empty();
    Optional<Config> effective =
        admitted.isPresent()
            ? connector.connect(
                "DynamoDB", () -> resolver.get().resolveAndRecord(config, host.wall()))
            : Optional.empty();
    if (effective.isEmpty()) {
      kafka.closeUnused();
      aws.close();
      return Optional.empty();
    }
    log.info("Running with {}", SettingsResolver.describe(effective.get()));
    if (effective.get().cancellation().mode().honoursMarkers()
        != config.cancellation().mode().honoursMarkers()) {
      kafka = kafka.withSource(effective.get(), group.get(), telemetry.server().port());
    }
    Gauge.builder(MeterNames.KAFKA_LAG, kafka.source()::lag).register(registry);
    kafka.source().hold(admitted.orElseThrow()::holds);
    return Optional.of(
        new ServiceAdapters(
            effective.get(),
            aws,
            queue.get(),
            burstQueue,
            ticks.get(),
            table.get(),
            kafka,
            admitted.get(),
            clock));
  }

  private static Optional<OffsetGuard> admit(
      Config config,
      Installation own,
      ClusterAdmin admin,
      AwsResources aws,
      StartupConnector connector,
      Admission admission)
      throws InterruptedException {
    Host host = admission.host();
    var topics = new TopicValidator(admin, KafkaAdapters.settings(config));
    Optional<TopicMonitor> admitted =
        connector.connect(
            "Kafka",
            () ->
                admission.admitTopics(
                    InstallationFactory.topicCheck(config, own, host.wall()),
                    () -> topics.run(KafkaAdapters.ownTopics(config)).faults(),
                    () -> KafkaAdapters.createTimeWarnings(config, topics)));
    return admitted.isPresent()
        ? admission.admit(own, InstallationFactory.removedTopicCheck(own, aws.objects(), host))
        : Optional.empty();
  }

  private static Optional<String> awaitGroupId(Config config, StartupConnector connector)
      throws InterruptedException {
    return config.topics().earlierGroupIds().isEmpty()
        ? Optional.of(config.topics().groupId())
        : connector.connect("Kafka", () -> ConsumerGroupCheck.resolveGroupId(config, log::warn));
  }

  ServicePorts ports() {
    Map<String, String> urls = new HashMap<>();
    urls.put(config.shortDelay().delayQueue(), queue.url());
    urls.put(config.parking().tickQueue(), ticks.url());
    burstQueue.ifPresent(burst -> urls.put(config.burst().queue().orElseThrow(), burst.url()));
    return new ServicePorts(
        kafka.source(),
        kafka.reader(),
        queue,
        burstQueue.map(DelayQueue.class::cast),
        new KafkaEmitter(kafka.targets(), config.kafka().partitioners()),
        new KafkaDeadLetterSink(kafka.deadLetters(), config.topics().inOrder()),
        kafka.topics(),
        table.parkedStore(),
        table.chunkStore(),
        aws.objects(),
        table.markerStore(),
        table.idIndex(),
        kafka.eventSink(config),
        table.checkpoints(),
        table.backlog(),
        table.purges(),
        table.journal(),
        new SqsQueueSettingsReader(aws.sqs(), urls, aws.registry()),
        ticks,
        clock,
        kafka::closeSenders,
        this::closeClients);
  }

  /** Closes the clients other than the producers and the group consumer. */
  private void closeClients(Duration timeout) {
    offsets.checkAndRecord(); // The last commit may have been a topic's first.
    kafka.reader().close();
    kafka.topics().close();
    aws.close();
  }
}
