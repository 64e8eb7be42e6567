package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Says what may have expired while no replica ran. Run it before the replica's first tick, which
 * hides the time of the stop. The check changes nothing.
 */
public record DowntimeCheck(Installation own, InstantSource wall) {
  /** A longer pause between two ticks is a stop. */
  private static final Duration MAX_TICK_GAP = Duration.ofMinutes(6);

  private static final Duration MAX_QUEUE_RETENTION = Duration.ofDays(14);

  public Findings run() {
    var findings = new Findings();
    findings.check(
        "messages have expired while no replica ran",
        () -> own.table().lastTick(own.settings()).ifPresent(stop -> check(stop, findings)));
    return findings;
  }

  private void check(Instant stop, Findings findings) {
    Instant now = wall.instant().truncatedTo(ChronoUnit.SECONDS);
    if (stop.plus(MAX_TICK_GAP).isAfter(now)) {
      return;
    }
    InstallationSettings then = own.table().latestSettings().orElse(own.settings());
    Duration shortDelays = then.limits().shortDelayMax();
    List<String> expired = new ArrayList<>();
    Instant expiredBefore = now.minus(then.ttlGrace());
    if (stop.isBefore(expiredBefore)) {
      expired.add(
          "DynamoDB may have deleted the parked messages that were due before %s (DELAYLINE_TTL_GRACE)."
              .formatted(expiredBefore));
    }
    for (QueueSetting queue : then.messageQueues()) {
      if (stop.minus(shortDelays).plus(retention(queue)).isBefore(now)) {
        expired.add("SQS may have deleted the messages in the queue '%s'.".formatted(queue.name()));
      }
    }
    for (String topic : new TreeSet<>(own.settings().delayTopics())) {
      long deleted = own.groups().deletedUnread(own.groupId(), topic);
      if (deleted > 0) {
        expired.add(
            "Kafka has deleted up to %d unread records of the topic '%s', which their producers must send again."
                .formatted(deleted, topic));
      }
    }
    if (!expired.isEmpty()) {
      findings.problem(
          "No replica has run between %1$s and %2$s. %3$s To restore what the delay topics or a backup still have, stop the replicas and run 'delayline recover --damaged-at %1$s'."
              .formatted(stop, now, String.join(" ", expired)));
    }
  }

  private Duration retention(QueueSetting queue) {
    return QueueSettings.history(own.table().journal(), queue.queue()).reversed().stream()
        .findFirst()
        .map(entry -> entry.attributes().get("MessageRetentionPeriod"))
        .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)))
        .orElse(MAX_QUEUE_RETENTION);
  }
}
