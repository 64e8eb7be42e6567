package io.delayline.app;

import static java.util.stream.Collectors.groupingBy;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.config.Config;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Guards against an accidental change of consumer group, which delivers every record again. */
public final class ConsumerGroupCheck {
  private static final Logger log = LoggerFactory.getLogger(ConsumerGroupCheck.class);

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
                    ServiceAdapters.ADMIN_TIMEOUT))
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

  /** Warns of each delay topic that has records but no offsets, although the table is in use. */
  static List<String> newGroupWarnings(Config config, String group, CheckpointStore checkpoints) {
    try {
      if (checkpoints.frontier().isEmpty()) {
        return List.of();
      }
      List<PartitionLag> partitions =
          ConsumerGroupLag.of(
              KafkaAdapters.settings(config),
              group,
              config.topics().delayTopics(),
              ServiceAdapters.ADMIN_TIMEOUT);
      return partitions.stream().collect(groupingBy(PartitionLag::topic)).entrySet().stream()
          .filter(topic -> isUnread(topic.getValue()))
          .map(topic ->
              "Consumer group %s has no committed offsets for topic %s, but table %s is already in use. The group reads the topic from the beginning, so records that another group has read are delivered again. If the group was not meant to change, correct DELAYLINE_GROUP_ID. If its offsets have expired, run 'delayline recover' before a replica starts."
                  .formatted(PrintableText.quoted(group), topic.getKey(), config.parking().table()))
          .toList();
    } catch (ServiceUnavailableException e) {
      log.debug("Skipped the check for a new consumer group", e); // other checks report the cause
      return List.of();
    }
  }

  private static boolean isUnread(List<PartitionLag> partitions) {
    return partitions.stream().allMatch(partition -> partition.committed().isEmpty())
        && partitions.stream().anyMatch(partition -> partition.lag() > 0);
  }
}
