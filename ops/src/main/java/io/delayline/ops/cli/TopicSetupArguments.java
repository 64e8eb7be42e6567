package io.delayline.ops.cli;

import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.model.PrintableText;
import io.delayline.model.WholeNumberParser;
import io.delayline.runtime.ConfigurationException;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options that describe the topics to create. */
final class TopicSetupArguments {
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
  TopicSetupOptions toOptions() {
    TopicSetupOptions defaults = TopicSetupOptions.defaults();
    return new TopicSetupOptions(
        partitions == null
            ? defaults.delayPartitions()
            : number("--partitions", partitions, MAX_PARTITIONS),
        deadLetters == null
            ? defaults.deadLetterPartitions()
            : number("--dead-letter-partitions", deadLetters, MAX_PARTITIONS),
        replication == null
            ? defaults.replication()
            : (short) number("--replication", replication, Short.MAX_VALUE),
        defaults.maxMessageBytes(),
        topicConfig,
        defaults.logAppendTime());
  }

  private static int number(String option, String text, int max) {
    return (int)
        WholeNumberParser.parse(text).stream()
            .filter(number -> number >= 1 && number <= max)
            .findFirst()
            .orElseThrow(() ->
                new ConfigurationException(
                    "%s is %s; allowed: 1 to %d."
                        .formatted(option, PrintableText.quoted(text), max)));
  }
}
