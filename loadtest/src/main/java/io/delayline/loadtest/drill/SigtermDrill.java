package io.delayline.loadtest.drill;

import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Random;

/** Stops replicas gracefully under load, one at a time. No message may be requeued twice. */
record SigtermDrill(String name, String description) implements Drill {
  private static final int BACKLOG = 300;
  private static final int PER_SECOND = 150;
  private static final int LONGEST_DELAY = 5_000;

  @Override
  public int run(DrillContext context) {
    context.startTwo(Map.of());
    int stops = context.scale().choose(3, 10);
    Instant backlogDue = Instant.now().plus(context.scale().seconds(120, 330));
    sendBacklog(context, backlogDue);
    int depth = context.site().queue().messages();
    context.underLoad(
        PER_SECOND,
        0,
        LONGEST_DELAY,
        () -> {
          for (int stop = 0; stop < stops; stop++) {
            Sleep.forDuration(Duration.ofSeconds(3));
            context.stopOldest();
            context.start(Map.of());
            context.awaitServing();
          }
        });
    Sleep.forDuration(Duration.ofMillis(LONGEST_DELAY));
    checkQueueDepth(context, depth, backlogDue.minusSeconds(5));
    Sleep.until(backlogDue); // the backlog can only be verified once it is due
    return 0;
  }

  /**
   * Fewer messages mean loss. Extra messages may be late records of the load, so they get time to
   * drain.
   */
  private static void checkQueueDepth(DrillContext context, int before, Instant deadline) {
    int now = context.site().queue().messages();
    while (now > before && Instant.now().isBefore(deadline)) {
      Sleep.forDuration(Duration.ofMillis(250));
      now = context.site().queue().messages();
    }
    if (Instant.now().isAfter(deadline)) {
      context.reportProblem(
          "the backlog became due before the queue depth was compared (%d messages, expected %d); rerun on a less busy machine"
              .formatted(now, before));
    } else if (now != before) {
      context.reportProblem("the queue holds %d messages, expected %d".formatted(now, before));
    }
  }

  /** Sends records that stay in the queue during all restarts. */
  private static void sendBacklog(DrillContext context, Instant due) {
    Random random = new Random(23);
    for (int i = 0; i < BACKLOG; i++) {
      context.sender().sendRandom(context.target(), due.plusMillis(50L * i), 200, random);
    }
    context.sender().flush();
    context.awaitAccepted();
  }
}
