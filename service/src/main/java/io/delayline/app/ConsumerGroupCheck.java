package io.delayline.app;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.config.Config;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps the name under which an earlier release has committed the group's offsets. */
public final class ConsumerGroupCheck {
  private ConsumerGroupCheck() {}

  /**
   * Returns the group to use. If an earlier release read the name differently, and has committed
   * offsets under it, that name is kept. Calls Kafka only if there can be such a name.
   *
   * @throws ServiceUnavailableException if Kafka is unavailable
   */
  public static String resolveGroupId(Config config, Consumer<String> warnings) {
    Config.TopicSettings topics = config.topics();
    Optional<String> kept =
        topics.earlierGroupIds().stream()
            .filter(group ->
                ConsumerGroupLag.hasOffsets(
                    KafkaAdapters.settings(config),
                    group,
                    topics.delayTopics(),
                    KafkaAdapters.ADMIN_TIMEOUT))
            .findFirst();
    kept.ifPresent(group -> warnings.accept(keptGroupWarning(group, topics)));
    return kept.orElse(topics.groupId());
  }

  private static String keptGroupWarning(String group, Config.TopicSettings topics) {
    String kept = PrintableText.quoted(group);
    String meant = PrintableText.quoted(topics.groupId());
    return topics.quotedGroupId().filter(group::equals).isPresent()
        ? "DELAYLINE_GROUP_ID keeps its quotes, because the consumer group %s has committed offsets under the quoted name. Before you remove the quotes, stop all replicas and copy the offsets to %s."
            .formatted(kept, meant)
        : "DELAYLINE_GROUP_ID stands for the consumer group %s, because a release without a locale has committed offsets under that name. To use %s, stop all replicas, copy the offsets to it, and delete the old group."
            .formatted(kept, meant);
  }
}
