package io.delayline.ops.recovery.plan;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.survey.BacklogCheck;
import io.delayline.ops.recovery.survey.RecoverySurvey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the plan from a survey, without remote calls. Each warning and gap tells the operator
 * what to do.
 */
public final class RecoveryPlanner {

  private final RecoverySurvey survey;
  private final Instant damagedAt;
  private final Instant restoreTo;
  private final List<String> gaps = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();

  private RecoveryPlanner(RecoverySurvey survey, Instant damagedAt, Instant restoreTo) {
    this.survey = survey;
    this.damagedAt = damagedAt;
    this.restoreTo = restoreTo;
  }

  public static RecoveryPlan plan(RecoverySurvey survey, Instant damagedAt, Instant restoreTo) {
    return new RecoveryPlanner(survey, damagedAt, restoreTo).plan();
  }

  private RecoveryPlan plan() {
    checkTimes();
    Optional<RecoverySurvey.Full> full =
        switch (survey.mode()) {
          case RecoverySurvey.QueueOnly queue -> {
            checkQueue(queue);
            yield Optional.empty();
          }
          case RecoverySurvey.Full comparison -> {
            checkTable(comparison);
            yield Optional.of(comparison);
          }
        };
    checkEndedPurges();
    survey.doubtAboutSeries().ifPresent(warnings::add);
    gaps.addAll(survey.gapsInSeries());
    if (survey.messages().vanished() > 0) {
      gaps.add(
          "%d messages were deleted from their sources before they could be restored. Raise the delay topic's retention, and run the command again. Send those messages again that still do not arrive."
              .formatted(survey.messages().vanished()));
    }
    checkEvidence();
    long messages = survey.messages().arriving();
    return new RecoveryPlan(
        damagedAt,
        restoreTo,
        full.filter(this::needsCopy).isPresent(),
        full.isEmpty(),
        survey.mode() instanceof RecoverySurvey.QueueOnly queue && queue.searchesFurther(),
        survey.sources(),
        messages,
        messages + full.map(RecoverySurvey.Full::repeats).orElse(0L),
        survey.messages().unverified(),
        survey.series(),
        survey.purges().rules().stream().map(PurgeRule::id).toList(),
        survey.start().isNew(),
        full.filter(RecoverySurvey.Full::offsetsExpired).isPresent(),
        RecoveryEstimate.seconds(
            full.map(RecoverySurvey.Full::readingTime).orElse(Duration.ZERO),
            messages,
            full.map(RecoverySurvey.Full::requests).orElse(0L)),
        Stream.concat(warnings.stream(), gaps.stream()).toList(),
        List.copyOf(gaps));
  }

  /**
   * Returns whether a copy of the table could restore more. Only a copy has the purge rules of a
   * lost table, and the records that the delay topic has deleted.
   */
  private boolean needsCopy(RecoverySurvey.Full full) {
    return full.copyTime().isEmpty() && (survey.start().isNew() || survey.topicSince().isPresent());
  }

  private void checkTimes() {
    Instant cutoff = damagedAt.minus(RecoveryContext.MARGIN);
    warnings.add(
        "Messages that were due before %s count as delivered. If deliveries to any target were already late then, pass the time when that began as --damaged-at."
            .formatted(cutoff));
    survey
        .messages()
        .overdueFrom()
        .ifPresent(due ->
            gaps.add(
                "Some messages with ids that were due from %1$s on have not arrived, and this run does not restore them. They may have been waiting for the replicas to read the cancels. Unless you have purged them, run the command again with --damaged-at %1$s or an earlier time."
                    .formatted(due.truncatedTo(ChronoUnit.SECONDS))));
    if (survey.start().lowestCursor().isBefore(cutoff)) {
      warnings.add(
          "Promotion has only reached %s, so the rows from there on will be delivered. If the table is itself a restored copy, pass its name as --restored-table, or those rows are duplicates."
              .formatted(survey.start().lowestCursor()));
    }
  }

  private void checkEndedPurges() {
    for (PurgeRule rule : survey.purges().ended()) {
      if (rule.expiresAt().isAfter(damagedAt.minus(RecoveryContext.MARGIN))) {
        warnings.add(
            "Purge %s of %s was in effect from %s to %s, so its messages that became due in that time are not restored. One that was already overdue when the purge began, or that the replicas read again, can arrive."
                .formatted(rule.id(), rule.target(), rule.createdAt(), rule.expiresAt()));
      }
    }
  }

