package io.delayline.ops.console;

import io.delayline.config.Config;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import io.delayline.ops.source.Cluster;
import java.util.List;

/** The existing topics that the relay may deliver to, as suggestions for input fields. */
record TargetTopics(List<String> topics) {
  private static final int MAX_TOPICS = 2_000;

  static TargetTopics read(Cluster cluster, Config config) {
    var delayTopics = new DelayTopicSelector(config);
    return new TargetTopics(
        cluster.topicNames().stream()
            .filter(topic -> delayTopics.rejection(topic).isEmpty())
            .sorted()
            .limit(MAX_TOPICS)
            .toList());
  }
}
