package io.delayline.feature.journal;

import io.delayline.feature.journal.JournalEntry.Settings;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records a running replica's settings again after an abandoned deployment, so that the journal's
 * latest entry has settings that run. Not thread-safe.
 *
 * <p>Every start makes its settings the latest, so the entry belongs to the youngest replica. This
 * replica therefore knows the members of the consumer group that it has seen before any other
 * settings were recorded, and records its own only if no further member is left. Of two replicas
 * with different settings, the older one cannot know the younger one, so they never take turns. The
 * younger one may be of any release.
 */
public final class RunningSettingsRecorder {
  private static final Logger log = LoggerFactory.getLogger(RunningSettingsRecorder.class);
  private static final Duration INTERVAL = Duration.ofMinutes(1);
  private static final Duration INTERVAL_UNTIL_JOINED = Duration.ofSeconds(2);

  /** How long a replica with the latest settings may be missing from the group. */
  private static final Duration JOIN_TIME = Duration.ofMinutes(2);

  private final SettingsRecorder journal;
  private final Supplier<Map<String, String>> settings;
  private final Supplier<Optional<Set<String>>> otherMembers;
  private final LongSupplier nanos;
  private long dueNanos;
  private long comparedAtNanos;

  /** The time of the entry under which this replica has started; empty until it has joined. */
  private Optional<Instant> start = Optional.empty();

  private Set<String> knownMembers = Set.of();
  private boolean wasLatest = true;

  /** The latest entry, if no member can have had it since {@link #unusedSinceNanos}. */
  private Optional<Settings> unused = Optional.empty();

  private long unusedSinceNanos;

  /**
   * Creates the recorder of a replica that has just recorded its settings.
   *
   * @param otherMembers the member ids of the other replicas; empty if they are unknown, or if this
   *     replica is no member
   */
  public RunningSettingsRecorder(
      SettingsRecorder journal,
      Supplier<Map<String, String>> settings,
      Supplier<Optional<Set<String>>> otherMembers,
      LongSupplier nanos) {
    this.journal = journal;
    this.settings = settings;
    this.otherMembers = otherMembers;
    this.nanos = nanos;
    this.dueNanos = nanos.getAsLong();
    this.comparedAtNanos = dueNanos;
  }

  /** Compares the settings with the journal if that is due. Returns whether it read the table. */
  public boolean recordIfDue() {
    long now = nanos.getAsLong();
    if (now - dueNanos < 0) {
      return false;
    }
    // The members are read before the journal, so that each of them has its entry there.
    Optional<Set<String>> members = Optional.empty();
    try {
      members = otherMembers.get();
      members.ifPresentOrElse(ids -> compare(ids, now), () -> unused = Optional.empty());
    } catch (ServiceUnavailableException e) { // CallFailureMonitor reports a persistent failure.
      log.debug("Comparing the settings with the journal failed", e);
    }
    boolean isJoining = start.isEmpty() && members.isEmpty();
    dueNanos = nanos.getAsLong() + (isJoining ? INTERVAL_UNTIL_JOINED : INTERVAL).toNanos();
    return members.isPresent();
  }

  private void compare(Set<String> members, long now) {
    List<Settings> history = journal.history();
    Map<String, String> own = settings.get();
    if (!isSuperseded(history, own)) {
      knownMembers = members;
    }
    Optional<Settings> other =
        history.reversed().stream().findFirst().filter(entry -> !entry.values().equals(own));
    Optional<Settings> nowUnused = other.filter(_ -> knownMembers.containsAll(members));
    if (!nowUnused.equals(unused)) {
      unused = nowUnused;
      unusedSinceNanos = now;
    }
    boolean isAbandoned = unused.isPresent() && now - unusedSinceNanos >= JOIN_TIME.toNanos();
    // While this replica was away, an older one may have taken its deployment for abandoned.
    boolean wasMissed = wasLatest && now - comparedAtNanos > JOIN_TIME.toNanos();
    boolean records = other.isPresent() && (isAbandoned || wasMissed);
    if (records) {
      journal.record(own, false);
      log.info(
          "The settings that were recorded at {} are not this replica's, which is still running."
              + " It has recorded its own again.",
          other.get().at());
    }
    wasLatest = records || other.isEmpty();
    comparedAtNanos = now;
  }

  /** Whether other settings were recorded after the start, even if these have followed again. */
  private boolean isSuperseded(List<Settings> history, Map<String, String> own) {
    Instant since =
        start.orElseGet(() ->
            history.reversed().stream()
                .filter(entry -> entry.values().equals(own))
                .map(Settings::at)
                .findFirst()
                .orElse(Instant.MIN));
    start = Optional.of(since);
    return history.stream()
        .anyMatch(entry -> entry.at().isAfter(since) && !entry.values().equals(own));
  }
}
