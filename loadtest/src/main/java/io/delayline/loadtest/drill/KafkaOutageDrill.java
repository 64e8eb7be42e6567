package io.delayline.loadtest.drill;

import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.Map;

/** Kafka is unavailable while thousands of records become due. */
record KafkaOutageDrill(String name, String description) implements Drill {
  @Override
  public int run(DrillContext context) {
    Duration outage = context.scale().seconds(20, 240);
    context.startTwo(Map.of());
    int last = (int) outage.plusSeconds(10).toMillis();
    context.send(context.scale().choose(500, 5_000), 5_000, last);
    context.awaitAccepted();
    context.testbed().world().kafka().stop();
    Sleep.forDuration(outage);
    context.testbed().world().kafka().start();
    return 1;
  }
}
