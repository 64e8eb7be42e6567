package io.delayline.loadtest.drill;

import io.delayline.local.drill.AwsProxy;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * SQS is unavailable for longer than {@code max.poll.interval.ms}, under load and with a low
 * in-flight limit. Partitions must pause without any replica leaving the group.
 */
record SqsOutageDrill(String name, String description) implements Drill {
  @Override
  public int run(DrillContext context) {
    context.startOneOrTwo(
        Map.of(
            "DELAYLINE_MAX_UNCOMMITTED",
            String.valueOf(context.scale().choose(100, 1_000)),
            "DELAYLINE_CONSUMER_MAX_POLL_INTERVAL_MS",
            context.scale().choose(8, 60) + "000"));
    context.underLoad(
        200,
        0,
        30_000,
        () -> {
          Sleep.forDuration(Duration.ofSeconds(4));
          forEachProxy(context, AwsProxy::stop);
          Sleep.forDuration(context.scale().seconds(15, 180));
          forEachProxy(context, AwsProxy::start);
          Sleep.forDuration(Duration.ofSeconds(4));
        });
    return 1;
  }

  private static void forEachProxy(DrillContext context, Consumer<AwsProxy> change) {
    context.replicas().forEach(replica -> change.accept(replica.sqs()));
  }
}
