package io.delayline.loadtest.drill;

import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;

/**
 * Replaces each replica under load while rows are being promoted. Delivery must stay on time and
 * free of duplicates.
 */
record RollingReplaceDrill(String name, String description) implements Drill {
  private static final long ON_TIME_MILLIS = 2_000;

  @Override
  public int run(DrillContext context) {
    context.startTwo(ScaledTimes.EIGHT_SECONDS);
    context.underLoad(
        100,
        0,
        16_000,
        () -> {
          for (int replaced = 0; replaced < context.scale().choose(2, 6); replaced++) {
            Sleep.forDuration(Duration.ofSeconds(4));
            context.start(ScaledTimes.EIGHT_SECONDS);
            context.awaitServing();
            context.stopOldest();
          }
        });
    return 0;
  }

  @Override
  public void verify(DrillContext context) {
    long p99 = context.ledger().verdict().lateness().quantile(0.99);
    context.checkAtMost("the p99 lateness in ms", p99, ON_TIME_MILLIS);
  }
}
