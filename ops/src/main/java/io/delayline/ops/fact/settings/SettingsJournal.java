package io.delayline.ops.fact.settings;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The settings that the journal holds, and the times for which they hold.
 *
 * @param periods oldest first
 * @param knownFrom from this time until {@code knownUntil}, it has the settings of every replica
 */
public record SettingsJournal(List<Period> periods, Instant knownFrom, Instant knownUntil) {
  static final SettingsJournal EMPTY = new SettingsJournal(List.of(), Instant.MAX, Instant.MIN);

  /** How long the replicas of the previous settings may go on running during a deployment. */
  private static final Duration ROLLOUT = Duration.ofMinutes(5);

  /**
   * Settings, and the range of timestamps of the records that a replica may have read with them.
   */
  public record Period(JournalEntry.Settings entry, Instant from, Instant to) {}

  /** Reads one journal with one query. The periods do not allow for the replicas' lag. */
  public static SettingsJournal read(JournalStore journal) {
    return of(journal.read(JournalEntry.Settings.class, Instant.EPOCH));
  }

  static SettingsJournal of(List<JournalEntry.Settings> entries) {
    return of(entries, List.of(), Instant.MAX, true);
  }

  /**
   * Merges the journals of a damaged table and its copy.
   *
   * @param table empty if the table is missing, or is itself a restored copy
   */
  public static SettingsJournal merge(
      Optional<JournalStore> table, Optional<JournalStore> copy, Instant damagedAt) {
    List<JournalStore> journals = Stream.concat(table.stream(), copy.stream()).toList();
    List<JournalEntry.Settings> entries = entries(journals, JournalEntry.Settings.class);
    List<JournalEntry.Lag> lags = entries(journals, JournalEntry.Lag.class);
    // If the first entry is only in the copy, the table has lost its journal, and the settings may
    // have changed after the copy was taken.
    boolean isIntact =
        !entries.isEmpty()
            && entries(table.stream().toList(), JournalEntry.Settings.class)
                .contains(entries.getFirst());
    return of(entries, lags, damagedAt, isIntact);
  }

  private static SettingsJournal of(
      List<JournalEntry.Settings> entries,
      List<JournalEntry.Lag> lags,
      Instant damagedAt,
      boolean isIntact) {
    if (entries.isEmpty()) {
      return EMPTY;
    }
    List<Period> periods = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      Instant to = i + 1 < entries.size() ? entries.get(i + 1).at().plus(ROLLOUT) : Instant.MAX;
      Instant from = i == 0 ? Instant.MIN : oldestRead(entries.get(i).at(), to, lags);
      periods.add(new Period(entries.get(i), from, to));
    }
    JournalEntry.Settings first = entries.getFirst();
    boolean isFirstStart = first.isNewTable() && !first.at().isAfter(damagedAt);
    return new SettingsJournal(
        List.copyOf(periods),
        isFirstStart ? Instant.MIN : first.at().plus(ROLLOUT),
        isIntact ? Instant.MAX : entries.getLast().at());
  }

  private static <T extends JournalEntry> List<T> entries(
      List<JournalStore> journals, Class<T> kind) {
    return journals.stream()
        .flatMap(journal -> journal.read(kind, Instant.EPOCH).stream())
        .distinct()
        .sorted(Comparator.comparing(JournalEntry::at))
        .toList();
  }

  /**
   * Returns the oldest timestamp that a replica may have read between two times. Allows for at
   * least a minute of lag, because replicas note only a longer lag in the journal.
   */
  private static Instant oldestRead(Instant from, Instant to, List<JournalEntry.Lag> lags) {
    return lags.stream()
        .filter(lag -> !lag.at().isBefore(from) && lag.at().minus(ROLLOUT).isBefore(to))
        .map(JournalEntry.Lag::oldest)
        .reduce(from.minusSeconds(60), BinaryOperator.minBy(Comparator.naturalOrder()));
  }

  /** Whether a replica has recorded its settings before this time. */
  public boolean beginsBefore(Instant time) {
    return periods.stream().anyMatch(period -> period.entry().at().isBefore(time));
  }
}
