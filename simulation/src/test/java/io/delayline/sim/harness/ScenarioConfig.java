package io.delayline.sim.harness;

import io.delayline.feature.requests.marker.MarkerLimits;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The deployment that a scenario runs on.
 *
 * @param skews the clock skew of each replica in seconds; its size is the number of replicas
 * @param shards the initial shard count; 0 for a table without a checkpoint
 * @param pageRows the maximum number of rows per query page
 * @param variables replica settings, without the {@code DELAYLINE_} prefix
 */
public record ScenarioConfig(
    SimTimeScale scale,
    List<Double> skews,
    int partitions,
    int shards,
    int pageRows,
    Map<String, String> variables) {
  public static final ScenarioConfig SCALED =
      new ScenarioConfig(
          SimTimeScale.SCALED, List.of(0.0, 0.0), 4, 4, 1000, Map.of("TARGET_GRACE", "30s"));
  public static final ScenarioConfig DEFAULT =
      new ScenarioConfig(
          SimTimeScale.DEFAULT, List.of(0.0, 0.0), 4, 4, 1000, Map.of("TARGET_GRACE", "30s"));

  public ScenarioConfig replicas(int count) {
    return skewed(java.util.Collections.nCopies(count, 0.0));
  }

  public ScenarioConfig skewed(List<Double> seconds) {
    return new ScenarioConfig(scale, seconds, partitions, shards, pageRows, variables);
  }

  public ScenarioConfig partitions(int count) {
    return new ScenarioConfig(scale, skews, count, shards, pageRows, variables);
  }

  public ScenarioConfig shards(int count) {
    return new ScenarioConfig(scale, skews, partitions, count, pageRows, variables);
  }

  public ScenarioConfig pageRows(int rows) {
    return new ScenarioConfig(scale, skews, partitions, shards, rows, variables);
  }

  public ScenarioConfig with(String key, String value) {
    Map<String, String> more = new TreeMap<>(variables);
    more.put(key, value);
    return new ScenarioConfig(scale, skews, partitions, shards, pageRows, more);
  }

  public ScenarioConfig with(MarkerLimits limits) {
    return with(SimMarkerLimits.VARIABLE, SimMarkerLimits.format(limits));
  }
}
