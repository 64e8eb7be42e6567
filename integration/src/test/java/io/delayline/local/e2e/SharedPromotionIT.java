package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.local.drill.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Five replicas post the same ticks and share promotion. */
@Order(4)
@Tag(Timing.TAG)
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class SharedPromotionIT {
  private static final int REPLICAS = 5;
  private static final int SHARDS = 4;
  private static final Duration PERIOD = Duration.ofSeconds(3);
  private static final int PERIODS = 4;
  private static final int BYTES = 200;

  private static final Map<String, String> TIMES =
      Map.of(
          "DELAYLINE_SHORT_DELAY_MAX", "12s",
          "DELAYLINE_TICK_PERIOD", "3s",
          "DELAYLINE_TICK_VISIBILITY", "3s");

  private static final List<RelayProcess> relays = new ArrayList<>();
  private static Site site;

  private final Random random = new Random(12);
  private final Ledger ledger = new Ledger();

  @BeforeAll
  static void start(World world) {
    site = Site.in(world, "five");
    for (int i = 0; i < REPLICAS; i++) {
      relays.add(site.start(TIMES));
    }
    site.awaitServing(relays);
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  @Test
  void eachTickHasOneSchedulerAndEachShardOnePromoter() {
    String target = site.target("a", 4);
    try (Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger);
        TargetTopicReader verifier = new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
      sender.sendSpread(target, 2_000, BYTES, 23_000, 26_500, random); // parked well before
      Timing.assertInDrills(SharedPromotionIT::assertEachTickIsHandledOnce);
      verifier.readUntilComplete(Timing.TIMEOUT);
      verifier.readFor(Duration.ofSeconds(2));
    }
    Verdict verdict = ledger.verdict();
    Counters counted = Counters.of(relays);
    System.out.printf("five replicas: %s%s%n", verdict, counted.report());
    verdict.assertPromisesKept();
    Timing.assertInDrills(() -> {
      verdict.assertNoDuplicates();
      assertThat(counted.parked()).as("parked").isEqualTo(2_000);
      assertThat(counted.rows("promoted")).as("rows").isEqualTo(counted.rows("written"));
    });
  }

  private static void assertEachTickIsHandledOnce() {
    IdlePromotionSnapshot before = IdlePromotionSnapshot.await(site, relays);
    Map<String, Double> posted = posted();
    Awaitility.await("ticks raise the frontier")
        .atMost(PERIOD.multipliedBy(3 * PERIODS))
        .until(() -> site.rows().frontier() >= before.frontier() + PERIODS * PERIOD.toSeconds());
    IdlePromotionSnapshot after = IdlePromotionSnapshot.await(site, relays);
    long ticks = after.ticksSince(before, PERIOD);
    assertThat(after.ticksReceived() - before.ticksReceived()).as("schedulers").isEqualTo(ticks);
    assertThat(after.assignmentsReceived() - before.assignmentsReceived())
        .as("promoters")
        .isEqualTo(ticks * SHARDS);
    Awaitility.await("every replica has posted every tick")
        .until(() -> haveAllPosted(PERIODS, posted));
  }

  /** The ticks that each replica has posted, by its name. */
  private static Map<String, Double> posted() {
    return relays.stream()
        .collect(
            Collectors.toMap(
                RelayProcess::name,
                relay -> Counters.of(List.of(relay)).sum("delayline_ticks_posted_total")));
  }

  private static boolean haveAllPosted(int ticks, Map<String, Double> before) {
    return posted().entrySet().stream()
        .allMatch(each -> each.getValue() - before.getOrDefault(each.getKey(), 0.0) >= ticks);
  }
}
