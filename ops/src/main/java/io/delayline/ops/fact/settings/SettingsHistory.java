package io.delayline.ops.fact.settings;

import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The settings that the replicas have had over time.
 *
 * @param byStart by the time at which a replica first had them; empty if they are unknown
 * @param decoders those that were needed so far, by the same times
 */
public record SettingsHistory(
    NavigableMap<Instant, Config> byStart, Map<Instant, RecordDecoder> decoders) {

  public SettingsHistory(NavigableMap<Instant, Config> byStart) {
    this(byStart, new ConcurrentHashMap<>());
  }

  private static final SettingsHistory UNKNOWN =
      new SettingsHistory(Collections.emptyNavigableMap());

  /** Like {@link ReplicaRules}, takes settings that only a later release can read as unknown. */
  public static SettingsHistory read(JournalStore journal) {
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

  /** Decodes a delay topic record by the settings of its time, if they are known. */
  public Optional<DecodedRecord> decode(SourceRecord record) {
    Instant written = record.timestamp();
    return Optional.ofNullable(byStart.floorEntry(written))
        .or(() -> Optional.ofNullable(byStart.firstEntry()))
        .map(then -> decoders.computeIfAbsent(then.getKey(), _ -> then.getValue().recordDecoder()))
        .map(decoder -> decoder.decode(record, written));
  }
}
