package io.delayline.ops.console;

import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import java.time.Duration;
import java.util.List;

/** The existing topics that the relay may deliver to, as suggestions for input fields. */
record TargetTopics(List<String> topics) {
  private static final int MAX_TOPICS = 2_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  static TargetTopics read(DeploymentClient client) {
    var delayTopics = new DelayTopicSelector(client.config());
    try (var consumer = OperatorClients.consumer(client.kafka())) {
      return new TargetTopics(
          consumer.listTopics(TIMEOUT).keySet().stream()
              .filter(topic -> delayTopics.rejection(topic).isEmpty())
              .sorted()
              .limit(MAX_TOPICS)
              .toList());
    }
  }
}
