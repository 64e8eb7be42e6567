package io.delayline.ops.fact.settings;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.app.KafkaAdapters;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.runtime.ConfigurationException;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The relay's settings as a command was given them. Kafka's address is optional, because table
 * queries do not need it.
 *
 * @param values what {@code config} was read from, by variable name
 */
public record CommandSettings(Map<String, String> values, Config config) {

  /** Disables the heap-dependent setting checks, which apply only to replicas. */
  private static final long UNLIMITED_HEAP = 1L << 50;

  private static final String BOOTSTRAP_SERVERS = "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS";

  /** Throws {@link ConfigurationException} if a setting is invalid. */
  public static CommandSettings of(Map<String, String> values) {
    Map<String, String> all = new TreeMap<>(values);
    all.putIfAbsent(BOOTSTRAP_SERVERS, "unknown:9092");
    return new CommandSettings(
        Map.copyOf(values), new ConfigReader(UNLIMITED_HEAP, KafkaSettings::lockReason).read(all));
  }

  /** Takes every setting that replicas record from the entry. Throws as {@link #of} does. */
  public CommandSettings withRecorded(JournalEntry.Settings entry) {
    return of(replace(values, entry));
  }

  static Map<String, String> replace(Map<String, String> values, JournalEntry.Settings entry) {
    Map<String, String> merged = new HashMap<>(values);
    merged.keySet().removeIf(RecordedSettings::includes);
    // Only known settings are copied, so that an entry cannot change how this command connects.
    merged.putAll(RecordedSettings.ofEntry(entry.values()));
    return merged;
  }

  /** Throws {@link ConfigurationException} if no bootstrap servers are configured. */
  public KafkaSettings kafka() {
    if (!values.containsKey(BOOTSTRAP_SERVERS)) {
      throw new ConfigurationException(
          BOOTSTRAP_SERVERS
              + " is not set, and no local environment is in use. Start the command with"
              + " --bootstrap or --config, or start a local environment with 'delayline dev'.");
    }
    return KafkaAdapters.settings(config);
  }
}
