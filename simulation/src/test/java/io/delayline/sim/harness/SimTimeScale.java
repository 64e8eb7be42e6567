package io.delayline.sim.harness;

import io.delayline.app.ReplicaFixture;
import io.delayline.config.Config;
import java.util.HashMap;
import java.util.Map;

/** The timing settings of a run, in seconds: either scaled down or the production defaults. */
public record SimTimeScale(double shortDelayMax, double tickPeriod, double tickVisibility) {
  public static final SimTimeScale SCALED = new SimTimeScale(20, 5, 5);
  public static final SimTimeScale DEFAULT = new SimTimeScale(900, 60, 300);

  /**
   * The LEAD setting: the seconds for which a new row is ahead of the frontier. No run changes it.
   */
  public static final double LEAD = 2;

  /** The value of a variable that is left to the table. */
  public static final String UNSET = "(unset)";

  /** How long promoted rows are kept. */
  public double rowRetention() {
    return 16 * shortDelayMax;
  }

  /** The configuration of a replica, with further variables. A scenario names its features. */
  public Config config(Map<String, String> more) {
    Map<String, String> variables = new HashMap<>();
    variables.put("SHORT_DELAY_MAX", (int) shortDelayMax + "s");
    variables.put("TICK_PERIOD", (int) tickPeriod + "s");
    variables.put("TICK_VISIBILITY", (int) tickVisibility + "s");
    variables.put("CANCEL", "off");
    variables.put("ID_INDEX", "off");
    variables.putAll(more);
    variables.values().removeIf(UNSET::equals);
    String limits = variables.remove(SimMarkerLimits.VARIABLE);
    Config config = ReplicaFixture.config(variables);
    return limits == null ? config : SimMarkerLimits.apply(limits, config);
  }
}
