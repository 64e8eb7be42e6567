package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.QueueSetting;
import io.delayline.feature.journal.JournalEntry.Settings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Tells when a count of zero shows that a queue of the latest settings is empty. SQS's counts can
 * omit messages until a minute after the last send; see {@code GetQueueAttributes} in its API
 * reference.
 */
record QueueCountLag(Installation own, InstantSource wall) {
  private static final Duration LAG = Duration.ofMinutes(1);

  /** A time in the table that is further ahead is not the time of a write. */
  private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

  /**
   * Returns the end of the lag, if that is still to come. Returns empty while running replicas may
   * write to the queue, because no wait would help then.
   */
  Optional<Instant> end(QueueSetting queue) {
    List<Settings> history = own.table().journal().read(Settings.class, Instant.EPOCH);
    return Stream.concat(drainedSince(queue, history).stream(), stoppedBy(history).stream())
        .min(Comparator.naturalOrder())
        .map(lastWrite -> lastWrite.plus(LAG))
        .filter(wall.instant()::isBefore);
  }

  private Optional<Instant> drainedSince(QueueSetting queue, List<Settings> history) {
    return history.reversed().stream()
        .takeWhile(entry -> drains(entry, queue))
        .map(Settings::at)
        .reduce((_, earlier) -> earlier)
        .filter(this::isPast);
  }

  /** Releases up to 0.9.0 did not record the variable, so their entries count as writing. */
  private boolean drains(Settings entry, QueueSetting queue) {
    return "off".equalsIgnoreCase(entry.values().get("DELAYLINE_BURST_WRITES"))
        && own.table().parser().apply(entry.values()).messageQueues().stream()
            .anyMatch(each -> each.name().equals(queue.name()) && !each.isDelayQueue());
  }

  /** Replicas that had run for another tick period would have left a later tick. */
  private Optional<Instant> stoppedBy(List<Settings> history) {
    if (history.isEmpty() || !own.groups().members(own.groupId()).isEmpty()) {
      return Optional.empty();
    }
    InstallationSettings latest = own.table().parser().apply(history.getLast().values());
    return Stream.concat(own.table().lastTick(latest).stream(), Stream.of(history.getLast().at()))
        .filter(this::isPast)
        .max(Comparator.naturalOrder())
        .map(time -> time.plus(latest.tickPeriod()));
  }

  private boolean isPast(Instant time) {
    return time.isBefore(wall.instant().plus(MAX_CLOCK_SKEW));
  }
}
