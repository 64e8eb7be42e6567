package io.delayline.config;

import io.delayline.model.PrintableText;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The settings that replicas record in the journal: those that describe the installation, or decide
 * how records are decoded or stored. They are valid without any other setting, and hold no secret.
 */
public final class RecordedSettings {
  private static final List<ConfigKey<?>> KEYS =
      List.of(
          ConfigKeys.TOPIC,
          ConfigKeys.DEAD_LETTER_TOPIC,
          ConfigKeys.GROUP_ID,
          ConfigKeys.TARGETS_ALLOWED,
          ConfigKeys.TOPIC_TARGETS,
          ConfigKeys.LEVELS,
          ConfigKeys.HORIZON,
          ConfigKeys.DELAY_QUEUE,
          ConfigKeys.BURST_QUEUE,
          ConfigKeys.BURST_WRITES,
          ConfigKeys.LEAD,
          ConfigKeys.SHORT_DELAY_MAX,
          ConfigKeys.BUNDLE_BYTES,
          ConfigKeys.TICK_QUEUE,
          ConfigKeys.TICK_PERIOD,
          ConfigKeys.TICK_VISIBILITY,
          ConfigKeys.TTL_GRACE,
          ConfigKeys.CLEANUP,
          ConfigKeys.S3_BUCKET,
          ConfigKeys.S3_WRITES,
          ConfigKeys.MAX_CLOCK_SKEW,
          ConfigKeys.CANCEL,
          ConfigKeys.CANCEL_WINDOW,
          ConfigKeys.CANCEL_MAX_WAIT,
          ConfigKeys.ID_INDEX,
          ConfigKeys.EVENTS_TOPIC,
          ConfigKeys.HISTORY);

  /** The recorded settings were valid for the heap of the replica that recorded them. */
  private static final long UNLIMITED_HEAP = 1L << 50;

  /**
   * Marks an entry whose {@code obey} stands for {@link Config.CancelMode#TURNING_ON}. Releases up
   * to 0.9.0 ignore it.
   */
  static final String TURNING_ON = "turningOn";

  private RecordedSettings() {}

  /** Whether the replica that recorded these values accepts requests as soon as it may. */
  public static boolean isTurningOn(Map<String, String> recorded) {
    return recorded.containsKey(TURNING_ON);
  }

  /** Whether a variable such as {@code DELAYLINE_TOPIC} is recorded. */
  public static boolean includes(String variable) {
    return RetryPolicyKeys.covers(variable)
        || KEYS.stream().anyMatch(key -> key.variable().equals(variable));
  }

  /**
   * Reads the values of a journal entry, and ignores those that only a later release records.
   *
   * @throws io.delayline.runtime.ConfigurationException if a value is invalid in this release
   */
  public static Config parse(Map<String, String> recorded) {
    Map<String, String> values = new TreeMap<>(ofEntry(recorded));
    values.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "unknown:9092");
    return new ConfigReader(UNLIMITED_HEAP, _ -> Optional.empty()).read(values);
  }

  /**
   * Like {@link #parse}, for the cancel mode and the id index alone, so that no other value of a
   * later release prevents a rollback.
   */
  public static Config parseCancellation(Map<String, String> recorded) {
    Map<String, String> values = new TreeMap<>(recorded);
    values
        .keySet()
        .retainAll(List.of(ConfigKeys.CANCEL.variable(), ConfigKeys.ID_INDEX.variable()));
    return parse(values);
  }

  /**
   * Returns the cancel mode and the id index for a replica that does not set them. Each is the last
   * value that has turned its feature on, because {@code off} and {@code obey} last only while they
   * are set. If there is none, the latest value stays.
   *
   * @param history the values of the journal's entries, oldest first
   */
  public static Config defaultsAfter(List<Map<String, String>> history) {
    Map<String, String> values = new TreeMap<>(history.isEmpty() ? Map.of() : history.getLast());
    restore(values, ConfigKeys.CANCEL, history, it -> it.mode().acceptsCancels());
    restore(values, ConfigKeys.ID_INDEX, history, it -> !it.idIndex().isEmpty());
    return parseCancellation(values);
  }

  /**
   * The search ends at an entry without the variable. Up to 0.8.0, an operator turned a feature off
   * by removing its variable, and an upgrade must not undo that.
   */
  private static void restore(
      Map<String, String> values,
      ConfigKey<?> key,
      List<Map<String, String>> history,
      Predicate<Config.CancellationSettings> isOn) {
    history.reversed().stream()
        .takeWhile(entry -> entry.containsKey(key.variable()))
        .filter(entry -> isOn.test(parseCancellation(entry).cancellation()))
        .findFirst()
        .map(entry -> entry.get(key.variable()))
        .ifPresent(value -> values.put(key.variable(), value));
  }

  /**
   * Returns the values that a journal entry stands for. Releases up to 0.8.0 left out the
   * cancellation and the id index unless they were set, and ran with both off. For them, {@code 1h
   * 30m} was two durations.
   */
  public static Map<String, String> ofEntry(Map<String, String> recorded) {
    Map<String, String> values = new TreeMap<>(select(recorded));
    values.replaceAll((variable, value) ->
        RetryPolicyKeys.covers(variable) || variable.equals(ConfigKeys.LEVELS.variable())
            ? ListMistakes.withCommas(value)
            : value);
    values.putIfAbsent(ConfigKeys.CANCEL.variable(), "off");
    values.putIfAbsent(ConfigKeys.ID_INDEX.variable(), "off");
    return values;
  }

  /** Returns the recorded values as they were written, but for credentials in a queue's URL. */
  public static Map<String, String> select(Map<String, String> values) {
    Map<String, String> recorded = new TreeMap<>(values);
    recorded.keySet().removeIf(variable -> !includes(variable));
    recorded.replaceAll((variable, value) ->
        variable.endsWith("_QUEUE") ? PrintableText.withoutCredentials(value) : value);
    return Collections.unmodifiableMap(recorded);
  }
}
