package io.delayline.loadtest.drill;

import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.Map;

/** Adds two seconds of latency to Kafka, so received bundles stay leased for longer. */
record KafkaLatencyDrill(String name, String description) implements Drill {
  /** On established connections, a delivery takes one or two requests. */
  private static final Duration MAX_MEDIAN_LATENESS = Duration.ofSeconds(10);

  private static final int WARM_UP_RECORDS = 100;

  @Override
  public int run(DrillContext context) {
    context.startOneOrTwo(Map.of());
    context.send(WARM_UP_RECORDS, 0, 2_000);
    Sleep.forDuration(Duration.ofSeconds(3)); // lets the replicas connect to the partition leaders
    context.send(
        context.scale().choose(500, 5_000), 4_000, context.scale().choose(15_000, 120_000));
    context.awaitAccepted();
    context.testbed().kafkaProxy().slow(Duration.ofSeconds(2));
    Sleep.forDuration(context.scale().seconds(15, 120));
    context.testbed().kafkaProxy().pass();
    return 0;
  }

  @Override
  public void verify(DrillContext context) {
    long median = context.ledger().lateness(promise -> true).quantile(0.5);
    if (median > MAX_MEDIAN_LATENESS.toMillis()) {
      context.reportTimingProblem(
          "median lateness exceeds "
              + MAX_MEDIAN_LATENESS
              + ": delivery stalled while Kafka was slow");
    }
  }
}
