package io.delayline.feature.installation;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.installation.InstallationTable.RecordedPeriod;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the messages that a change of the settings would leave undelivered, deliver twice, or
 * deliver despite a cancel. Each problem says how to undo the change, and ends when no such message
 * is left. The check changes nothing.
 */
public record ChangeCheck(Installation own, InstantSource wall) {
  /** A former queue or delay topic is examined for as long as SQS can keep a message. */
  private static final Duration FORMER_RESOURCE_AGE = Duration.ofDays(14);

  public Findings run() {
    var findings = new Findings();
    findings.check("the settings have changed", () -> compare(own.table().history(), findings));
    findings.check("messages wait in a former table", () -> checkFormerTable(findings));
    findings.check("another group has read the delay topics", () -> checkFormerGroups(findings));
    findings.check("the Kafka cluster has changed", () -> checkFormerCluster(findings));
    return findings;
  }

  /**
   * Warns if the table was last used with another Kafka cluster. The check cannot tell a planned
   * move from another environment that starts while the table's owner is down.
   */
  private void checkFormerCluster(Findings findings) {
    own.formerCluster()
        .ifPresent(former ->
            findings.warning(
                "The table '%s' was last used with the Kafka cluster %s. Its waiting messages are now delivered to the cluster %s. If that is not meant, correct DELAYLINE_KAFKA_BOOTSTRAP_SERVERS, or DELAYLINE_TABLE and the queues."
                    .formatted(own.table().name(), former, own.groups().clusterId())));
  }

  private void compare(List<RecordedPeriod> history, Findings findings) {
    if (!history.isEmpty() && !history.getLast().settings().equals(own.settings())) {
      findings.settingsHaveChanged();
      if (own.settings().topicTargets().isEmpty()
          && !history.getLast().settings().topicTargets().isEmpty()) {
        findings.warning(
            "DELAYLINE_TOPIC_TARGETS was removed, so every delay topic can now send to all of"
                + " DELAYLINE_TARGETS_ALLOWED. If that is not meant, set the lists again.");
      }
    }
    Instant recently = wall.instant().minus(FORMER_RESOURCE_AGE);
    List<InstallationSettings> recent =
        history.stream()
            .filter(period -> period.until().isAfter(recently))
            .map(RecordedPeriod::settings)
            .toList();
    List<String> queues = own.settings().messageQueues().stream().map(QueueSetting::name).toList();
    recent.stream()
        .flatMap(settings -> settings.messageQueues().stream())
        .filter(queue -> !queues.contains(queue.name()))
        .distinct()
        .forEach(queue ->
            findings.check(
                "messages wait in the former queue '%s'".formatted(queue.name()),
                () -> checkFormerQueue(queue, findings)));
    recent.stream()
        .flatMap(settings -> settings.delayTopics().stream())
        .filter(topic -> !own.settings().delayTopics().contains(topic))
        .distinct()
        .forEach(topic ->
            findings.check(
                "the former delay topic '%s' has unread records".formatted(topic),
                () -> checkFormerTopic(topic, findings)));
    if (!own.settings().readsMarkers()) {
      findings.check("cancelled messages wait", () -> checkCancels(history, findings));
    }
    if (own.settings().bucket().isEmpty()) {
      latest(history, settings -> settings.bucket().isPresent())
          .ifPresent(
              then -> findings.check("messages wait in S3", () -> checkBucket(then, findings)));
    }
  }

  private static Optional<InstallationSettings> latest(
      List<RecordedPeriod> history, Predicate<InstallationSettings> wanted) {
    return history.reversed().stream().map(RecordedPeriod::settings).filter(wanted).findFirst();
  }

  private void checkFormerQueue(QueueSetting queue, Findings findings) {
    Optional<Long> messages = own.queues().messages(queue.queue());
    if (messages.isEmpty()) {
      findings.warning(
          "The former queue '%s' was deleted, or these credentials cannot see it. If it still has messages, set %s back to it."
              .formatted(queue.name(), queue.variable()));
    } else if (messages.get() > 0 && !isKnownToBeReused(queue)) {
      findings.problem(
          "The former queue '%s' still has SQS messages (about %d), which no replica with these settings delivers. Set %s back to it. To keep the new queue, set DELAYLINE_BURST_QUEUE to the former one until that is empty, with DELAYLINE_BURST_WRITES=off; any present burst queue must be empty first."
              .formatted(queue.name(), messages.get(), queue.variable()));
    } else if (findings.isChange() && !own.groups().members(own.groupId()).isEmpty()) {
      findings.warning(
          "The former queue '%s' has no messages of this installation now, but running replicas may still write to it. Run 'delayline check' again when they have stopped."
              .formatted(queue.name()));
    }
  }

