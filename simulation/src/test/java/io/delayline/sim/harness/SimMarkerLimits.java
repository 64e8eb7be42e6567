package io.delayline.sim.harness;

import io.delayline.config.Config;
import io.delayline.feature.requests.marker.MarkerLimits;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Gives replicas other {@link MarkerLimits}, for which the product has no setting. */
public final class SimMarkerLimits {
  /** Carries the limits among the settings of a scenario. No replica sees it. */
  public static final String VARIABLE = "MARKER_LIMITS";

  private SimMarkerLimits() {}

  /** Returns limits that a few markers reach. */
  public static MarkerLimits draw(RandomGenerator random) {
    return new MarkerLimits(
        1L << random.nextInt(9, 20),
        random.nextInt(1, 4),
        random.nextInt(1, 200),
        random.nextInt(1, 6));
  }

  static String format(MarkerLimits limits) {
    return "%d/%d/%d/%d"
        .formatted(
            limits.cacheBytes(), limits.groupMarkers(), limits.skipBytes(), limits.singleMarkers());
  }

  static Config apply(String formatted, Config config) {
    int[] sizes = Arrays.stream(formatted.split("/")).mapToInt(Integer::parseInt).toArray();
    Config.InFlightLimits old = config.inFlight();
    return new Config(
        config.topics(),
        config.rules(),
        config.shortDelay(),
        config.burst(),
        config.parking(),
        config.tier(),
        config.cancellation(),
        new Config.InFlightLimits(
            old.recordsPerSide(),
            old.bytesPerSide(),
            old.uncommittedPerPartition(),
            new MarkerLimits(sizes[0], sizes[1], sizes[2], sizes[3])),
        config.service(),
        config.metrics(),
        config.scaling(),
        config.kafka(),
        config.recordedValues());
  }
}
