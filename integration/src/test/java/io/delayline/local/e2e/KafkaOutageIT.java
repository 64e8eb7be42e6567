package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Emulators;
import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.local.drill.Verdict;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Kafka cannot be reached for a minute, while records are due. */
@Order(0)
@Tag(Timing.TAG)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ) // It starts its own broker.
class KafkaOutageIT {
  private static final Duration OUTAGE = Duration.ofSeconds(60);
  private static final Duration NOTICED_WITHIN = Duration.ofSeconds(15);
  private static final Duration DRAINED_WITHIN = Duration.ofSeconds(30);

  /** A call that failed during the outage and is not repeated affects readiness for this long. */
  private static final Duration READY_WITHIN = Duration.ofSeconds(35);

  /** Leaves enough records that become due during the outage. */
  private static final Duration QUEUED_WITHIN = Duration.ofSeconds(45);

  private static final int RECORDS = 500;
  private static final Pattern FAILURE_REPORT = Pattern.compile(" - (.+) has failed for \\d+ s");

  private final Random random = new Random(5);

  @Test
  void pausesReceivingDuringTheOutageThenDeliversOnce() {
    try (World world = Emulators.world(SharedWorldExtension.directory());
        Site site = PromotedSite.in(world, "outage")) {
      List<RelayProcess> two = site.startTwo(Map.of());
      Ledger backlog = new Ledger();
      String target = site.target("a", 4);
      send(site, target, backlog, RECORDS, 5_000, 65_000);
      awaitAllInTheQueue(two);
      runOutage(world, two);
      Instant recoveredAt = Instant.now();
      read(site, target, backlog, DRAINED_WITHIN.plusSeconds(10));
      assertBacklogDrained(backlog, recoveredAt);
      assertShortDelaysOnTime(site);
      awaitReady(two);
      SharedWorldExtension.assertNoLimitViolations(world);
    }
  }

  private static void read(Site site, String target, Ledger ledger, Duration limit) {
    try (TargetTopicReader verifier =
        new TargetTopicReader(site.kafka(), List.of(target), ledger)) {
      verifier.readUntilComplete(limit);
      verifier.readFor(Duration.ofSeconds(3));
    }
  }

  private void send(
      Site site, String target, Ledger ledger, int records, int fromMillis, int toMillis) {
    try (Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger)) {
      sender.sendSpread(target, records, 200, fromMillis, toMillis, random);
    }
  }

  private static void awaitAllInTheQueue(List<RelayProcess> relays) {
    Awaitility.await("all records are accepted and committed")
        .atMost(QUEUED_WITHIN)
        .untilAsserted(() -> {
          Counters counters = Counters.of(relays);
          assertThat(counters.sum("delayline_records_accepted_total")).isEqualTo(RECORDS);
          assertThat(counters.sum("delayline_uncommitted")).isZero();
        });
  }

  private static void awaitReady(List<RelayProcess> relays) {
    Awaitility.await("the relays are ready again")
        .atMost(READY_WITHIN)
        .untilAsserted(() ->
            assertThat(relays)
                .allSatisfy(relay -> assertThat(relay.status().required("whyNotReady")).isEmpty())
                .allMatch(RelayProcess::isReady));
  }

  private static void runOutage(World world, List<RelayProcess> relays) {
    Instant down = Instant.now();
    world.kafka().stop();
    Awaitility.await("the relays become unready")
        .atMost(NOTICED_WITHIN)
        .until(() -> relays.stream().noneMatch(RelayProcess::isReady));
    Sleep.forDuration(Duration.ofSeconds(5)); // an open long poll may still return messages
    double received = Counters.of(relays).bundles("received");
    long loggedLines = relays.getFirst().log().lines().count();
    Sleep.until(down.plus(OUTAGE));
    assertThat(Counters.of(relays).bundles("received"))
        .as("bundles received while Kafka is unavailable")
        .isEqualTo(received);
    assertRetriesAreNotLogged(relays.getFirst().log().lines().skip(loggedLines).toList());
    world.kafka().start();
  }

  /** Each failing call is reported once a minute, and little else is logged. */
  private static void assertRetriesAreNotLogged(List<String> lines) {
    assertThat(lines.stream().map(FAILURE_REPORT::matcher).filter(Matcher::find))
        .extracting(report -> report.group(1))
        .as("calls reported during the outage")
        .doesNotHaveDuplicates();
    assertThat(lines)
        .filteredOn(FAILURE_REPORT.asPredicate().negate())
        .as("other log lines during the outage")
        .hasSizeLessThan(4);
  }

  private static void assertBacklogDrained(Ledger ledger, Instant recoveredAt) {
    Verdict verdict = ledger.verdict();
    long drained = ledger.worstAfter(recoveredAt.toEpochMilli());
    System.out.printf(
        "Kafka unreachable for a minute: %s; drained after %d ms%n", verdict, drained);
    verdict.assertPromisesKept();
    verdict.assertNoDuplicates();
    assertThat(drained).as("time to drain, ms").isLessThan(DRAINED_WITHIN.toMillis());
  }

  private void assertShortDelaysOnTime(Site site) {
    Ledger ledger = new Ledger();
    String target = site.target("after", 4);
    send(site, target, ledger, 50, 200, 4_000);
    read(site, target, ledger, Duration.ofSeconds(15));
    Verdict verdict = ledger.verdict();
    verdict.assertPromisesKept();
    verdict.assertNoDuplicates();
    assertThat(verdict.lateness().max()).as("afterwards: %s", verdict).isLessThan(2_000);
  }
}