  private boolean isKnownToBeReused(QueueSetting queue) {
    try {
      return own.otherOwner(queue.queue()).isPresent();
    } catch (ServiceUnavailableException _) {
      return false;
    }
  }

  private void checkFormerTopic(String topic, Findings findings) {
    long lag = own.groups().lag(own.groupId(), topic);
    if (lag > 0 && own.otherReaders(Set.of(topic)).isEmpty()) {
      findings.problem(
          "The former delay topic '%s' has up to %d unread records, which this replica does not deliver. Add the topic to DELAYLINE_TOPIC until its producers have moved and its lag is 0."
              .formatted(topic, lag));
    }
  }

  /**
   * Reports the cancels that the new settings would ignore. If the table has no journal, only the
   * watermark shows that cancellation was on.
   */
  private void checkCancels(List<RecordedPeriod> history, Findings findings) {
    Optional<InstallationSettings> then = latest(history, InstallationSettings::readsMarkers);
    if (then.isPresent() || own.table().markers().readWatermarks().highest() > 0) {
      report(
          new TableSearch(own.table(), then.orElse(own.settings()), wall).cancelMarkers(),
          "Cancelled messages %s, and replicas with these settings deliver them, because"
              + " DELAYLINE_CANCEL is off. Set it back, or to 'obey' until the last of them is past"
              + " its due time.",
          findings);
    }
  }

  private void checkBucket(InstallationSettings then, Findings findings) {
    report(
        new TableSearch(own.table(), then, wall).sliceRows(),
        "Messages %s in S3, and this replica cannot deliver them. Set DELAYLINE_S3_BUCKET back to '"
            + then.bucket().orElseThrow().replace("%", "%%")
            + "', with DELAYLINE_S3_WRITES=off until they are delivered.",
        findings);
  }

  private static void report(TableSearch.SearchResult result, String template, Findings findings) {
    switch (result) {
      case FOUND -> findings.problem(template.formatted("are waiting"));
      case TOO_MANY_KEYS ->
          findings.warning(
              template.formatted("may be waiting") + " None is among the earliest due times.");
      case NONE -> {}
    }
  }

  private void checkFormerTable(Findings findings) {
    Optional<InstallationTable> former =
        own.otherOwner(own.settings().delayQueue()).flatMap(own.otherTables());
    long parked = former.map(this::strandedIn).orElse(0L);
    if (parked > 0) {
      findings.problem(
          "The queue '%s' was last used with the table '%s', in which about %d messages are still parked. This replica neither delivers them nor honours that table's cancels. Set DELAYLINE_TABLE back to it, or if it is another installation's, set DELAYLINE_DELAY_QUEUE and DELAYLINE_TICK_QUEUE to this installation's own."
              .formatted(own.settings().delayQueue(), former.orElseThrow().name(), parked));
    }
  }

  /**
   * Counts the parked messages in another table. Returns 0 if this installation's table is a copy
   * of that table.
   */
  long strandedIn(InstallationTable other) {
    return other
        .checkpoints()
        .frontier()
        .filter(_ -> !own.table().sharesHistoryWith(other))
        .map(frontier ->
            other.waitingFrom(frontier.second()).stream()
                .filter(minute -> minute.dueSeconds().anyMatch(due -> due >= frontier.second()))
                .mapToLong(BacklogMinute::records)
                .sum())
        .orElse(0L);
  }

  private void checkFormerGroups(Findings findings) {
    for (ConsumerGroups.TopicReader reader : own.otherReaders(own.unreadTopics())) {
      if (!reader.isRunning() && own.groups().hasRecords(reader.topic())) {
        findings.problem(
            "The consumer group '%s' has already read the delay topic '%s'. The group '%s' reads it from the beginning, so delivered and cancelled messages arrive again. Set DELAYLINE_GROUP_ID and the queues and the table back to those of the former group, or set DELAYLINE_TOPIC to a new topic."
                .formatted(reader.group(), reader.topic(), own.groupId()));
      }
    }
    if (own.table().isUnused() && !own.groups().committedTopics(own.groupId()).isEmpty()) {
      findings.warning(
          "The table '%s' is new, but the consumer group '%s' has committed offsets. Any messages that the group has parked in another table are not delivered. If there are some, set DELAYLINE_TABLE back, or run 'delayline recover' if their table is lost."
              .formatted(own.table().name(), own.groupId()));
    }
  }
}