  private void checkQueue(RecoverySurvey.QueueOnly queue) {
    survey
        .topicSince()
        .filter(queue.writtenFrom()::isBefore)
        .ifPresent(since ->
            gaps.add(
                deletedBefore(since)
                    + "The queue may have held messages that were written from %s on. Send those again that do not arrive."
                        .formatted(queue.writtenFrom())));
    if (queue.searchesFurther()) {
      return;
    }
    checkContents();
    if (queue.lacksRows()
        || (survey.topicSince().isPresent()
            && BacklogCheck.isShort(queue.found(), queue.counted()))) {
      gaps.add(
          "The replicas have counted %d messages that were due soon after the damage, but the table and the end of the delay topic have only %d. The table may be damaged too: stop the replicas and run the command again."
              .formatted(queue.counted(), queue.found()));
    }
  }

  private void checkTable(RecoverySurvey.Full full) {
    survey.topicSince().ifPresent(since -> checkRetention(full, since));
    full.doubtAboutOffsets().ifPresent(warnings::add);
    if (full.offsetsExpired()) {
      warnings.add(
          "The offsets have expired, so they cannot show which records the replicas had read. If a"
              + " partition had consumer lag at --damaged-at, pass the time when the lag began."
              + " Otherwise its overdue messages are lost.");
    }
    if (!survey.purges().isComplete()) {
      warnings.add(
          "The table has no record of 'delayline purge' commands%s, and the delay topic never has one. If there were any, repeat those purges and undos just before you start the replicas. The log lines 'The purge rules are now' show them. Messages that an undone purge has dropped can arrive."
              .formatted(full.copyTime().map(time -> " after " + time).orElse("")));
    }
    checkContents();
  }

  private void checkRetention(RecoverySurvey.Full full, Instant since) {
    String deleted = deletedBefore(since);
    String restore =
        "restore a copy of the table to %s and pass it as --restored-table.".formatted(restoreTo);
    if (full.copyTime().isEmpty()) {
      gaps.add(
          deleted
              + "Their messages, cancels and series are lost unless the table has them. To get them"
              + " back, "
              + restore);
      return;
    }
    Instant copied = full.copyTime().get();
    if (since.isAfter(copied)) {
      gaps.add(
          deleted
              + "The copy is from about %s. Messages and cancels that were written between these times are lost unless the table has them; send them again."
                  .formatted(copied));
    } else if (since.isAfter(restoreTo.plus(RecoveryContext.MARGIN))) {
      gaps.add(
          deleted
              + "No copy has the short delays among them. If a queue was lost too, send those again"
              + " that do not arrive.");
    } else if (copied.isAfter(damagedAt) && !full.isTableLost()) {
      gaps.add(
          deleted
              + "The copy from about %s lacks those that were already lost then. To get them back, %s"
                  .formatted(copied, restore));
    } else {
      warnings.add(
          deleted
              + "The copy from about %s has them, except those that the replicas had not parked by then."
                  .formatted(copied));
    }
  }

  private static String deletedBefore(Instant since) {
    return "The delay topic has deleted records that were written before " + since + ". ";
  }

  private void checkContents() {
    RecoverySurvey.Messages messages = survey.messages();
    if (messages.lostSlices() > 0) {
      String lost = "%d slices are missing from S3 or corrupt. ".formatted(messages.lostSlices());
      if (survey.topicSince().isPresent()) {
        gaps.add(
            lost
                + "Their messages are restored only if the delay topic still has them. If you have"
                + " a backup of the bucket, restore it first. Each slice that stays missing becomes"
                + " a dead letter without content.");
      } else {
        warnings.add(lost + "Their messages are restored from the delay topic.");
      }
    }
    if (messages.withoutContent() > 0) {
      gaps.add(
          "No source has the content of at least %d large messages. Restore a copy of the table or a backup of the bucket that has it, or send them again."
              .formatted(messages.withoutContent()));
    }
  }

  private void checkEvidence() {
    RecoverySurvey.Messages messages = survey.messages();
    if (!messages.unreadTopics().isEmpty()) {
      warnings.add(
          "These topics cannot be read: %s. Without a target, its recent deliveries are repeated. Without the events or dead-letter topic, a rejected message or a late cancel can take effect. Check that they exist, and your Read and DescribeConfigs permissions."
              .formatted(String.join(", ", messages.unreadTopics())));
    }
    if (messages.unverified() > 0) {
      warnings.add(messages.describeUnverified());
    }
    warnings.addAll(messages.doubtsAboutSettings());
  }
}
