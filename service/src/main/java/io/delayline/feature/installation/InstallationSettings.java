package io.delayline.feature.installation;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.Route;
import io.delayline.model.TopicPatterns;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The settings that decide where an installation keeps its messages, and whether it can read them.
 *
 * @param group the consumer group, without the quotes that its setting may have
 * @param topicTargets the allow-list of each delay topic; empty if they have none
 * @param ttlGrace how long the table keeps a message after its due time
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
    boolean writesToBucket,
    Duration ttlGrace,
    Duration tickPeriod,
    Route.Limits limits) {

  private static final String DELAY_QUEUE = "DELAYLINE_DELAY_QUEUE";

  /** A place outside the table in which messages wait. */
  record Resource(Kind kind, String name) {
    enum Kind {
      QUEUE,
      TOPIC,
      BUCKET
    }

    /** The form in the journal. */
    String id() {
      return kind.name().toLowerCase(Locale.ROOT) + ":" + name;
    }

    @Override
    public String toString() {
      return "%s '%s'".formatted(kind.name().toLowerCase(Locale.ROOT), name);
    }
  }

  /** A queue's name or URL, and the variable that sets it. */
  record QueueSetting(String variable, String queue) {
    String name() {
      return JournalEntry.QueueSettings.nameOf(queue);
    }

    boolean isDelayQueue() {
      return variable.equals(DELAY_QUEUE);
    }
  }

  Set<Resource> resources() {
    Set<Resource> all = new LinkedHashSet<>();
    messageQueues().forEach(queue -> all.add(new Resource(Resource.Kind.QUEUE, queue.name())));
    new TreeSet<>(delayTopics).forEach(topic -> all.add(new Resource(Resource.Kind.TOPIC, topic)));
    bucket.ifPresent(name -> all.add(new Resource(Resource.Kind.BUCKET, name)));
    return all;
  }

  /** Returns the setting of a queue that is one of the {@link #resources}. */
  QueueSetting messageQueue(Resource resource) {
    return messageQueues().stream()
        .filter(queue -> queue.name().equals(resource.name()))
        .findFirst()
        .orElseThrow();
  }

  /** The queues in which messages wait. */
  List<QueueSetting> messageQueues() {
    return Stream.concat(
            Stream.of(new QueueSetting(DELAY_QUEUE, delayQueue)),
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
