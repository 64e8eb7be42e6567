package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.installation.InstallationSettings.Resource;
import io.delayline.feature.installation.InstallationTable.RecordedPeriod;
import io.delayline.model.CallRefusedException;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the messages that wait in a queue, a delay topic or a bucket that the settings no longer
 * name. They refuse the start if these settings make one of the {@link Removals}. Otherwise they
 * are a problem, which ends when no such message is left. The check changes nothing.
 */
public record ChangeCheck(Installation own, InstantSource wall) {
  /** A former queue or delay topic is examined for as long as SQS can keep a message. */
  private static final Duration FORMER_RESOURCE_AGE = Duration.ofDays(14);

  /** How long after a change the former replicas may still write, or SQS's counts lag. */
  private static final Duration RECENT_CHANGE = Duration.ofMinutes(15);

  public Findings run() {
    var findings = new Findings();
    findings.check("the settings have changed", () -> compare(own.table().history(), findings));
    return findings;
  }

  /**
   * Returns when these settings last replaced others in the journal. Returns empty if they are not
   * the latest, or the only ones.
   */
  Optional<Instant> latestSince() {
    return own.table().history().reversed().stream()
        .filter(period -> !period.settings().equals(own.settings()))
        .findFirst()
        .map(RecordedPeriod::until)
        .filter(Instant.MAX::isAfter);
  }

  private void compare(List<RecordedPeriod> history, Findings findings) {
    if (history.isEmpty()) {
      return;
    }
    InstallationSettings latest = history.getLast().settings();
    if (!latest.equals(own.settings())) {
      findings.settingsHaveChanged();
      if (own.settings().topicTargets().isEmpty() && !latest.topicTargets().isEmpty()) {
        findings.warning(
            "DELAYLINE_TOPIC_TARGETS was removed, so every delay topic can now send to all of"
                + " DELAYLINE_TARGETS_ALLOWED. If that is not meant, set the lists again.");
      }
    }
    Set<Resource> removed = new Removals(own, history, wall).unaccepted();
    Set<Resource> seen = new HashSet<>(own.settings().resources());
    Instant recently = wall.instant().minus(FORMER_RESOURCE_AGE);
    for (RecordedPeriod period : history.reversed()) {
      for (Resource resource : period.settings().resources()) {
        if ((resource.kind() == Resource.Kind.BUCKET || period.until().isAfter(recently))
            && seen.add(resource)) {
          var former =
              new Former(resource, period.settings(), removed.contains(resource), findings);
          findings.check(former.question(), () -> check(former));
          if (period.until().isAfter(wall.instant().minus(RECENT_CHANGE))) {
            findings.settingsHaveChanged();
          }
        }
      }
    }
  }

  /**
   * A resource that the settings no longer name.
   *
   * @param then the last settings that had it
   * @param refuses whether messages in it refuse the start
   */
  private record Former(
      Resource resource, InstallationSettings then, boolean refuses, Findings findings) {
    String question() {
      return "messages wait in the former " + resource;
    }

    void report(String message) {
      if (refuses) {
        findings.refusal(message);
      } else {
        findings.problem(message);
      }
    }
  }

  private void check(Former former) {
    try {
      switch (former.resource().kind()) {
        case QUEUE -> checkQueue(former);
        case TOPIC -> checkTopic(former);
        case BUCKET -> checkBucket(former);
      }
    } catch (CallRefusedException e) {
      if (!former.refuses()) {
        throw e;
      }
      former.report(
          "The settings no longer name the %s, and these credentials cannot see whether messages wait there, which would never arrive. To go on, run %s with credentials that can. Cause: %s"
              .formatted(former.resource(), ChangeAcceptance.COMMAND, e.getMessage()));
    }
  }

