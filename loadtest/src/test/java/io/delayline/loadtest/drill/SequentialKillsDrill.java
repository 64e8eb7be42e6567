package io.delayline.loadtest.drill;

import io.delayline.testkit.ScaledTimes;
import java.util.List;

/** Kills replicas of one deployment at several points in sequence. */
final class SequentialKillsDrill implements Drill {
  private final List<KillAtCallDrill> kills;

  SequentialKillsDrill(String... names) {
    this.kills =
        Drills.ALL.stream()
            .filter(drill -> List.of(names).contains(drill.name()))
            .map(KillAtCallDrill.class::cast)
            .toList();
  }

  @Override
  public String name() {
    return "kills-in-turn";
  }

  @Override
  public String description() {
    return "kill -9 at one point after the other.";
  }

  @Override
  public int run(DrillContext context) {
    context.startTwo(ScaledTimes.EIGHT_SECONDS);
    kills.forEach(kill -> kill.killOnce(context));
    return kills.size();
  }
}
