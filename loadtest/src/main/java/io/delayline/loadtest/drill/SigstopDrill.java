package io.delayline.loadtest.drill;

import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;

/**
 * Freezes a replica until its leases expire, and resumes it after another has taken over its work.
 */
record SigstopDrill(String name, String description) implements Drill {
  @Override
  public int run(DrillContext context) {
    context.startTwo(ScaledTimes.EIGHT_SECONDS);
    ProxiedReplica frozen = context.replicas().getFirst();
    context.underLoad(
        perSecond(context),
        0,
        14_000,
        () -> {
          Sleep.forDuration(Duration.ofSeconds(6));
          context.allowDuplicates(frozen);
          frozen.process().pause();
          Sleep.forDuration(context.scale().seconds(23, 60));
          frozen.process().resume();
          Sleep.forDuration(Duration.ofSeconds(4));
        });
    return 2; // the takeover, and the resumed replica finishing the same work
  }

  private static int perSecond(DrillContext context) {
    return context.scale().choose(50, 150);
  }

  /**
   * Permits as duplicates only redeliveries, the frozen replica's uncommitted records, and its half
   * of one second of traffic between the scrape and the freeze. Its held records are already
   * included.
   */
  @Override
  public void verify(DrillContext context) {
    double limit =
        context.counters().redelivered()
            + context.duplicateAllowance().uncommitted()
            + perSecond(context) / 2.0;
    long duplicates = context.ledger().verdict().duplicates();
    if (duplicates > limit) {
      context.reportTimingProblem(
          "%d duplicates, but the freeze explains only %.0f".formatted(duplicates, limit));
    }
  }
}
