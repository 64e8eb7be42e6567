package io.delayline.ops.client;

import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The settings that the replicas have had over time.
 *
 * @param byStart by the time at which a replica first had them; empty if they are unknown
 */
public record SettingsHistory(NavigableMap<Instant, Config> byStart) {
  public static final SettingsHistory UNKNOWN =
      new SettingsHistory(Collections.emptyNavigableMap());

  /** Returns the history of replicas whose settings have never changed. */
  public static SettingsHistory of(Config config) {
    return new SettingsHistory(new TreeMap<>(Map.of(Instant.EPOCH, config)));
  }

  /** Like {@link ReplicaRules}, takes settings that only a later release can read as unknown. */
  static SettingsHistory read(JournalStore journal) {
    var byStart = new TreeMap<Instant, Config>();
    try {
      journal
          .read(JournalEntry.Settings.class, Instant.EPOCH)
          .forEach(entry -> byStart.put(entry.at(), RecordedSettings.parse(entry.values())));
      return new SettingsHistory(byStart);
    } catch (ConfigurationException _) {
      return UNKNOWN;
    }
  }

  /** Returns the settings of this time, and then all later ones. */
  private Stream<Config> since(Instant time) {
    return byStart
        .tailMap(Objects.requireNonNullElse(byStart.floorKey(time), time))
        .values()
        .stream();
  }

  /** Decodes a delay topic record by the settings of its time, if they are known. */
  public Optional<DecodedRecord> decode(SourceRecord record) {
    Instant written = record.timestamp();
    return since(written).findFirst().map(then -> then.recordDecoder().decode(record, written));
  }

  /**
   * Returns whether a cancel suppresses a message: either the replicas have dropped it at its due
   * time, or they drop it when they get it.
   *
   * @param due {@link Instant#MAX} for a message that no replica has checked yet
   */
  public boolean honoursCancels(Instant due) {
    return since(due).limit(1).allMatch(SettingsHistory::honoursMarkers)
        || since(Instant.MAX).allMatch(SettingsHistory::honoursMarkers);
  }

  /** Returns whether a replica may have delivered a cancelled message with this due time. */
  public boolean hasIgnoredCancels(Instant due) {
    return !since(due).allMatch(SettingsHistory::honoursMarkers);
  }

  private static boolean honoursMarkers(Config config) {
    return config.cancellation().mode().honoursMarkers();
  }
}