  private void checkQueue(Former former) {
    QueueSetting queue = former.then().messageQueue(former.resource());
    Optional<Long> messages = own.queues().messages(queue.queue());
    if (messages.isEmpty()) {
      String text =
          "The former queue '%s' was deleted, or these credentials cannot see it. If it still has messages, they never arrive: set %s back to it."
              .formatted(queue.name(), queue.variable());
      if (former.refuses()) {
        former.report("%s Otherwise run %s.".formatted(text, ChangeAcceptance.COMMAND));
      } else {
        former.findings().warning(text);
      }
    } else {
      obstacle(queue, messages.get(), former.refuses()).ifPresent(former::report);
    }
  }

  /**
   * Says why messages would stay in a former queue, if they would.
   *
   * @param isLatest whether any running replicas still have the queue
   * @throws ServiceUnavailableException for about two minutes at most, while a count of zero for a
   *     queue of the latest settings shows nothing
   */
  Optional<String> obstacle(QueueSetting queue, long messages, boolean isLatest) {
    String found;
    if (messages > 0 && !isKnownToBeReused(queue)) {
      found = "still has SQS messages (about %d)".formatted(messages);
    } else if (isLatest && queue.isDelayQueue() && !own.groups().members(own.groupId()).isEmpty()) {
      found = "still gets the messages of the running replicas";
    } else {
      if (isLatest) {
        requireCurrentCounts(queue);
      }
      return Optional.empty();
    }
    return Optional.of(
        "The former queue '%s' %s, which no replica with these settings delivers. Set %s back to it. To go on with the change, run 'DELAYLINE_BURST_QUEUE=%s DELAYLINE_BURST_WRITES=off delayline run', or deploy these two settings, until that queue is empty."
            .formatted(queue.name(), found, queue.variable(), queue.queue()));
  }

  private void requireCurrentCounts(QueueSetting queue) {
    Optional<Instant> end = new QueueCountLag(own, wall).end(queue);
    if (end.isPresent() && !isKnownToBeReused(queue)) {
      throw new ServiceUnavailableException(
          "Replicas have just used the queue '%s', and SQS's counts can lag by a minute. Try again after %s."
              .formatted(queue.name(), Instant.ofEpochSecond(end.get().getEpochSecond() + 1)));
    }
  }

  private boolean isKnownToBeReused(QueueSetting queue) {
    try {
      return own.otherOwner(queue.queue()).isPresent();
    } catch (ServiceUnavailableException _) {
      return false;
    }
  }

  private void checkTopic(Former former) {
    String topic = former.resource().name();
    long lag = own.groups().lag(own.groupId(), topic);
    if (lag > 0 && own.otherReaders(Set.of(topic)).isEmpty()) {
      former.report(
          "The former delay topic '%s' has up to %d unread records, which no replica with these settings delivers. Add the topic to DELAYLINE_TOPIC until its producers have moved and its lag is 0.%s"
              .formatted(
                  topic,
                  lag,
                  former.refuses()
                      ? " To leave them unread, run %s.".formatted(ChangeAcceptance.COMMAND)
                      : ""));
    }
  }

  /**
   * A replica with any bucket also reads the former ones, if it is allowed to. A replica may not
   * scan the table, and its search relies on counts that a crash can lose. So the search can show
   * that messages wait, but only {@link ChangeAcceptance} can show that none do.
   */
  private void checkBucket(Former former) {
    String bucket = former.resource().name();
    if (own.settings().bucket().isEmpty()
        && new TableSearch(own.table(), former.then(), wall).hasSliceRows()) {
      former.report(
          "Messages are waiting in the former bucket '%1$s', and no replica with these settings delivers them. To go on, run 'DELAYLINE_S3_BUCKET=%1$s DELAYLINE_S3_WRITES=off delayline run', or deploy these two settings, until the messages are delivered."
              .formatted(bucket));
    } else if (former.refuses()) {
      former.report(
          "The table's replicas have the bucket '%s', but these settings do not. Any messages that wait there might never arrive. Set DELAYLINE_S3_BUCKET back to it, or run %s, which searches the whole table for them."
              .formatted(bucket, ChangeAcceptance.COMMAND));
    }
  }
}
