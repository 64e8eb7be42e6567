package io.delayline.feature.installation;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.Route;
import io.delayline.model.TopicPatterns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The settings that decide where an installation keeps its messages, and whether it can read them.
 *
 * @param group the consumer group, without the quotes that its setting may have
 * @param topicTargets the allow-list of each delay topic; empty if they have none
 * @param readsMarkers whether replicas honour cancels
 */
public record InstallationSettings(
    String group,
    Set<String> delayTopics,
    Map<String, TopicPatterns> topicTargets,
    Duration horizon,
    String delayQueue,
    Optional<String> burstQueue,
    String tickQueue,
    Optional<String> bucket,
    boolean readsMarkers,
    Duration tickPeriod,
    Route.Limits limits) {

  /** A queue's name or URL, and the variable that sets it. */
  record QueueSetting(String variable, String queue) {
    String name() {
      return JournalEntry.QueueSettings.nameOf(queue);
    }
  }

  /** The queues in which messages wait. */
  List<QueueSetting> messageQueues() {
    return Stream.concat(
            Stream.of(new QueueSetting("DELAYLINE_DELAY_QUEUE", delayQueue)),
            burstQueue.map(queue -> new QueueSetting("DELAYLINE_BURST_QUEUE", queue)).stream())
        .toList();
  }

  List<QueueSetting> queues() {
    var ticks = new QueueSetting("DELAYLINE_TICK_QUEUE", tickQueue);
    return Stream.concat(messageQueues().stream(), Stream.of(ticks)).toList();
  }

  boolean hasQueue(QueueSetting queue) {
    return queues().stream().anyMatch(each -> each.name().equals(queue.name()));
  }
}
