package io.delayline.loadtest.drill;

import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Kafka, SQS and DynamoDB stop responding but keep connections open. Replicas must recover within a
 * minute after the outage.
 */
record BlackHoleDrill(String name, String description) implements Drill {
  private static final Duration MAX_RECOVERY_TIME = Duration.ofMinutes(1);

  /**
   * A record can be duplicated twice: its offset is uncommitted, and a send, produce or delete was
   * applied without a response. An outage of only Kafka or only SQS causes one of the two.
   */
  private static final int MAX_DUPLICATES_PER_RECORD = 2;

  @Override
  public int run(DrillContext context) {
    context.startOneOrTwo(Map.of());
    context.send(context.scale().choose(300, 2_000), 0, context.scale().choose(20_000, 180_000));
    Sleep.forDuration(Duration.ofSeconds(3));
    context.replicas().forEach(context::allowDuplicates);
    context.testbed().kafkaProxy().blackHole();
    context.replicas().forEach(each -> each.injectFault(Faults.blackHole()));
    Sleep.forDuration(context.scale().seconds(20, 180));
    context.testbed().kafkaProxy().pass();
    context.replicas().forEach(each -> each.injectFault(Fault.NONE));
    Instant restoredAt = Instant.now();
    context.awaitServing();
    if (Duration.between(restoredAt, Instant.now()).compareTo(MAX_RECOVERY_TIME) > 0) {
      context.reportTimingProblem("recovery took longer than " + MAX_RECOVERY_TIME);
    }
    return MAX_DUPLICATES_PER_RECORD;
  }
}
