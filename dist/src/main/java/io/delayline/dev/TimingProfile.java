package io.delayline.dev;

import io.delayline.local.LocalAwsResources;
import io.delayline.local.Ports;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The settings of the replicas that {@code dev} starts.
 *
 * @param description printed at startup
 * @param defaults settings that the user's variables override
 * @param settings settings that the user cannot override
 */
record TimingProfile(
    String description, Map<String, String> defaults, Map<String, String> settings) {

  private static final Map<String, String> COMMON_DEFAULTS =
      Map.of(
          "DELAYLINE_HTTP_BIND_ADDRESS",
          Ports.HOST,
          "DELAYLINE_ID_INDEX",
          "on",
          "DELAYLINE_BURST_QUEUE",
          LocalAwsResources.BURST_QUEUE,
          "DELAYLINE_EVENTS_TOPIC",
          "delay.events");

  /** Short enough to deliver a parked record within a minute. */
  static final TimingProfile SCALED =
      new TimingProfile(
          "Timing is scaled to show every route within a minute: records due in more than "
              + "22 s (normally 15 min) are parked, and ticks run every 5 s (normally 60 s). Use "
              + "--real-times for the defaults.",
          Map.of("DELAYLINE_HISTORY", "on"),
          Map.of(
              "DELAYLINE_SHORT_DELAY_MAX", "20s",
              "DELAYLINE_TICK_PERIOD", "5s",
              "DELAYLINE_TICK_VISIBILITY", "5s",
              "DELAYLINE_CANCEL", "on"));

  /** The production defaults. */
  static final TimingProfile REAL =
      new TimingProfile(
          "Using production timing: records due in more than 15 min are parked.",
          Map.of(),
          Map.of("DELAYLINE_CANCEL", "on"));

  TimingProfile {
    settings = Map.copyOf(settings);
  }

  /**
   * Adds the defaults and the user's {@code DELAYLINE_} variables. This profile's settings take
   * precedence.
   *
   * @param reserved variables to ignore because the local environment sets them
   */
  TimingProfile with(Map<String, String> environment, Set<String> reserved) {
    Map<String, String> all = new HashMap<>(COMMON_DEFAULTS);
    all.putAll(defaults);
    // The user's bucket is in AWS, which a local environment must not call.
    environment.forEach((name, value) -> {
      if (name.startsWith("DELAYLINE_")
          && !reserved.contains(name)
          && !name.equals("DELAYLINE_S3_BUCKET")) {
        all.put(name, value);
      }
    });
    all.putAll(settings);
    return new TimingProfile(description, Map.of(), all);
  }
}
