package io.delayline.feature.installation;

import io.delayline.relay.checkpoint.Frontier;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tells whether replicas run on a table, by watching its frontier, which they raise once in every
 * tick period. That works for replicas of any release and in any Kafka cluster. Not thread-safe.
 */
final class TableActivity {
  enum State {
    RUNNING,
    STOPPED,
    /** The next tick is not overdue yet. */
    UNDECIDED
  }

  /** How late a tick may be. */
  private static final Duration TICK_DELAY = Duration.ofSeconds(20);

  private record Reading(long frontier, Instant at) {}

  private final Map<String, Reading> firstReadings = new HashMap<>();
  private final InstantSource wall;
  private Instant lastOutage = Instant.EPOCH;

  TableActivity(InstantSource wall) {
    this.wall = wall;
  }

  /**
   * @param assumed the settings of the table's replicas, unless they have recorded theirs
   */
  State of(InstallationTable table, InstallationSettings assumed) {
    // The time is taken first, because a slow read may miss a tick that happens during the call.
    Instant now = wall.instant();
    Optional<Long> frontier = table.checkpoints().frontier().map(Frontier::second);
    if (frontier.isEmpty()) {
      return State.STOPPED;
    }

    Reading first =
        firstReadings.computeIfAbsent(table.name(), _ -> new Reading(frontier.get(), now));
    if (frontier.get() > first.frontier()) {
      return State.RUNNING;
    }
    InstallationSettings settings = table.latestSettings().orElse(assumed);
    Instant nextTick =
        Collections.max(
            List.of(
                nextTick(frontier.get(), settings, first.at()),
                lastOutage.plus(settings.tickPeriod())));
    return now.isAfter(nextTick.plus(TICK_DELAY)) ? State.STOPPED : State.UNDECIDED;
  }

  /**
   * Restarts the wait for a tick, because the outage may have stopped the ticks of the other
   * replicas too.
   */
  void noteOutage() {
    lastOutage = wall.instant();
  }

  static Instant lastTick(long frontier, InstallationSettings settings) {
    return Instant.ofEpochSecond(frontier).minus(settings.limits().shortDelayMax());
  }

  /** Returns when running replicas would raise a frontier that was read at the given time. */
  static Instant nextTick(long frontier, InstallationSettings settings, Instant readAt) {
    return Collections.min(List.of(lastTick(frontier, settings), readAt))
        .plus(settings.tickPeriod());
  }
}
