package io.delayline.loadtest.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.drill.Faults;
import io.delayline.model.HeaderNames;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Stops a replica while cancels by id wait for DynamoDB, and the plain delays between them are
 * already in SQS. The next replica must not repeat those.
 */
record BulkCancelDrill(String name, String description) implements Drill {
  private static final String BULK_TARGET = "bulk";
  private static final int DELAYS = 1_000;
  private static final int CANCELS_PER_DELAY = 5;

  /** Longer than the linger time of the delays, and shorter than the cancels can take. */
  private static final Duration UNTIL_STOP = Duration.ofSeconds(2);

  @Override
  public int run(DrillContext context) {
    ProxiedReplica first = context.start(Map.of());
    context.awaitServing();
    first.dynamo().fault(Faults.slow(Duration.ofMillis(20)));
    send(context);
    Sleep.forDuration(UNTIL_STOP);
    if (first.counters().sum("delayline_uncommitted") == 0) {
      context.reportProblem("the cancels were finished before the stop, so it tested nothing");
    }
    context.stopOldest();
    context.start(Map.of());
    context.awaitServing();
    return 0;
  }

  private static void send(DrillContext context) {
    Random random = new Random(24);
    try (var producer = context.site().kafka().producer(Map.of())) {
      for (int i = 0; i < DELAYS * CANCELS_PER_DELAY; i++) {
        byte[] id = ("id" + i).getBytes(UTF_8);
        var cancel = new ProducerRecord<>(context.site().delayTopic(), id, new byte[0]);
        cancel.headers().add(HeaderNames.TOPIC, BULK_TARGET.getBytes(UTF_8));
        cancel.headers().add(HeaderNames.ID, id);
        cancel.headers().add(HeaderNames.CANCEL, "true".getBytes(UTF_8));
        var _ = producer.send(cancel);
        if (i % CANCELS_PER_DELAY == 0) {
          context.sender().sendRandom(context.target(), Instant.now().plusSeconds(18), 200, random);
        }
      }
    }
    context.sender().flush();
  }

  @Override
  public void verify(DrillContext context) {
    context.checkAtMost("the number of duplicates", context.ledger().duplicates().size(), 0);
  }
}
