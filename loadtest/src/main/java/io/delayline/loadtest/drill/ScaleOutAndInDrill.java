package io.delayline.loadtest.drill;

import io.delayline.local.drill.Verdict;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.Map;

/** Adds replicas under steady load and removes the oldest, one at a time. */
record ScaleOutAndInDrill(String name, String description) implements Drill {
  private static final long ON_TIME_MILLIS = 2_000;

  @Override
  public int run(DrillContext context) {
    context.startTwo(Map.of());
    context.awaitFirstPromotion();
    context.underLoad(
        200,
        3_000,
        8_000,
        () -> {
          Sleep.forDuration(Duration.ofSeconds(4));
          while (context.replicas().size() < context.scale().choose(3, 6)) {
            context.start(Map.of());
            context.awaitServing();
          }
          while (context.replicas().size() > 2) {
            context.stopOldest();
          }
          context.awaitServing();
        });
    return 0;
  }

  @Override
  public void verify(DrillContext context) {
    Verdict verdict = context.ledger().verdict();
    context.checkAtMost(
        "the p99 lateness in ms", verdict.lateness().quantile(0.99), ON_TIME_MILLIS);
    context.checkAtMost("the number of duplicates", verdict.duplicates(), 0);
  }
}
