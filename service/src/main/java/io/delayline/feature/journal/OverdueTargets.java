package io.delayline.feature.journal;

import io.delayline.model.DelayedMessage;
import io.delayline.relay.RelayListener;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Notes the targets whose messages still fail long after their due time. A listing could find those
 * messages only by comparing days of rows with days of deliveries.
 */
public record OverdueTargets(JournalWriter journal, InstantSource wall) implements RelayListener {
  /** Half of the time that a listing looks back, because retries can be 15 minutes apart. */
  private static final Duration LATENESS = Duration.ofMinutes(30);

  @Override
  public void postponed(DelayedMessage message) {
    Instant limit = wall.instant().minus(LATENESS);
    if (message.due().isBefore(limit) && message.source().timestamp().isBefore(limit)) {
      journal.overdue(message.target().topic(), message.due());
    }
  }
}
