package io.delayline.local.e2e;

import static io.delayline.local.e2e.DelayTopicFixture.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.SecureCluster;
import io.delayline.testkit.Sleep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A replica loses its ACL on billing's delay topic, which has a list of targets. The shop's
 * messages must stay on time, and billing's must wait for the cancels that the replica cannot read.
 */
@Order(0)
@Tag(Timing.TAG)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class DelayTopicAclIT {
  private static final int BILLING_PARTITIONS = 4;

  /** Leaves time to revoke the ACL before the last moment for a timely cancel. */
  private static final Duration INVOICE_DELAY = Duration.ofSeconds(50);

  private static final Duration TIMELY = Duration.ofSeconds(30);
  private static final Duration TIMEOUT_DELAY = Duration.ofSeconds(10);

  /** One each second, for longer than the 50 s after which a partition can count as stuck. */
  private static final int TIMEOUTS = 65;

  private static final long MAX_LATENESS_MILLIS = 2_000;

  /** A fetch that a broker has accepted before the denial can still return records. */
  private static final Duration FETCH_IN_PROGRESS = Duration.ofSeconds(2);

  private static SecureCluster cluster;
  private static World world;

  /** Any ACL on a topic denies what it does not allow. */
  enum Loss {
    READ(AclOperation.DESCRIBE, AclPermissionType.ALLOW),
    READ_AND_DESCRIBE(AclOperation.ALL, AclPermissionType.DENY);

    private final AclOperation operation;
    private final AclPermissionType permission;

    Loss(AclOperation operation, AclPermissionType permission) {
      this.operation = operation;
      this.permission = permission;
    }

    AclBinding on(String topic) {
      return new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
          new AccessControlEntry("User:" + SecureCluster.USER, "*", operation, permission));
    }
  }

  private record Team(String delayTopic, String target) {
    void send(KafkaProducer<byte[], byte[]> producer, int partition, String id, long due) {
      TestRecordBuilder.to(target, "delay-until", Long.toString(due))
          .header("delay-id", id)
          .partition(partition)
          .value(id)
          .send(producer, delayTopic);
    }

    void cancel(KafkaProducer<byte[], byte[]> producer, int partition, String id) {
      TestRecordBuilder.to(target, "delay-cancel", "true")
          .header("delay-id", id)
          .partition(partition)
          .send(producer, delayTopic);
    }
  }

  @BeforeAll
  static void start() {
    Path directory = SharedWorldExtension.directory();
    cluster = new SecureCluster(directory);
    world = World.start(new WorldOptions(directory, cluster.controller(), 0, 0));
    cluster.start(world.kafka());
  }

  @AfterAll
  static void stop() {
    try (var _ = world) {
      cluster.close();
    }
  }

  @ParameterizedTest
  @EnumSource
  void onlyBillingWaitsAndItsTimelyCancelsWin(Loss loss) throws Exception {
    try (Site site =
            PromotedSite.in(world, loss.name().toLowerCase(Locale.ROOT).replace('_', '-'));
        Admin admin = site.kafka().admin();
        var producer = site.kafka().producer(Map.of())) {
      var shop = new Team(site.delayTopic(), site.target("shop", 1));
      var billing = new Team(site.delayTopic() + "-billing", site.target("billing", 1));
      site.createDelayTopic(billing.delayTopic(), BILLING_PARTITIONS);
      String events = site.target("events", 1);
      RelayProcess relay = site.start(settings(shop, billing, events));
      site.awaitServing(List.of(relay));
      try (var timeouts = new TestConsumer(site.kafka(), List.of(shop.target()));
          var invoices = new TestConsumer(site.kafka(), List.of(billing.target()));
          var results = new TestConsumer(site.kafka(), List.of(events))) {
        long due = sendInvoices(producer, billing);
        awaitCommits(admin, site, billing);

        AclBinding acl = loss.on(billing.delayTopic());
        admin.createAcls(List.of(acl)).all().get();
        awaitDenial(relay, billing);
        cancelInvoices(producer, billing, due);
        assertShopIsOnTime(producer, shop, timeouts, loss);

        assertThat(problems(relay)).contains("Only these targets wait: " + billing.target());
        assertThat(invoices.readFor(Duration.ofSeconds(1))).isEmpty();
        assertThat(results.readFor(Duration.ofSeconds(1)))
            .as("results of unread cancels")
            .isEmpty();

        admin.deleteAcls(List.of(acl.toFilter())).all().get();
        assertOnlyUnpaidInvoicesArrive(invoices, results);
        eventually(() -> assertThat(problems(relay)).doesNotContain("have been waiting"));
      }
    }
  }

  /** The denied partition could cancel anything, so the shop waits until it counts as stuck. */
  @Test
  void withoutAListOfTargetsTheDeniedPartitionBecomesStuck() throws Exception {
    try (Site site = PromotedSite.in(world, "stuck");
        Admin admin = site.kafka().admin();
        var producer = site.kafka().producer(Map.of())) {
      var shop = new Team(site.delayTopic(), site.target("shop", 1));
      var billing = new Team(site.delayTopic() + "-billing", shop.target());
      site.createDelayTopic(billing.delayTopic(), 1);
      Map<String, String> settings = settings(shop, billing, site.target("events", 1));
      settings.remove("DELAYLINE_TOPIC_TARGETS");
      RelayProcess relay = site.start(settings);
      site.awaitServing(List.of(relay));
      try (var delivered = new TestConsumer(site.kafka(), List.of(shop.target()))) {
        AclBinding acl = Loss.READ_AND_DESCRIBE.on(billing.delayTopic());
        admin.createAcls(List.of(acl)).all().get();
        awaitDenial(relay, billing);
        Sleep.forDuration(FETCH_IN_PROGRESS);
        long due = System.currentTimeMillis() + TIMEOUT_DELAY.toMillis();
        billing.send(producer, 0, "unread", due);
        for (int partition = 0; partition < Site.PARTITIONS; partition++) {
          shop.send(producer, partition, "timeout-" + partition, due + 6_000L * partition);
        }

        eventually(() ->
            assertThat(problems(relay))
                .contains("Intake is stuck in " + billing.delayTopic() + "-0"));
        assertThat(delivered.awaitDistinct(Site.PARTITIONS))
            .map(ObservedRecord::value)
            .doesNotContain("unread");

        admin.deleteAcls(List.of(acl.toFilter())).all().get();
        delivered.awaitDistinct(Site.PARTITIONS + 1);
        eventually(() -> assertThat(problems(relay)).doesNotContain("Intake is stuck"));
      }
    }
  }

  private static Map<String, String> settings(Team shop, Team billing, String events) {
    Map<String, String> settings = new HashMap<>(cluster.environment());
    settings.put("DELAYLINE_CANCEL", "on");
    settings.put("DELAYLINE_ID_INDEX", "on");
    settings.put("DELAYLINE_EVENTS_TOPIC", events);
    settings.put("DELAYLINE_TOPIC", shop.delayTopic() + "," + billing.delayTopic());
    settings.put(
        "DELAYLINE_TOPIC_TARGETS",
        "%s=%s; %s=%s"
            .formatted(shop.delayTopic(), shop.target(), billing.delayTopic(), billing.target()));
    return settings;
  }

  /** Sends a paid and an unpaid invoice to each partition, and returns their due time. */
  private static long sendInvoices(KafkaProducer<byte[], byte[]> producer, Team billing) {
    long due = System.currentTimeMillis() + INVOICE_DELAY.toMillis();
    for (int partition = 0; partition < BILLING_PARTITIONS; partition++) {
      billing.send(producer, partition, "paid-" + partition, due);
      billing.send(producer, partition, "unpaid-" + partition, due);
    }
    return due;
  }

  private static void awaitCommits(Admin admin, Site site, Team billing) {
    eventually(() ->
        assertThat(
                admin
                    .listConsumerGroupOffsets(site.group())
                    .partitionsToOffsetAndMetadata()
                    .get()
                    .entrySet())
            .filteredOn(commit -> commit.getKey().topic().equals(billing.delayTopic()))
            .filteredOn(commit -> commit.getValue().offset() == 2)
            .hasSize(BILLING_PARTITIONS));
  }

  private static void awaitDenial(RelayProcess relay, Team billing) {
    eventually(() ->
        assertThat(relay.log().lines())
            .anyMatch(line -> line.contains("authorized") && line.contains(billing.delayTopic())));
  }

  /** Each cancel is in another partition than its message. */
  private static void cancelInvoices(
      KafkaProducer<byte[], byte[]> producer, Team billing, long due) {
    Sleep.forDuration(FETCH_IN_PROGRESS);
    for (int partition = 0; partition < BILLING_PARTITIONS; partition++) {
      billing.cancel(producer, (partition + 1) % BILLING_PARTITIONS, "paid-" + partition);
    }
    assertThat(System.currentTimeMillis())
        .as("the time of the last cancel, which a very busy machine can delay")
        .isLessThan(due - TIMELY.toMillis());
  }

  private static void assertShopIsOnTime(
      KafkaProducer<byte[], byte[]> producer, Team shop, TestConsumer timeouts, Loss loss) {
    for (int i = 0; i < TIMEOUTS; i++) {
      long due = System.currentTimeMillis() + TIMEOUT_DELAY.toMillis();
      shop.send(producer, i % Site.PARTITIONS, "timeout-" + i, due);
      timeouts.readFor(Duration.ofSeconds(1));
    }
    List<Long> lateness =
        timeouts.awaitDistinct(TIMEOUTS).stream()
            .map(timeout -> timeout.record().timestamp() - timeout.due())
            .toList();
    System.out.printf("Without %s, the shop's lateness in ms was %s%n", loss, lateness);
    assertThat(lateness).allMatch(millis -> millis >= 0);
    Timing.assertInDrills(
        () -> assertThat(lateness).allMatch(millis -> millis <= MAX_LATENESS_MILLIS));
  }

  private static void assertOnlyUnpaidInvoicesArrive(TestConsumer invoices, TestConsumer results) {
    for (String id : ids("paid-")) {
      ObservedRecord result =
          results.await(
              "the result of " + id,
              event -> String.valueOf(event.value()).contains("\"delayId\":\"" + id + "\""));
      assertThat(result.value()).contains("\"event\":\"cancelled\"");
    }
    invoices.awaitDistinct(BILLING_PARTITIONS);
    assertThat(invoices.readFor(Duration.ofSeconds(3)))
        .map(ObservedRecord::value)
        .hasSameElementsAs(ids("unpaid-"));
  }

  private static List<String> ids(String prefix) {
    return IntStream.range(0, BILLING_PARTITIONS).mapToObj(number -> prefix + number).toList();
  }

  private static String problems(RelayProcess relay) {
    return relay.status().required("problems").toString();
  }
}
