package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** A real process reports denied calls and a missing target within 30 s, and then recovers. */
@Order(0)
@Tag("drill")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class FailureReportingIT {
  private static final List<String> REPORTS =
      List.of(
          "SendMessageBatch \\(enqueue new records\\) on SQS queue 'failures-queue' has failed for"
              + " \\d+ s. Grant sqs:SendMessage. Cause: [^\"\n"
              + "]*AccessDenied",
          "Query \\(list the cursors\\) on DynamoDB table 'failures-table' has failed for \\d+ s."
              + " Grant dynamodb:Query. Cause: [^\"\n"
              + "]*AccessDenied",
          "Kafka topic 'failures-missing' has failed for \\d+ s. Create [^\"\n]*does not exist");

  private final Random random = new Random(3);
  private final Ledger ledger = new Ledger();

  @Test
  void reportsPersistentFailuresAndTheirRecovery(World world) {
    try (Site site = Site.in(world, "failures");
        AwsProxy sqs = site.sqsProxy();
        AwsProxy dynamo = site.dynamoProxy();
        Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger)) {
      Map<String, String> environment = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
      environment.putAll(sqs.environment());
      environment.putAll(dynamo.environment());
      RelayProcess relay = site.start(environment);
      site.awaitServing(List.of(relay));
      String target = site.target("orders", 1);
      Runnable traffic = () -> sender.sendSpread(target, 2, 100, 5_000, 7_000, random);

      sqs.fault(Faults.denied(Set.of("sqs:SendMessage")).of("SendMessageBatch"));
      dynamo.fault(Faults.denied(Set.of("dynamodb:Query")));
      // The first record has an id, so it waits for the table and does not reach its target.
      sender.sendSpread("failures-missing", 2, 100, 0, 1, random);
      await("reported", Duration.ofSeconds(30), traffic, () -> assertReported(relay));

      sqs.fault(Fault.NONE);
      dynamo.fault(Fault.NONE);
      String created = site.target("missing", 1);
      await("recovered", Duration.ofSeconds(100), traffic, () -> assertRecovered(relay));
      try (TargetTopicReader verifier =
          new TargetTopicReader(site.kafka(), List.of(target, created), ledger)) {
        verifier.readUntilComplete(Duration.ofSeconds(40));
      }
      ledger.verdict().assertPromisesKept();
      System.out.println(relay.log());
    }
  }

  private static void assertReported(RelayProcess relay) {
    for (String report : REPORTS) {
      assertThat(relay.log()).containsPattern(report);
      assertThat(relay.status().path("problems").toString()).containsPattern(report);
    }
    assertThat(relay.status().path("whyNotReady").toString()).contains("SendMessageBatch");
    assertThat(relay.isReady()).isFalse();
    Counters metrics = Counters.of(List.of(relay));
    assertThat(metrics.sum("delayline_problems")).isGreaterThanOrEqualTo(REPORTS.size());
    assertThat(metrics.sum("delayline_unready")).isEqualTo(1);
  }

  private static void assertRecovered(RelayProcess relay) {
    assertThat(relay.status().required("problems")).isEmpty();
    assertThat(relay.isReady()).isTrue();
    assertThat(relay.metrics()).contains("delayline_problems 0.0", "delayline_unready 0.0");
    assertThat(relay.log())
        .contains(
            "'failures-queue' has recovered",
            "'failures-table' has recovered",
            "'failures-missing' has recovered");
  }

  private static void await(
      String state, Duration limit, Runnable traffic, ThrowingRunnable assertion) {
    long start = System.nanoTime();
    Awaitility.await(state)
        .atMost(limit)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() -> {
          traffic.run();
          assertion.run();
        });
    System.out.printf("Failures %s after %.1f s%n", state, (System.nanoTime() - start) / 1e9);
  }
}
