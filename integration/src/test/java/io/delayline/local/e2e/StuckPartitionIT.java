package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * An open transaction may hide cancels, but must not hold up the messages of other partitions for
 * as long as it lasts. The test prints their lateness, and does not limit it.
 */
@Order(0)
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class StuckPartitionIT {
  /** The last partition. Each of the others gets one message, due 6 s after the previous one. */
  private static final int STUCK = Site.PARTITIONS - 1;

  /** By default, the broker would abort the transaction after a minute. */
  private static final Map<String, String> LONG_TRANSACTIONS =
      Map.of("transactional.id", "stuck", "transaction.timeout.ms", "900000");

  @Test
  void deliversTheOtherPartitionsAndReportsTheStuckOne(World world) {
    try (Site site = PromotedSite.in(world, "stuck")) {
      String target = site.target("target", 1);
      RelayProcess relay = site.start(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on"));
      site.awaitServing(List.of(relay));

      try (var producer = site.kafka().producer(Map.of());
          var transactional = site.kafka().producer(LONG_TRANSACTIONS);
          var delivered = new TestConsumer(site.kafka(), List.of(target))) {
        transactional.initTransactions();
        transactional.beginTransaction();
        long stuckAt =
            message(target, STUCK, 10).send(transactional, site.delayTopic()).timestamp();
        for (int partition = 0; partition < STUCK; partition++) {
          message(target, partition, 10 + 6 * partition).send(producer, site.delayTopic());
        }

        await()
            .ignoreExceptions()
            .untilAsserted(() ->
                assertThat(stuckProblems(relay))
                    .singleElement()
                    .asString()
                    .contains(site.delayTopic() + "-" + STUCK)
                    .containsPattern("(?i)cancels.* may fail"));
        List<ObservedRecord> others = delivered.awaitDistinct(STUCK);
        printLateness(others, stuckAt);
        assertThat(others).map(ObservedRecord::value).doesNotContain("partition " + STUCK);

        transactional.commitTransaction();
        delivered.awaitDistinct(Site.PARTITIONS);
        await().ignoreExceptions().untilAsserted(() -> assertThat(stuckProblems(relay)).isEmpty());
      }
    }
  }

  private static TestRecordBuilder message(String target, int partition, int delaySeconds) {
    return TestRecordBuilder.to(target, "delay-for", delaySeconds + "s")
        .header("delay-id", "timeout-" + partition)
        .partition(partition)
        .value("partition " + partition);
  }

  private static List<String> stuckProblems(RelayProcess relay) {
    return relay
        .status()
        .required("problems")
        .valueStream()
        .map(JsonNode::toString)
        .filter(problem -> problem.contains("Intake is stuck in"))
        .toList();
  }

  private static void printLateness(List<ObservedRecord> messages, long stuckAt) {
    messages.stream()
        .sorted(Comparator.comparingLong(ObservedRecord::due))
        .forEach(message ->
            System.out.printf(
                "Due %d s after the transaction began: %d ms late%n",
                (message.due() - stuckAt) / 1_000, message.record().timestamp() - message.due()));
  }
}
