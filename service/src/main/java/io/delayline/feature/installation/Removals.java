package io.delayline.feature.installation;

import io.delayline.feature.installation.InstallationSettings.Resource;
import io.delayline.feature.installation.InstallationTable.RecordedPeriod;
import io.delayline.feature.journal.JournalEntry.RemovalAccepted;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Selects the resources whose absence from the settings can refuse a start. Only the settings that
 * the table last ran with count, so the restart of a replica is never refused. That also holds
 * after an abandoned deployment, because the running replicas then record their settings again.
 */
record Removals(Installation own, List<RecordedPeriod> history, InstantSource wall) {
  /** How long a deployment may be rolled back, and how long an accepted removal may be deployed. */
  static final Duration DEPLOYMENT_TIME = Duration.ofDays(1);

  /** Returns what the latest settings have and these lack, unless that is a rollback. */
  Set<Resource> all() {
    return history.isEmpty()
        ? Set.of()
        : history.getLast().settings().resources().stream()
            .filter(it -> !own.settings().resources().contains(it) && !isRolledBack(it))
            .collect(Collectors.toSet());
  }

  /** Like {@link #all}, without those that an operator has accepted. */
  Set<Resource> unaccepted() {
    Set<Resource> removed = all();
    if (removed.isEmpty()) {
      return removed;
    }
    List<String> accepted =
        own.table().journal().read(RemovalAccepted.class, recently()).stream()
            .map(RemovalAccepted::resource)
            .toList();
    return removed.stream().filter(it -> !accepted.contains(it.id())).collect(Collectors.toSet());
  }

  /**
   * Whether the resource was just added, and these settings return to the earlier ones. That does
   * not excuse a queue that has replaced the earlier one, because nothing would ever read it again.
   */
  private boolean isRolledBack(Resource resource) {
    List<Resource> kept = ofKind(resource, own.settings());
    return (resource.kind() != Resource.Kind.QUEUE
            || history.getLast().settings().resources().containsAll(kept))
        && history.stream()
            .filter(period -> period.until().isAfter(recently()))
            .anyMatch(period -> ofKind(resource, period.settings()).equals(kept));
  }

  private static List<Resource> ofKind(Resource resource, InstallationSettings settings) {
    return settings.resources().stream().filter(it -> it.kind() == resource.kind()).toList();
  }

  private Instant recently() {
    return wall.instant().minus(DEPLOYMENT_TIME);
  }
}
