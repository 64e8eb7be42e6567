package io.delayline.app;

import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.runtime.ConfigurationException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that describe the topics to create. */
public final class TopicSetupArguments {
  /** A sanity limit, far above practical partition counts. */
  private static final int MAX_PARTITIONS = 100_000;

  @Option(
      names = "--partitions",
      paramLabel = "N",
      description = "Partitions of a delay topic, from 1. Default: 64.")
  private @Nullable String partitions;

  @Option(
      names = "--dead-letter-partitions",
      paramLabel = "N",
      description = "Partitions of a dead-letter or events topic, from 1. Default: 8.")
  private @Nullable String deadLetters;

  @Option(
      names = "--replication",
      paramLabel = "N",
      description = "The replication factor, from 1. Default: the cluster's.")
  private @Nullable String replication;

  @Option(
      names = "--topic-config",
      paramLabel = "NAME=VALUE",
      description =
          "A Kafka topic setting, such as min.insync.replicas=2. Repeatable. Delay topics get"
              + " LogAppendTime; for a mirror or an outbox, set message.timestamp.type=CreateTime.")
  private Map<String, String> topicConfig = Map.of();

  /** Throws {@link ConfigurationException} if a number is out of range. */
  public TopicSetupOptions toOptions() {
    TopicSetupOptions defaults = TopicSetupOptions.defaults();
    return new TopicSetupOptions(
        partitions == null
            ? defaults.delayPartitions()
            : RelayCli.number("--partitions", partitions, MAX_PARTITIONS),
        deadLetters == null
            ? defaults.deadLetterPartitions()
            : RelayCli.number("--dead-letter-partitions", deadLetters, MAX_PARTITIONS),
        replication == null
            ? defaults.replication()
            : (short) RelayCli.number("--replication", replication, Short.MAX_VALUE),
        defaults.maxMessageBytes(),
        topicConfig,
        defaults.logAppendTime());
  }

  void requireAbsent() {
    if (partitions != null || replication != null || !topicConfig.isEmpty()) {
      throw new ConfigurationException(
          "--partitions, --replication and --topic-config are allowed with --setup only.");
    }
    if (deadLetters != null) {
      throw new ConfigurationException("--dead-letter-partitions is allowed with --setup only.");
    }
  }
}
