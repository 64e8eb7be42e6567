package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.local.Tables;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TableProbe;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.relay.checkpoint.ShardExpander;
import io.delayline.runtime.Host;
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** An operator raises the number of shards, while rows wait in the old ones. */
@Order(5)
@Tag(Timing.TAG)
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class ShardIncreaseIT {
  private static final int BATCH = 400;

  private final Random random = new Random(14);
  private final Ledger ledger = new Ledger();
  private final Counters none = new Counters(Map.of());

  @Test
  void rowsOfOldAndNewShardsAreAllPromoted(World world) {
    try (Site site = Site.in(world, "shards")) {
      site.startTwo(ScaledTimes.EIGHT_SECONDS);
      String target = site.target("a", 2);
      try (Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger);
          TargetTopicReader verifier =
              new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
        sender.sendSpread(target, BATCH, 200, 44_000, 48_000, random); // due after the repair
        site.awaitParked(none, BATCH);
        assertThat(shards(site)).as("shards of rows").hasSizeBetween(2, 4);

        raiseTo16(world, site);
        Instant known = Instant.now().plusSeconds(3); // replicas read the checkpoint every tick
        Sleep.until(known);
        sender.sendSpread(target, BATCH, 200, 34_000, 38_000, random);
        site.awaitParked(none, 2 * BATCH);
        assertThat(shards(site)).as("shards of rows").contains(15).hasSizeGreaterThan(10);

        deleteTheFrontierAndLowerItsShardCount(world, site);

        verifier.readUntilComplete(Duration.ofSeconds(60));
        verifier.readFor(Duration.ofSeconds(2));
      }
      assertThat(site.rows().cursors()).hasSize(16);
      Counters counted = Counters.of(site.relays());
      assertThat(counted.rows("promoted")).as("rows").isEqualTo(counted.rows("written"));
    }
    System.out.printf("4 shards raised to 16: %s%n", ledger.verdict());
    ledger.verdict().assertPromisesKept();
    ledger.verdict().assertNoDuplicates();
    assertThat(ledger.verdict().lateness().max()).as("lateness, ms").isLessThan(2_000);
  }

  /** The replicas repair the first mistake, and tell the operator how to repair the second. */
  private static void deleteTheFrontierAndLowerItsShardCount(World world, Site site) {
    site.rows().remove("frontier");
    await("the frontier is recreated", () -> site.rows().frontier() > 0);
    assertThat(site.rows().shards()).isEqualTo(16);

    site.rows().control("frontier", "shards", AttributeValue.fromN("4"));
    await("all replicas report the problem", () -> allReport(site, "delayline shards 16"));
    raiseTo16(world, site);
    await("the problem is cleared", () -> allReport(site, "[]"));
  }

  private static boolean allReport(Site site, String problem) {
    return site.relays().stream()
        .allMatch(relay -> relay.status().path("problems").toString().contains(problem));
  }

  private static void await(String what, Callable<Boolean> holds) {
    Awaitility.await(what).atMost(30, TimeUnit.SECONDS).until(holds);
  }

  private static Set<Integer> shards(Site site) {
    return site.rows().rows().stream()
        .map(row -> TableProbe.text(row, "pk"))
        .map(key -> Integer.parseInt(key.substring(key.indexOf('#') + 1)))
        .collect(Collectors.toSet());
  }

  private static void raiseTo16(World world, Site site) {
    try (DynamoDbClient dynamo = Tables.client(world.dynamo())) {
      var stores = DynamoStores.of(dynamo, site.table(), Host.real(), new SimpleMeterRegistry());
      assertThat(new ShardExpander(stores.withRetries().checkpoints()).raise(16))
          .isEqualTo(new ShardExpander.ExpansionResult.Expanded(4, 16));
    }
  }
}
