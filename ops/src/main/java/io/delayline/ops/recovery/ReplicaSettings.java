package io.delayline.ops.recovery;

import io.delayline.config.Config;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.ops.fact.settings.ReplicaRules;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The settings that the replicas have had over time, from the journals of the table and its copy. A
 * recovery judges a record by the settings that were in effect when it was read.
 */
public final class ReplicaSettings {
  /** How long the replicas of the previous settings may go on running during a deployment. */
  private static final Duration ROLLOUT = Duration.ofMinutes(5);

  /**
   * Settings, and the range of timestamps of the records that a replica may have read with them.
   */
  private record Period(Config config, RequestDecoder decoder, Instant from, Instant to) {}

  private final Map<String, String> values = new HashMap<>();
  private final Period current;
  private final List<Period> periods = new ArrayList<>();
  private final Instant knownFrom;
  private final Instant knownUntil;

  /**
   * Reads the journals.
   *
   * @param table empty if the table is missing, or is itself a restored copy
   * @param shell the command's own settings, by variable name
   */
  public ReplicaSettings(
      Optional<JournalStore> table,
      Optional<JournalStore> copy,
      Instant damagedAt,
      Map<String, String> shell,
      Function<Map<String, String>, Config> reader) {
    List<JournalStore> journals = Stream.concat(table.stream(), copy.stream()).toList();
    List<JournalEntry.Settings> history = read(journals, JournalEntry.Settings.class);
    List<JournalEntry.Lag> lags = read(journals, JournalEntry.Lag.class);
    for (int i = 0; i < history.size(); i++) {
      Config config = reader.apply(ReplicaRules.replace(shell, history.get(i)));
      Instant to = i + 1 < history.size() ? history.get(i + 1).at().plus(ROLLOUT) : Instant.MAX;
      Instant from = i == 0 ? Instant.MIN : oldestRead(history.get(i).at(), to, lags);
      periods.add(new Period(config, config.recordDecoder(), from, to));
    }
    if (history.isEmpty()) {
      this.knownFrom = Instant.MAX;
      this.knownUntil = Instant.MIN;
    } else {
      JournalEntry.Settings first = history.getFirst();
      boolean isFirstStart = first.isNewTable() && !first.at().isAfter(damagedAt);
      // If the first entry is only in the copy, the table has lost its journal, and the settings
      // may have changed after the copy was taken.
      boolean isIntact = read(table.stream().toList(), JournalEntry.Settings.class).contains(first);
      this.knownFrom = isFirstStart ? Instant.MIN : first.at().plus(ROLLOUT);
      this.knownUntil = isIntact ? Instant.MAX : history.getLast().at();
      values.putAll(ReplicaRules.replace(shell, history.getLast()));
    }
    values.putAll(shell);
    // As for a replica, no setting makes a recovery ignore the cancels that the table has had.
    if (!honoursCancels(reader.apply(values))
        && periods.stream().map(Period::config).anyMatch(ReplicaSettings::honoursCancels)) {
      values.put("DELAYLINE_CANCEL", "obey");
    }
    Config config = reader.apply(values);
    this.current = new Period(config, config.recordDecoder(), Instant.MIN, Instant.MAX);
  }

  private static boolean honoursCancels(Config config) {
    return config.cancellation().mode().honoursMarkers();
  }

  private static <T extends JournalEntry> List<T> read(List<JournalStore> journals, Class<T> kind) {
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

  /** The shell's settings, and the replicas' latest ones where the shell has none. */
  public Map<String, String> values() {
    return Map.copyOf(values);
  }

  Config current() {
    return current.config();
  }

  /** Whether the journal has the settings of every replica that ran at this time. */
  boolean areKnownAt(Instant time) {
    return !time.isBefore(knownFrom) && time.isBefore(knownUntil);
  }

  /** The recorded settings that were in effect at or after this time. */
  Stream<Config> since(Instant time) {
    return periods.stream().filter(period -> period.to().isAfter(time)).map(Period::config);
  }

  RequestDecoder currentDecoder() {
    return current.decoder();
  }

  /** The decoders that may have read a record with this timestamp, oldest first. */
  Stream<RequestDecoder> decodersOf(Instant written) {
    return decoders(written, period -> !written.isBefore(period.from()));
  }

  /** Like {@link #decodersOf}, for a record that may have been read at any time until now. */
  Stream<RequestDecoder> decodersSince(Instant written) {
    return decoders(written, _ -> true);
  }

  private Stream<RequestDecoder> decoders(Instant written, Predicate<Period> mayHaveRead) {
    Stream<Period> recorded =
        periods.stream().filter(period -> written.isBefore(period.to())).filter(mayHaveRead);
    return Stream.concat(recorded, areKnownAt(written) ? Stream.empty() : Stream.of(current))
        .map(Period::decoder);
  }
}
