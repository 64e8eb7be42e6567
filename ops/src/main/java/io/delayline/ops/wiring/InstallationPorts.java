package io.delayline.ops.wiring;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.app.ConsumerGroupCheck;
import io.delayline.config.Config;
import io.delayline.config.ConfigSources;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.IntakeWait;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.HttpReplicas;
import io.delayline.ops.source.KafkaCluster;
import io.delayline.ops.source.QueueDepthReader;
import io.delayline.ops.source.Replicas;
import io.delayline.ops.source.table.AwsClients;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The ports of one installation. Only the wiring hands them out; a query or an action gets the
 * ports and facts that it needs in its constructor.
 *
 * @param producerCluster the cluster as a sender sees it, who may have only a producer's
 *     credentials
 * @param tables opens a table by its name
 * @param host the clocks, on which a command also waits
 * @param resources releases the connections
 */
public record InstallationPorts(
    CommandSettings own,
    Cluster cluster,
    Cluster producerCluster,
    Table table,
    Function<String, Table> tables,
    Supplier<DelayQueue> delayQueue,
    QueueDepthReader queueDepths,
    Replicas replicas,
    Host host,
    MeterRegistry metrics,
    List<Runnable> resources)
    implements AutoCloseable {

  /**
   * Reads the settings, and connects to nothing yet.
   *
   * @throws ConfigurationException if a setting is invalid
   */
  public static InstallationPorts open(ConfigSources sources) {
    sources.configureAwsSdk();
    return open(CommandSettings.of(sources.settings()));
  }

  /** Like the other method, for these variables. */
  public static InstallationPorts open(Map<String, String> environment) {
    return open(ConfigSources.load(Optional.empty(), environment));
  }

  /** Like the other method, if the AWS SDK is already configured. */
  public static InstallationPorts open(CommandSettings own) {
    Config config = own.config();
    Supplier<String> group = () -> ConsumerGroupCheck.resolveGroupId(config, _ -> {});
    int port = config.service().httpPort();
    var cluster = new KafkaCluster(own::kafka, group, port);
    var producerCluster = new KafkaCluster(() -> asProducer(own.kafka()), group, port);
    var aws = new AwsClients(config);
    var replicas = new HttpReplicas();
    return new InstallationPorts(
        own,
        cluster,
        producerCluster,
        aws.table(config.parking().table()),
        aws::table,
        aws::delayQueue,
        new QueueDepthReader(config, aws::depthOf),
        replicas,
        Host.real(),
        aws.metrics(),
        List.of(cluster::close, producerCluster::close, aws::close, replicas::close));
  }

  private static KafkaSettings asProducer(KafkaSettings kafka) {
    return new KafkaSettings(kafka.common(), Map.of(), Map.of(), kafka.producer());
  }

  public InstantSource wall() {
    return host.wall();
  }

  public IntakeWait intakeWait() {
    return new IntakeWait(cluster, own.config().topics().delayTopics(), host);
  }

  /** Reads the replicas' settings. */
  public SettingsTimeline readSettings() {
    return SettingsTimeline.read(table, own, own.config().topics().delayTopics());
  }

  @Override
  public void close() {
    resources.forEach(Runnable::run);
  }
}
