package io.delayline.config;

import io.delayline.config.Config.CancelMode;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.journal.SettingsRecorder;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.relay.checkpoint.CheckpointStore;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;

/**
 * Finds the cancel mode and the id index with which a replica runs on a table.
 *
 * <ul>
 *   <li>A setting that is not set takes the table's last value other than {@code off} or {@code
 *       obey}. A new table has both on, and a table that never had a feature stays without it.
 *   <li>{@code off} becomes {@code obey} on a table that may hold cancels.
 *   <li>{@code on} waits for the replicas that ignore cancels, if the table may have any.
 * </ul>
 *
 * <p>Every method throws {@link io.delayline.model.ServiceUnavailableException} if the table cannot
 * be read, because a guess could deliver cancelled messages.
 */
public record SettingsResolver(
    JournalStore journal, CheckpointStore checkpoints, MarkerStore markers) {
  /**
   * Returns the effective settings, and changes nothing.
   *
   * @throws io.delayline.runtime.ConfigurationException if the cancel window is too short for them
   */
  public Config resolve(Config configured) {
    // A replica records its settings before it creates the checkpoint. Reading in the opposite
    // order keeps a replica that starts beside the first one from taking the table for an old one.
    boolean isUnused = isUnused();
    List<Map<String, String>> entries = entries();
    List<Config> history = parse(entries);
    if (history.isEmpty() && isUnused) {
      return configured.withCancellation(configured.cancellation().mode(), configured);
    }
    Config defaults = RecordedSettings.defaultsAfter(entries);
    CancelMode mode =
        switch (configured.chosenCancelMode().orElse(modeOf(defaults))) {
          case OFF -> mayHoldCancels(history) ? CancelMode.OBEY : CancelMode.OFF;
          case OBEY -> CancelMode.OBEY;
          case ON, TURNING_ON -> isTurnedOn(history) ? CancelMode.ON : CancelMode.TURNING_ON;
        };
    return configured.withCancellation(mode, defaults);
  }

  /** Like {@link #resolve}, for a replica that is about to start. Records the result. */
  public Config resolveAndRecord(Config configured, InstantSource wall) {
    Config effective = resolve(configured);
    new SettingsRecorder(journal, wall).record(effective.recordedValues(), isUnused());
    return effective;
  }

  /**
   * Describes the effective settings for {@code delayline check}, whose shell may lack a variable
   * that the replicas have.
   */
  public String describeChange(Config effective) {
    String next = describe(RecordedSettings.parseCancellation(effective.recordedValues()));
    return parse(entries()).reversed().stream()
        .findFirst()
        .map(SettingsResolver::describe)
        .filter(last -> !last.equals(next))
        .map(last ->
            "the replicas last ran with %s; these settings change that to %s"
                .formatted(last, describe(effective)))
        .orElseGet(() -> describe(effective));
  }

  /** Describes the effective settings. */
  public static String describe(Config effective) {
    String mode =
        switch (modeOf(effective)) {
          case OFF -> "off";
          case OBEY -> "off for new requests, while earlier cancels are honoured";
          case TURNING_ON -> "on as soon as every replica honours cancels";
          case ON -> "on";
        };
    return "cancellation %s, and DELAYLINE_ID_INDEX=%s"
        .formatted(mode, effective.recordedValues().get("DELAYLINE_ID_INDEX"));
  }

  /** Returns whether replicas have accepted requests since the last one that ignored cancels. */
  public boolean isTurnedOn() {
    return isTurnedOn(parse(entries()));
  }

  private boolean isTurnedOn(List<Config> history) {
    return history.isEmpty()
        ? hasWatermark()
        : history.reversed().stream()
            .map(SettingsResolver::modeOf)
            .filter(mode -> mode != CancelMode.OBEY)
            .limit(1)
            .anyMatch(CancelMode::acceptsCancels);
  }

  private boolean mayHoldCancels(List<Config> history) {
    return history.stream().anyMatch(entry -> modeOf(entry).honoursMarkers()) || hasWatermark();
  }

  /** Shows that cancellation was on even if the journal lacks the entry, as it can up to 0.8.0. */
  private boolean hasWatermark() {
    return markers.readWatermarks().highest() > 0;
  }

  private boolean isUnused() {
    return checkpoints.frontier().isEmpty() && checkpoints.cursors().isEmpty();
  }

  private List<Map<String, String>> entries() {
    return journal.read(JournalEntry.Settings.class, Instant.EPOCH).stream()
        .map(JournalEntry.Settings::values)
        .toList();
  }

  private static List<Config> parse(List<Map<String, String>> entries) {
    return entries.stream().map(RecordedSettings::parseCancellation).toList();
  }

  private static CancelMode modeOf(Config config) {
    return config.cancellation().mode();
  }
}
