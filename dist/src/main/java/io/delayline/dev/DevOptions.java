package io.delayline.dev;

import io.delayline.config.Config;
import io.delayline.ops.base.TopicSpec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a local environment consists of.
 *
 * @param cluster empty to start a broker
 * @param topics the target topics that the user named
 * @param demo whether to send the demo records
 */
record DevOptions(
    Optional<ExistingCluster> cluster,
    List<TopicSpec> topics,
    boolean demo,
    boolean s3,
    TimingProfile profile) {
  DevOptions {
    Map<String, Integer> partitions = new HashMap<>();
    for (TopicSpec topic : topics) {
      if (partitions.computeIfAbsent(topic.name(), _ -> topic.partitions()) != topic.partitions()) {
        throw new IllegalArgumentException(
            "--topic names %s twice with different partition counts. Remove one."
                .formatted(topic.name()));
      }
    }
    topics = topics.stream().distinct().toList();
  }

  /** Refuses a target that is one of the relay's delay topics or their dead-letter topics. */
  void requireTargetsOutside(Config.TopicSettings relay) {
    for (TopicSpec topic : topics) {
      if (relay.delayTopics().contains(topic.name())
          || relay.deadLetterTopics().contains(topic.name())) {
        throw new IllegalArgumentException(
            "Topic %s belongs to the relay and cannot be a target. Give --topic a topic that your application reads."
                .formatted(topic.name()));
      }
    }
  }

  /** The demo topics that the user did not name. An existing cluster gets none. */
  List<String> demoTopics() {
    return DemoRecords.TARGETS.stream()
        .filter(name -> cluster.isEmpty() && topics.stream().noneMatch(t -> t.name().equals(name)))
        .toList();
  }

  /** The names of all target topics, the user's first. */
  List<String> targets() {
    return Stream.concat(topics.stream().map(TopicSpec::name), demoTopics().stream()).toList();
  }
}
