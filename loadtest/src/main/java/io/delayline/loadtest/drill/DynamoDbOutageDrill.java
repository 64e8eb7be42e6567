package io.delayline.loadtest.drill;

import io.delayline.local.drill.AwsProxy;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** DynamoDB is unavailable across two ticks while rows are due for promotion. */
record DynamoDbOutageDrill(String name, String description) implements Drill {
  private static final Map<String, String> THIRTY_SECOND_TICKS =
      Map.of(
          "DELAYLINE_SHORT_DELAY_MAX", "2m",
          "DELAYLINE_TICK_PERIOD", "30s",
          "DELAYLINE_TICK_VISIBILITY", "30s");

  @Override
  public int run(DrillContext context) {
    boolean isShort = context.scale() == DrillScale.SHORT;
    int shortest = isShort ? 10_000 : 130_000;
    context.startTwo(isShort ? ScaledTimes.EIGHT_SECONDS : THIRTY_SECOND_TICKS);
    int records = context.scale().choose(300, 3_000);
    context.send(records, shortest, 2 * shortest);
    context.awaitAccepted();
    forEachProxy(context, AwsProxy::stop);
    context.send(records, shortest, 2 * shortest);
    Sleep.forDuration(context.scale().seconds(5, 75));
    forEachProxy(context, AwsProxy::start);
    Sleep.forDuration(Duration.ofMillis(shortest));
    return 1;
  }

  private static void forEachProxy(DrillContext context, Consumer<AwsProxy> change) {
    context.replicas().forEach(replica -> change.accept(replica.dynamo()));
  }
}
