package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.Sender;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.testkit.PromotedSite;
import io.delayline.testkit.SecureCluster;
import io.delayline.testkit.Sleep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Wrong credentials, revoked ACLs and open transactions, on three brokers with TLS and SCRAM. */
@Order(0)
@Tag("drill")
@Execution(ExecutionMode.SAME_THREAD)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class KafkaSecurityIT {
  private static final Duration REPORT_LIMIT = Duration.ofSeconds(30);

  private static SecureCluster cluster;
  private static World world;
  private static Site site;
  private static RelayProcess relay;
  private static Admin admin;

  private final Ledger ledger = new Ledger();
  private final Random random = new Random(5);

  /** The relay starts with a password that the brokers accept only after its first attempt. */
  @BeforeAll
  static void start() {
    Path directory = SharedWorldExtension.directory();
    cluster = new SecureCluster(directory);
    world = World.start(new WorldOptions(directory, cluster.controller(), 0, 0));
    cluster.start(world.kafka());
    site = PromotedSite.in(world, "secure");
    admin = site.kafka().admin();
    Map<String, String> environment = new HashMap<>(cluster.environment("rotated"));
    environment.put("DELAYLINE_TARGET_GRACE", "40s");
    relay = site.start(environment);
    Awaitility.await()
        .atMost(Site.START_LIMIT)
        .until(() -> relay.log().contains("Kafka authentication failed"));
    cluster.setPassword("rotated");
    site.awaitServing(List.of(relay));
  }

  @AfterAll
  static void stop() {
    admin.close();
    site.close();
    cluster.close();
    world.close();
  }

  @Test
  void wrongCredentialsEndAReplica() {
    Map<String, String> environment = site.environment();
    environment.putAll(cluster.environment("wrong"));
    RelayProcess rejected = site.start(environment);

    Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> !rejected.isAlive());
    assertThat(rejected.stop()).isEqualTo(1);
    assertThat(
            rejected.log().lines().filter(line -> line.startsWith("Kafka authentication failed")))
        .singleElement()
        .asString()
        .contains("DELAYLINE_KAFKA_SASL_");
  }

  @Test
  void deliversEveryRecordAfterPermissionsWereRevokedBriefly() throws Exception {
    String writeDenied = site.target("write", 3);
    String allDenied = site.target("all", 3);
    try (Sender sender = new Sender(site.kafka(), site.delayTopic(), ledger)) {
      sender.sendSpread(writeDenied, 100, 100, 0, 12_000, random);
      sender.sendSpread(allDenied, 100, 100, 0, 12_000, random);
      Sleep.forDuration(Duration.ofSeconds(3));
      denyBriefly(
          deny(ResourceType.TOPIC, writeDenied, AclOperation.WRITE),
          deny(ResourceType.TOPIC, allDenied, AclOperation.ALL));
      for (AclBinding acl :
          List.of(
              deny(ResourceType.TOPIC, site.delayTopic(), AclOperation.ALL),
              deny(ResourceType.GROUP, site.group(), AclOperation.ALL))) {
        denyBriefly(acl);
        sender.sendSpread(writeDenied, 50, 100, 0, 1_000, random);
      }
    }

    try (var reader =
        new TargetTopicReader(site.kafka(), List.of(writeDenied, allDenied), ledger)) {
      reader.readUntilComplete(Duration.ofMinutes(1));
    }

    ledger.verdict().assertPromisesKept();
    assertThat(relay.log())
        .contains(
            "not authorized to write to target topic " + writeDenied,
            "not authorized to write to target topic " + allDenied);
  }

  @Test
  void reportsADeniedTargetAndDeadLettersAfterTheGracePeriod() throws Exception {
    String target = site.target("denied", 1);
    admin.createAcls(List.of(deny(ResourceType.TOPIC, target, AclOperation.WRITE))).all().get();
    long due = System.currentTimeMillis() + 3_000;
    try (var producer = site.kafka().producer(Map.of());
        TestConsumer letters = new TestConsumer(site.kafka(), List.of(site.deadLetterTopic()))) {
      producer.send(record(0, target, due)).get();

      awaitProblem("'" + target + "'", "Grant");
      ObservedRecord letter = letters.await(1).getFirst();
      assertThat(letter.error()).isEqualTo("TARGET_REFUSED");
      assertThat(letter.record().timestamp()).isGreaterThanOrEqualTo(due + 40_000);
    }
  }

  @Test
  void advisesThePermissionForADeniedDelayTopic() throws Exception {
    AclBinding acl = deny(ResourceType.TOPIC, site.delayTopic(), AclOperation.ALL);
    admin.createAcls(List.of(acl)).all().get();
    try {
      awaitProblem("Grant Read on the topic. Cause: delay topic " + site.delayTopic());
      assertThat(problems()).doesNotContain("Create the resource");
    } finally {
      admin.deleteAcls(List.of(acl.toFilter())).all().get();
    }
    Awaitility.await().until(() -> relay.isReady() && !problems().contains("Grant Read"));
  }

  /** Short transactions follow each other in another partition until the report appears. */
  @Test
  void reportsOnlyATransactionThatStaysOpen() throws Exception {
    String target = site.target("transactions", 1);
    try (var slow = site.kafka().producer(Map.of("transactional.id", "slow"));
        var quick = site.kafka().producer(Map.of("transactional.id", "quick"))) {
      slow.initTransactions();
      quick.initTransactions();
      slow.beginTransaction();
      RecordMetadata first = slow.send(record(3, target, System.currentTimeMillis())).get();

      Awaitility.await()
          .atMost(REPORT_LIMIT)
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(1))
          .untilAsserted(() -> {
            quick.beginTransaction();
            quick.send(record(4, target, System.currentTimeMillis())).get();
            Sleep.forDuration(Duration.ofSeconds(1));
            String problems = problems();
            quick.commitTransaction();
            assertThat(problems).contains("open transaction");
          });

      assertThat(problems())
          .contains(
              site.delayTopic() + "-3 at offset " + first.offset(),
              "describe-producers --topic " + site.delayTopic() + " --partition 3");
      assertThat(problems() + relay.log()).doesNotContain(site.delayTopic() + "-4 at offset");
      assertThat(relay.isReady()).isTrue();

      slow.commitTransaction();
      Awaitility.await().until(() -> !problems().contains("open transaction"));
    }
  }

  private static void denyBriefly(AclBinding... acls) throws Exception {
    admin.createAcls(List.of(acls)).all().get();
    Sleep.forDuration(Duration.ofSeconds(5));
    admin.deleteAcls(Stream.of(acls).map(AclBinding::toFilter).toList()).all().get();
  }

  private static AclBinding deny(ResourceType type, String name, AclOperation operation) {
    // Any ACL on a resource denies what it does not allow, so Read leaves only Read and Describe.
    var entry =
        operation == AclOperation.WRITE
            ? new AccessControlEntry(
                "User:" + SecureCluster.USER, "*", AclOperation.READ, AclPermissionType.ALLOW)
            : new AccessControlEntry(
                "User:" + SecureCluster.USER, "*", operation, AclPermissionType.DENY);
    return new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL), entry);
  }

  private static ProducerRecord<byte[], byte[]> record(int partition, String target, long due) {
    var record = new ProducerRecord<>(site.delayTopic(), partition, new byte[1], new byte[1]);
    record.headers().add("delay-topic", target.getBytes(UTF_8));
    record.headers().add("delay-until", String.valueOf(due).getBytes(UTF_8));
    return record;
  }

  private static void awaitProblem(String... parts) {
    long start = System.nanoTime();
    Awaitility.await()
        .atMost(REPORT_LIMIT)
        .untilAsserted(() -> assertThat(problems()).contains(parts));
    System.out.printf("Reported after %.1f s: %s%n", (System.nanoTime() - start) / 1e9, problems());
  }

  private static String problems() {
    return relay.status().path("problems").toString();
  }
}
