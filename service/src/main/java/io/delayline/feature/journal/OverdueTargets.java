package io.delayline.feature.journal;

import io.delayline.model.DelayedMessage;
import io.delayline.relay.RelayListener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Notes the targets whose messages still fail long after their due time, and deliveries that are as
 * late. A listing could find those messages only by comparing days of rows with days of deliveries.
 */
public record OverdueTargets(JournalWriter journal, InstantSource wall) implements RelayListener {
  /** Half of the time that a listing looks back, because retries can be 15 minutes apart. */
  private static final Duration LATENESS = Duration.ofMinutes(30);

  @Override
  public void postponed(DelayedMessage message) {
    note(message.target().topic(), message);
  }

  /** SQS hands out a backlog in any order, so the messages that remain may be for any target. */
  @Override
  public void delivered(DelayedMessage message, Duration sinceDue) {
    if (sinceDue.compareTo(LATENESS) > 0) {
      note(JournalEntry.Overdue.OTHER_TARGETS, message);
    }
  }

  private void note(String target, DelayedMessage message) {
    Instant limit = wall.instant().minus(LATENESS);
    Instant written = message.source().timestamp();
    if (message.due().isBefore(limit) && written.isBefore(limit)) {
      journal.overdue(target, written.isAfter(message.due()) ? written : message.due());
    }
  }
}
