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
import io.delayline.testkit.ScaledTimes;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Corrupts the frontier and cursors, then repairs them by following the relay's instructions. */
@Order(1)
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class CorruptCheckpointIT {
  private static final int SHARDS = 4;
  private static final int BYTES = 200;
  private static final long YEAR = Duration.ofDays(365).toSeconds();
  private static final AttributeValue BAD = AttributeValue.fromS("soon");

  private final Random random = new Random(12);
  private final Ledger ledger = new Ledger();

  /** Parked records become due throughout, and the short path keeps running. */
  @Test
  void reportsEachCorruptionAndLosesNoRecord(World world) {
    try (Site site = Site.in(world, "bad-control")) {
      RelayProcess relay = site.start(ScaledTimes.EIGHT_SECONDS);
      site.awaitServing(List.of(relay));
      await("the cursors exist", () -> site.rows().cursors().size() == SHARDS);
      String target = site.target("target", 4);
      try (Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger);
          TargetTopicReader verifier =
              new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
        sender.sendSpread(target, 300, BYTES, 30_000, 50_000, random);
        site.awaitParked(new Counters(Map.of()), 300);
        ExtraTraffic traffic =
            (records, within) -> sender.sendSpread(target, records, BYTES, 0, within, random);

        repairValuesOfTheWrongType(site, relay, traffic);
        assertRecovers(relay);
        repairImplausibleValues(site, relay, traffic);
        assertRecovers(relay);
        repairAllItems(site, relay, traffic);
        assertRecovers(relay);

        verifier.readUntilComplete(Timing.TIMEOUT);
      }
      ledger.verdict().assertPromisesKept();
    }
  }

  private static void repairValuesOfTheWrongType(
      Site site, RelayProcess relay, ExtraTraffic traffic) {
    long lowest = Collections.min(site.rows().cursors());
    site.rows().control("cursor#1", "second", BAD);
    site.rows().control("frontier", "second", BAD);
    await("the frontier is reported", () -> problems(relay).contains("frontier"));
    assertThat(problems(relay))
        .contains("2 checkpoint items are invalid: frontier and cursor#1.", "'second'")
        .doesNotContain("answer");
    assertThat(relay.isReady()).as("ready").isTrue();
    traffic.send(200, 20_000);
    Sleep.forDuration(Duration.ofSeconds(8));
    site.rows().control("frontier", "second", second(Instant.now().getEpochSecond() + 8));
    await("only a cursor is bad", () -> problems(relay).contains("sk 'cursor#1'"));
    site.rows().cursor(1, lowest);
  }

  private static void repairImplausibleValues(Site site, RelayProcess relay, ExtraTraffic traffic) {
    long lowest = Collections.min(site.rows().cursors());
    site.rows().control("cursor#1", "second", second(0));
    await("the cursor is reported", () -> problems(relay).contains("cursor of shard 1"));
    site.rows().cursor(1, lowest);
    site.rows().control("frontier", "second", second(Instant.now().getEpochSecond() + YEAR));
    await("the frontier is reported", () -> problems(relay).contains("frontier"));
    assertThat(relay.isReady()).as("ready").isTrue();
    traffic.send(100, 15_000);
    site.rows().control("frontier", "second", second(Instant.now().getEpochSecond() + 8));
  }

  /** The operator deletes the frontier before reading the rest of the instructions. */
  private static void repairAllItems(Site site, RelayProcess relay, ExtraTraffic traffic) {
    await("promotion is seen", () -> lowestCursor(relay) > 0);
    List<String> items = List.of("frontier", "cursor#0", "cursor#1", "cursor#2", "cursor#3");
    items.forEach(item -> site.rows().control(item, "second", second(-5)));
    String all = "frontier, cursor#0, cursor#1, cursor#2 and cursor#3.";
    await(
        "all items are reported",
        () -> { // a scheduler that had read the frontier before raises it once more
          site.rows().control("frontier", "second", second(-5));
          return problems(relay).contains("5 checkpoint items are invalid: " + all);
        });
    assertThat(relay.isReady()).as("ready").isTrue();
    traffic.send(100, 15_000);
    site.rows().remove("frontier");
    String cursors = "4 checkpoint items are invalid: cursor#0, cursor#1, cursor#2 and cursor#3.";
    await("the cursors are reported", () -> problems(relay).contains(cursors));
    long lowest = lowestCursor(relay);
    for (int shard = 0; shard < SHARDS; shard++) {
      site.rows().cursor(shard, lowest);
    }
    await("the frontier is recreated", () -> site.rows().frontier() > 0);
  }

  private static void assertRecovers(RelayProcess relay) {
    await("no problem is reported", () -> problems(relay).isEmpty());
  }

  /** The last valid lowest cursor, which the relay keeps reporting. */
  private static long lowestCursor(RelayProcess relay) {
    return (long) Counters.of(List.of(relay)).sum("delayline_cursor_lowest");
  }

  /** Sends additional records while the checkpoint is corrupt. */
  private interface ExtraTraffic {
    void send(int records, int withinMillis);
  }

  private static AttributeValue second(long second) {
    return AttributeValue.fromN(String.valueOf(second));
  }

  private static String problems(RelayProcess relay) {
    StringBuilder text = new StringBuilder();
    relay.status().path("problems").forEach(each -> text.append(each.asText()).append('\n'));
    return text.toString();
  }

  private static void await(String what, Callable<Boolean> holds) {
    Awaitility.await(what).atMost(Timing.TIMEOUT).until(holds);
  }
}
