package io.delayline.sim;

import java.util.ArrayList;
import java.util.List;

/**
 * Notes a disruption when healthy services answer several consecutive calls of one replica so
 * slowly that no record that needs them all can be on time. All times are in seconds.
 */
final class SlowCallChains {
  /** Allows for a few ordinary calls between two slow ones. */
  private static final double MAX_GAP = 0.25;

  private final SimEnvironment env;
  private final List<Disruption> chains = new ArrayList<>();

  SlowCallChains(SimEnvironment env) {
    this.env = env;
  }

  void onCall(double duration) {
    if (duration <= Guarantees.SLOW_CALL) {
      return;
    }
    double now = env.now();
    chains.removeIf(chain -> chain.to() < now - MAX_GAP);
    double start =
        chains.stream()
            .filter(chain -> chain.to() <= now + 0.001)
            .mapToDouble(Disruption::from)
            .min()
            .orElse(now);
    var chain = new Disruption(Disruption.Cause.SLOW_CALLS, start, now + duration);
    chains.add(chain);
    if (start < now && chain.to() - start > Guarantees.ON_TIME) {
      env.disruptions().add(chain);
    }
  }
}
