package io.delayline.loadtest.drill;

import io.delayline.local.drill.Verdict;
import io.delayline.testkit.Sleep;
import java.util.Map;

/** Kills one of two replicas under steady load, with default settings and no replacement. */
record FailoverDrill(String name, String description) implements Drill {
  private static final long MAX_LATENESS_MILLIS = 15_000;
  private static final int MAX_DUPLICATES = 150;

  @Override
  public int run(DrillContext context) {
    context.startTwo(Map.of());
    context.awaitFirstPromotion();
    context.underLoad(
        200,
        3_000,
        10_000,
        () -> {
          Sleep.forDuration(context.scale().seconds(10, 20));
          context.kill(context.replicas().getFirst());
          Sleep.forDuration(context.scale().seconds(5, 20));
        });
    return 1;
  }

  @Override
  public void verify(DrillContext context) {
    Verdict verdict = context.ledger().verdict();
    context.checkAtMost(
        "the highest lateness in ms", verdict.lateness().max(), MAX_LATENESS_MILLIS);
    context.checkAtMost("the number of duplicates", verdict.duplicates(), MAX_DUPLICATES);
  }
}
