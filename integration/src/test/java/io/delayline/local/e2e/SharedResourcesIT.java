package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.KafkaBroker;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.World;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.KafkaClients;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Follows "A second environment" and "Moving to another Kafka cluster" in docs/deployment.md, and
 * makes the mistakes that these sections warn of.
 */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class SharedResourcesIT {
  private static final String BOOTSTRAP = "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS";

  @Test
  void anotherClusterGetsTheTableOnlyAfterItsReplicasHaveStopped(World world, @TempDir Path data)
      throws Exception {
    try (var production = new DelayTopicFixture(Site.in(world, "production"));
        KafkaBroker broker = KafkaBroker.start(data);
        Admin admin = new KafkaClients(broker.bootstrap()).admin()) {
      Site site = production.site;
      RelayProcess old = production.start(ScaledTimes.EIGHT_SECONDS);
      production.send(0, "before");
      production.awaitDelivered("before");
      Map<String, String> moved = settings(site, Map.of(BOOTSTRAP, broker.bootstrap()));
      assertThat(InProcessRelayCli.execute(moved, "--setup").exit()).isZero();
      new Topics(broker.bootstrap()).create(List.of(production.target), 1, Map.of());

      assertThat(RelayCommandResult.run(moved))
          .returns(1, RelayCommandResult::exit)
          .extracting(result -> result.out() + result.err())
          .asString()
          .contains("'production-table' is used by another running installation")
          .contains(production.admin.describeCluster().clusterId().get())
          .contains(admin.describeCluster().clusterId().get())
          .contains("DELAYLINE_TABLE", "DELAYLINE_SHARED_RESOURCES=warn");

      Map<String, String> staging = new HashMap<>(moved);
      staging.put("DELAYLINE_SHARED_RESOURCES", "warn");
      assertCheck(staging, 0, "warning  The table 'production-table' is used by another");
      staging.remove("DELAYLINE_SHARED_RESOURCES");
      Map<String, String> own = createResources(world, "staging");
      staging.put("DELAYLINE_TABLE", own.get("DELAYLINE_TABLE"));
      assertCheck(staging, 1, "PROBLEM  The queue 'production-queue' is used by another");
      staging.putAll(own);
      assertCheck(staging, 0, "All is well.");

      try (var producer = site.kafka().producer(Map.of())) {
        TestRecordBuilder.to(production.target, "delay-for", "25s")
            .value("waiting")
            .partition(0)
            .send(producer, production.topic);
      }
      production.awaitCommitted(0, 2);
      old.stop();
      production.start(moved);
      var clients = new KafkaClients(broker.bootstrap());
      try (var producer = clients.producer(Map.of());
          var delivered = new TestConsumer(clients, List.of(production.target))) {
        TestRecordBuilder.to(production.target, "delay-for", "0s")
            .value("after")
            .send(producer, production.topic);
        assertThat(delivered.await(2))
            .extracting(ObservedRecord::value)
            .containsExactlyInAnyOrder("waiting", "after");
      }
      assertCheck(moved, 0, "All is well.");
      site.running().forEach(RelayProcess::stop);
    }
  }

  @Test
  void aSecondInstallationInTheSameClusterNeedsItsOwnTopicAndGroup(World world) {
    try (var first = new DelayTopicFixture(Site.in(world, "first-team"))) {
      RelayProcess relay = first.start(ScaledTimes.EIGHT_SECONDS);
      first.send(0, "delivered");
      first.awaitCommitted(0, 1);
      Map<String, String> second = settings(first.site, createResources(world, "second-team"));
      second.put("DELAYLINE_GROUP_ID", "second-team");

      assertCheck(
          second,
          1,
          "The delay topic 'first-team-delay' is used by another running installation (consumer"
              + " group 'first-team')");

      Map<String, String> separate = new HashMap<>(second);
      separate.put("DELAYLINE_TOPIC", "second-team-delay");
      first.site.createDelayTopic("second-team-delay", 1);
      assertCheck(separate, 0, "All is well.");

      relay.stop();
      assertCheck(second, 1, "The consumer group 'first-team' has already read the delay topic");
    }
  }

  @Test
  void aReplicaWhoseReadingsAreThrottledIsStillRefusedAnotherInstallationsQueue(World world) {
    try (var owner = new DelayTopicFixture(Site.in(world, "owner"));
        Site second = Site.in(world, "throttled");
        AwsProxy sqs = second.sqsProxy()) {
      owner.start(ScaledTimes.EIGHT_SECONDS);
      var readings = new AtomicInteger();
      Fault throttled = Faults.throttled();
      // The first readings raise the suspicion. The next ones fail more often than a call is
      // retried.
      sqs.fault((call, api) ->
          call.action().equals("ListQueueTags")
                  && readings.incrementAndGet() > 2
                  && readings.get() < 50
              ? throttled.answer(call, api)
              : api.answer(call));

      Map<String, String> shared = settings(second, sqs.environment());
      shared.put("DELAYLINE_DELAY_QUEUE", "owner-queue");
      RelayProcess replica = second.start(shared);

      Awaitility.await()
          .atMost(Site.START_LIMIT)
          .until(() -> !replica.isAlive() || replica.isReady());
      assertThat(replica.log()).contains("The queue 'owner-queue' is used by another running");
      assertThat(readings).hasValueGreaterThanOrEqualTo(50);
      assertCheck(settings(owner.site, Map.of()), 0, "All is well.");
    }
  }

  @Test
  void aChangeThatStrandsOrRevivesMessagesIsReportedWithTheWayBack(World world) {
    try (var fixture = new DelayTopicFixture(world, "changed");
        var producer = fixture.site.kafka().producer(Map.of())) {
      RelayProcess before = fixture.start(Map.of("DELAYLINE_CANCEL", "on"));
      String due = Instant.now().plusSeconds(600).truncatedTo(ChronoUnit.SECONDS).toString();
      var message =
          TestRecordBuilder.to(fixture.target, "delay-until", due)
              .header("delay-id", "order-1")
              .partition(0);
      message.send(producer, fixture.topic);
      message.header("delay-cancel", "true").send(producer, fixture.topic);
      var soon =
          TestRecordBuilder.to(
                  fixture.target, "delay-until", Instant.now().plusSeconds(30).toString())
              .header("delay-id", "order-2")
              .partition(0);
      soon.send(producer, fixture.topic);
      soon.header("delay-cancel", "true").send(producer, fixture.topic);
      TestRecordBuilder.to(fixture.target, "delay-for", "30s")
          .value("stranded")
          .partition(0)
          .send(producer, fixture.topic);
      fixture.awaitCommitted(0, 5);
      before.stop();
      world.queues().createDelayQueue("changed-new");
      Map<String, String> changed = fixture.site.environment();
      changed.put("DELAYLINE_DELAY_QUEUE", "changed-new");

      RelayProcess after = fixture.start(changed);

      for (String problem :
          List.of("The former queue 'changed-queue' still has", "Cancelled messages are waiting")) {
        assertThat(after.log().lines())
            .anyMatch(it -> it.contains("ERROR") && it.contains(problem));
        assertThat(after.status().path("problems").toString()).contains(problem);
        assertCheck(changed, 1, "PROBLEM  " + problem);
      }
      changed.put("DELAYLINE_BURST_QUEUE", "changed-queue");
      changed.put("DELAYLINE_BURST_WRITES", "off");
      changed.put("DELAYLINE_CANCEL", "obey");
      assertCheck(changed, 0, "All is well.");
      after.stop();
      RelayProcess corrected = fixture.start(changed);
      DelayTopicFixture.awaitMetric(corrected, "delayline_records_cancelled_total", 1);
      assertThat(fixture.delivered.await(1))
          .extracting(ObservedRecord::value)
          .containsExactly("stranded");
    }
  }

  private static Map<String, String> settings(Site site, Map<String, String> overrides) {
    Map<String, String> settings = site.environment();
    settings.putAll(ScaledTimes.EIGHT_SECONDS);
    settings.putAll(overrides);
    return settings;
  }

  private static Map<String, String> createResources(World world, String name) {
    world.tables().create(name);
    world.queues().createDelayQueue(name + "-delay");
    world.queues().createTickQueue(name + "-ticks.fifo");
    return Map.of(
        "DELAYLINE_TABLE", name,
        "DELAYLINE_DELAY_QUEUE", name + "-delay",
        "DELAYLINE_TICK_QUEUE", name + "-ticks.fifo");
  }

  private static void assertCheck(Map<String, String> settings, int exitCode, String text) {
    RelayCommandResult result = InProcessRelayCli.execute(settings, "--check");
    assertThat(result.out()).contains(text).doesNotContain("Cannot check");
    assertThat(result.exit()).as(result.out()).isEqualTo(exitCode);
  }
}
