package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.local.drill.Verdict;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs relay processes while a random 20 % of all their SQS and DynamoDB calls are throttled. */
@Order(3)
@Tag(Timing.TAG)
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(TestLocks.CPU)
class RandomFailuresIT {
  private static final double RATE = 0.2;
  private static final int CHUNKED_RECORD_BYTES = 900_000;

  private final Random random = new Random(1);

  @Test
  void deliversOnTimeWhileThrottled(World world) {
    try (AwsProxy dynamo = AwsProxy.ofDynamo(world.dynamo().endpoint());
        AwsProxy sqs = AwsProxy.ofSqs(world.sqs().endpoint());
        Site site = Site.in(world, "random-throttling")) {
      Map<String, String> environment = new HashMap<>(ScaledTimes.TWENTY_SECONDS);
      for (AwsProxy proxy : List.of(dynamo, sqs)) {
        proxy.fault(Faults.throttled().withProbability(RATE, new Random(2)));
        environment.putAll(proxy.environment());
      }
      site.startTwo(environment);

      Verdict verdict = deliverLoad(site);

      System.out.println("A fifth of all calls throttled: " + verdict);
      verdict.assertPromisesKept();
      verdict.assertNoDuplicates();
      assertThat(verdict.lateness().max()).as("%s", verdict).isLessThan(2_000);
      Counters counters = Counters.of(site.relays());
      assertThat(counters.parked()).as("parked records").isGreaterThan(500);
      assertThat(counters.sum("delayline_dynamodb_failures_total")).isPositive();
      assertThat(counters.sum("delayline_sqs_failures_total")).isPositive();
    }
  }

  /** Sends short, parked and chunked records. Some have ids, and some are cancelled. */
  private Verdict deliverLoad(Site site) {
    Ledger ledger = new Ledger();
    String target = site.target("target", 4);
    try (Sender sender =
            new Sender(site.kafka(), site.delayTopic(), ledger, Sender.Ids.SOME_WITH_CANCELS);
        TargetTopicReader verifier = new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
      for (int second = 0; second < 10; second++) {
        sender.sendSpread(target, 100, 200, 5_000, 20_000, random);
        sender.sendSpread(target, 100, 200, 26_000, 35_000, random);
        sender.sendSpread(target, 1, CHUNKED_RECORD_BYTES, 10_000, 35_000, random);
        Sleep.forDuration(Duration.ofSeconds(1));
      }
      verifier.readUntilComplete(Duration.ofSeconds(60));
    }
    return ledger.verdict();
  }
}
