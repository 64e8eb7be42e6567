package io.delayline.ops.cli;

import io.delayline.ops.base.TopicSpec;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.wiring.InstallationPorts;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code delayline add-topic}: creates target topics. */
@Command(
    name = "add-topic",
    description =
        "Creates target topics, for example in a running local environment. An existing topic is"
            + " not changed.%n",
    footer = {
      "",
      "Examples:",
      "  delayline add-topic payments",
      "  delayline add-topic payments:12 refunds:1",
      "",
      "Exit codes: 0 the topics exist, 1 failure, 2 invalid usage."
    })
final class AddTopicCommand implements Callable<Integer> {
  @Parameters(
      arity = "1..*",
      paramLabel = "NAME[:PARTITIONS]",
      description = "A topic to create. Default partitions: " + TopicSpec.DEFAULT_PARTITIONS + ".")
  private List<String> topics = List.of();

  @Option(
      names = "--topic-config",
      paramLabel = "NAME=VALUE",
      description =
          "A Kafka topic setting, such as message.timestamp.type=LogAppendTime. Repeatable.")
  private Map<String, String> topicConfig = Map.of();

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() {
    List<TopicSpec> specs = topics.stream().map(TopicSpec::parse).toList();
    try (var _ = ProgressReporter.start("Creating topics");
        InstallationPorts ports = connection.open()) {
      for (TopicSpec spec : specs) {
        boolean created = ports.cluster().create(spec, topicConfig);
        int count =
            created ? spec.partitions() : ports.cluster().partitionCount(spec.name()).orElse(0);
        System.out.printf(
            created ? "Created topic %s with %s.%n" : "Topic %s already exists with %s.%n",
            spec.name(),
            count == 1 ? "1 partition" : count + " partitions");
      }
      return 0;
    }
  }
}
