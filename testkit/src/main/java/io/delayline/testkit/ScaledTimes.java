package io.delayline.testkit;

import java.util.Map;

/** Relay settings that shorten the parked path from minutes to seconds. */
public final class ScaledTimes {
  /** The test settings that {@code --help} recommends. Delays over 22 s are parked. */
  public static final Map<String, String> TWENTY_SECONDS =
      Map.of(
          "DELAYLINE_SHORT_DELAY_MAX", "20s",
          "DELAYLINE_TICK_PERIOD", "5s",
          "DELAYLINE_TICK_VISIBILITY", "5s");

  /**
   * For a load that saturates the machine. A promoter then stalls long enough to lose a lease of 2
   * s, and its page is promoted twice. Delays over 15 s are parked.
   */
  public static final Map<String, String> THIRTEEN_SECONDS =
      Map.of(
          "DELAYLINE_SHORT_DELAY_MAX", "13s",
          "DELAYLINE_TICK_PERIOD", "2s",
          "DELAYLINE_TICK_VISIBILITY", "4s");

  /** The shortest settings that work on a busy machine. Delays over 10 s are parked. */
  public static final Map<String, String> EIGHT_SECONDS =
      Map.of(
          "DELAYLINE_SHORT_DELAY_MAX", "8s",
          "DELAYLINE_TICK_PERIOD", "1s",
          "DELAYLINE_TICK_VISIBILITY", "2s");

  private ScaledTimes() {}
}
