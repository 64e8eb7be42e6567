package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TableProbe;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.testkit.ScaledTimes;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Removal of promoted rows, by deletion or by TTL. The last test waits for the rows of the first,
 * and the test of TTL runs during their retention.
 */
@Order(5)
@Tag("drill")
@ExtendWith(SharedWorldExtension.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class RowCleanupIT {
  private static final int RECORDS = 200;

  /** The frontier, and the cursors of the first four shards. */
  private static final int CHECKPOINT_ITEMS = 5;

  private static final long TTL_GRACE_SECONDS = Duration.ofDays(7).toSeconds();

  /** The shortest retention that the ticks of {@link ScaledTimes#EIGHT_SECONDS} allow. */
  private static final Duration RETENTION = Duration.ofSeconds(16 * 7);

  private static Site deleting;
  private static RelayProcess deletingRelay;

  private final Ledger ledger = new Ledger();
  private int rows;

  @BeforeAll
  static void start(World world) {
    deleting = Site.in(world, "cleanup-delete");
    Map<String, String> settings = settings("delete");
    settings.put("DELAYLINE_SHORT_DELAY_MAX", "7s");
    settings.put("DELAYLINE_LEAD", "1500ms");
    deletingRelay = deleting.start(settings);
  }

  @AfterAll
  static void stop() {
    deleting.close();
  }

  @Test
  @Order(1)
  void keepsPromotedRowsAfterTheirDelivery() {
    try (TargetTopicReader verifier = parkRecords(deleting, deletingRelay)) {
      verifier.readUntilComplete(Duration.ofSeconds(45));
      verifier.readFor(Duration.ofSeconds(2));
    }
    assertThat(deleting.rows().waiting()).isEmpty();
    assertThat(deleting.rows().rows()).as("promoted rows").hasSize(rows);
    assertDeliveredOnce();
  }

  @Test
  @Order(3)
  void deletesPromotedRowsAfterTheRetentionAndKeepsTheCheckpoint() {
    Awaitility.await("the table is empty")
        .pollInterval(1, TimeUnit.SECONDS)
        .atMost(RETENTION.plusSeconds(15))
        .until(() -> deleting.rows().rows().isEmpty());
    assertThat(deleting.rows().control()).hasSize(CHECKPOINT_ITEMS);
    Awaitility.await("the deletes are counted")
        .atMost(5, TimeUnit.SECONDS)
        .untilAsserted(() -> {
          Counters counted = Counters.of(List.of(deletingRelay));
          assertThat(counted.rows("removed")).isPositive().isEqualTo(counted.rows("written"));
          assertBilledToParkedPath(counted);
        });
  }

  @Test
  @Order(2)
  void rowsLeftToExpireAreNeverSentAgain(World world) {
    try (Site site = Site.in(world, "cleanup-ttl")) {
      RelayProcess relay = site.start(settings("ttl"));
      try (TargetTopicReader verifier = parkRecords(site, relay)) {
        verifier.readUntilComplete(Duration.ofSeconds(45));
        Awaitility.await("delivered bundles are deleted from the queue")
            .atMost(15, TimeUnit.SECONDS)
            .until(() -> site.queue().messages() == 0);
        relay.kill();
        site.start(settings("ttl")).awaitReady(Site.START_LIMIT);
        long frontier = site.rows().frontier();
        Awaitility.await("shards are promoted again")
            .atMost(25, TimeUnit.SECONDS)
            .until(() -> site.rows().cursors().stream().allMatch(cursor -> cursor > frontier + 2));
        verifier.readFor(Duration.ofSeconds(2));
        assertThat(site.rows().rows()).as("rows left for TTL").hasSize(rows);
      }
      assertThat(site.rows().control()).hasSize(CHECKPOINT_ITEMS);
      assertThat(Counters.of(site.running()).rows("removed")).isZero();
      assertDeliveredOnce();
    }
  }

  /** Parks records, checks their rows and returns a verifier for the target. */
  private TargetTopicReader parkRecords(Site site, RelayProcess relay) {
    site.awaitServing(List.of(relay));
    Awaitility.await("the checkpoint exists")
        .atMost(Site.START_LIMIT)
        .until(() -> site.rows().control().size() == CHECKPOINT_ITEMS);
    String target = site.target("a", 2);
    try (Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger)) {
      sender.sendSpread(target, RECORDS, 200, 17_000, 19_000, new Random(10));
    }
    site.awaitParked(new Counters(Map.of()), RECORDS);
    List<Map<String, AttributeValue>> parked = site.rows().rows();
    rows = parked.size();
    assertThat(parked).isNotEmpty().allSatisfy(RowCleanupIT::assertExpires);
    assertThat(parked.stream().mapToLong(row -> TableProbe.number(row, "count")).sum())
        .as("records in the rows")
        .isEqualTo(RECORDS);
    return new TargetTopicReader(site.kafka(), List.of(target), ledger);
  }

  /** DynamoDB TTL only works on a number attribute in epoch seconds. */
  private static void assertExpires(Map<String, AttributeValue> row) {
    assertThat(row)
        .hasEntrySatisfying(
            "expiresAt", expires -> assertThat(expires.type()).isEqualTo(AttributeValue.Type.N));
    assertThat(TableProbe.number(row, "expiresAt"))
        .isEqualTo(TableProbe.number(row, "due") / 1_000 + TTL_GRACE_SECONDS);
  }

  private static void assertBilledToParkedPath(Counters counted) {
    assertThat(counted.sum("delayline_records_delivered_total", "way=\"table\""))
        .isEqualTo(RECORDS);
    String writeUnits = "delayline_dynamodb_write_units_total";
    assertThat(counted.sum(writeUnits, "purpose=\"parking\"")).as("rows written").isPositive();
    assertThat(counted.sum(writeUnits, "purpose=\"promotion\"")).as("rows deleted").isPositive();
    String sends = "delayline_sqs_calls_total{action=\"SendMessageBatch\",purpose=";
    assertThat(counted.samples()).containsKey(sends + "\"promotion\"}");
    assertThat(counted.samples()).doesNotContainKey(sends + "\"intake\"}");
  }

  private void assertDeliveredOnce() {
    ledger.verdict().assertPromisesKept();
    ledger.verdict().assertNoDuplicates();
  }

  private static Map<String, String> settings(String cleanup) {
    Map<String, String> settings = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
    settings.put("DELAYLINE_CLEANUP", cleanup);
    return settings;
  }
}
