package io.delayline.loadtest.drill;

import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Repeatedly rebalances the group under back-pressure: an extra consumer joins, receives partitions
 * and leaves without processing them.
 */
record RebalanceDrill(String name, String description) implements Drill {
  private static final int MAX_UNCOMMITTED = 100; // per partition
  private static final int BURST = 3_000;

  /** Slow, but short enough that a replica still waits for the response during revocation. */
  private static final Duration SQS_LATENCY = Duration.ofSeconds(2);

  /**
   * A few duplicates are allowed: after a long gap between responses, a replica stops waiting for a
   * send.
   */
  private static final int MAX_DUPLICATE_PERCENT = 1;

  @Override
  public int run(DrillContext context) {
    int rounds = context.scale().choose(2, 10); // each is two rebalances
    context.startOneOrTwo(Map.of("DELAYLINE_MAX_UNCOMMITTED", String.valueOf(MAX_UNCOMMITTED)));
    Fault slow = Faults.slow(SQS_LATENCY).of("SendMessageBatch");
    context.replicas().forEach(each -> each.injectFault(slow));
    for (int round = 0; round < rounds; round++) {
      context.send(BURST, 2_500, 20_000);
      DrillContext.await(
          "partitions are paused",
          Duration.ofSeconds(20),
          () -> context.counters().sum("delayline_partitions_paused") > 0);
      joinAndLeaveGroup(context);
      Sleep.forDuration(Duration.ofSeconds(1));
    }
    context.replicas().forEach(each -> each.injectFault(Fault.NONE));
    return 2 * rounds;
  }

  @Override
  public void verify(DrillContext context) {
    long duplicates = context.ledger().verdict().duplicates();
    if (duplicates > context.ledger().promised() * MAX_DUPLICATE_PERCENT / 100) {
      context.reportTimingProblem("graceful rebalances caused " + duplicates + " duplicates");
    }
  }

  private static void joinAndLeaveGroup(DrillContext context) {
    Map<String, Object> settings =
        Map.of(
            "bootstrap.servers", context.site().kafka().bootstrap(),
            "group.id", context.site().group(),
            "partition.assignment.strategy", CooperativeStickyAssignor.class.getName(),
            "enable.auto.commit", "false");
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of(context.site().delayTopic()));
      long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
      while (consumer.assignment().isEmpty() && System.nanoTime() - end < 0) {
        consumer.poll(Duration.ofMillis(100));
      }
      if (consumer.assignment().isEmpty()) {
        throw new IllegalStateException(
            "The extra consumer was assigned no partitions within 20 s");
      }
    }
  }
}
