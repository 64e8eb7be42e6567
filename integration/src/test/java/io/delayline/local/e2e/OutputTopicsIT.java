package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.BrokerOptions;
import io.delayline.local.KafkaBroker;
import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.Topics;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.clients.producer.internals.BuiltInPartitioner;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Target, dead-letter and event topics that change or reject records under a running relay. */
@Order(2)
@Tag(Timing.TAG)
class OutputTopicsIT {
  private static final long MAX_LATENESS_MS = 2_000;
  private static final int MAX_ATTEMPTS = 10;

  /** Longer than the relay's producers keep topic metadata. */
  private static final Duration METADATA_REFRESH = Duration.ofSeconds(2);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private static World world;
  private static Site site;
  private static RelayProcess relay;
  private static Admin admin;
  private static KafkaProducer<byte[], byte[]> producer;
  private static String events;

  @BeforeAll
  static void start() {
    var acls =
        Map.of(
            "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "allow.everyone.if.no.acl.found", "true");
    world =
        World.start(
            new WorldOptions(
                SharedWorldExtension.directory(), new BrokerOptions(0, 0, acls), 0, 0));
    site = PromotedSite.in(world, "output");
    events = site.target("events", 2);
    relay =
        site.start(
            Map.of(
                "DELAYLINE_CANCEL",
                "on",
                "DELAYLINE_EVENTS_TOPIC",
                events,
                "DELAYLINE_RETRY_ORDERS",
                "2s,3s"));
    site.awaitServing(List.of(relay));
    admin = site.kafka().admin();
    producer = site.kafka().producer(Map.of());
    String warmUp = site.target("warm-up", 1);
    deliver(warmUp, TestRecordBuilder.to(warmUp, "delay-for", "3s"));
  }

  @AfterAll
  static void stop() {
    producer.close();
    admin.close();
    site.close();
    world.close();
  }

  @Test
  void deliversToAPartitionThatWasJustAdded() throws Exception {
    String target = usedTarget("added", 1);
    grow(target, 2);
    ObservedRecord record = deliver(target, dueNow(target).header("delay-partition", "1"));
    assertThat(record.record().partition()).isEqualTo(1);
    assertOnTime(List.of(record));
  }

  @Test
  void deliversToAPartitionAddedWhileTheRecordIsInTheQueue() throws Exception {
    String target;
    RecordMetadata sent;
    int attempts = 0;
    do { // On a busy machine, the record can be due before the partition exists.
      target = site.target("growing" + attempts, 1);
      sent = send(TestRecordBuilder.to(target, "delay-for", "3s").header("delay-partition", "1"));
      grow(target, 2);
    } while (now() >= sent.timestamp() + 3_000 && ++attempts < MAX_ATTEMPTS);

    assertThat(await(target, sent).record().partition()).isEqualTo(1);
  }

  @Test
  void partitionsKeysByTheNewPartitionCount() throws Exception {
    String target = usedTarget("grown", 1);
    grow(target, 4);
    Thread.sleep(METADATA_REFRESH);
    assertThat(deliver(target, dueNow(target).key(keyOf(3, 4))).record().partition()).isEqualTo(3);
  }

  @Test
  void followsATargetThatIsRecreatedWithFewerPartitions() throws Exception {
    String target = usedTarget("shrunk", 4);
    delete(List.of(target));
    site.target("shrunk", 1);
    assertOnTime(List.of(deliver(target, dueNow(target).key(keyOf(0, 4)))));
    assertOnTime(List.of(deliver(target, dueNow(target).key(keyOf(3, 4)))));
    assertRejected(dueNow(target).header("delay-partition", "3"), "BAD_PARTITION");
  }

  @Test
  void deletedTargetsDelayNoOtherTargetAndResumeWhenRecreated() throws Exception {
    String healthy = usedTarget("healthy", 1);
    List<String> deleted = IntStream.range(0, 5).mapToObj(i -> usedTarget("gone" + i, 1)).toList();
    delete(deleted);
    Thread.sleep(METADATA_REFRESH);
    deleted.forEach(target -> send(dueNow(target)));
    assertOnTime(List.of(deliver(healthy, dueNow(healthy))));
    world.topics().create(deleted, 1, Map.of());
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), deleted)) {
      mailbox.await(deleted.size());
    }
  }

  @Test
  void aMissingTargetIsLoggedDelaysNoOtherTargetAndIsUsedOnceCreated() {
    RecordMetadata waiting = send(dueNow("output-late"));
    assertOnTime(List.of(deliver("output-warm-up", dueNow("output-warm-up"))));
    awaitLog("output-late does not exist");
    await(site.target("late", 1), waiting);
  }

  @ParameterizedTest
  @EnumSource(names = {"READ", "DESCRIBE_CONFIGS"}) // READ implies DESCRIBE; neither allows WRITE
  void followsPermissionChanges(AclOperation onlyAllowed) throws Exception {
    String target = usedTarget("acl-" + onlyAllowed.code(), 1);
    AclBinding acl = allowOnly(onlyAllowed, target);
    RecordMetadata denied = send(dueNow(target));
    awaitLog("not authorized to write to target topic " + target);
    remove(acl);
    await(target, denied);
    assertOnTime(List.of(deliver(target, dueNow(target))));
  }

  @Test
  void followsConfigChanges() throws Exception {
    String target = usedTarget("configs", 1);
    TestRecordBuilder large = dueNow(target).key(keyOf(0, 1)).value(random(20_000));
    configure(target, "cleanup.policy", "compact");
    configure(target, "max.message.bytes", "10000");
    assertRejected(dueNow(target), "TARGET_REFUSED");
    assertRejected(large, "TARGET_REFUSED");
    configure(target, "cleanup.policy", "delete");
    configure(target, "max.message.bytes", "100000");
    assertOnTime(List.of(deliver(target, dueNow(target)), deliver(target, large)));
  }

  @Test
  void compressesARecordThatIsTooLargeUncompressed() {
    String target = site.target("json", 1, Map.of("max.message.bytes", "262144"));
    String json = "{\"order\": 42},".repeat(25_000);
    assertThat(deliver(target, TestRecordBuilder.to(target, "delay-for", "3s").value(json)).value())
        .isEqualTo(json);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 500})
  void keylessRecordsDoNotDelayKeyedOnesOnACompactedTarget(int perRound) throws Exception {
    String target = site.target("compact" + perRound, 1, Map.of("cleanup.policy", "compact"));
    sendRounds(10, perRound, i -> dueNow(target).key(i % 20 == 7 ? null : key(i)));
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      assertOnceAndOnTime(mailbox.await(10 * perRound * 19 / 20));
    }
  }

  /**
   * About seven records fit the target's batches, so a round of 500 needs over 150 requests in a
   * row. Each round waits for the previous one, or the lateness would measure the machine's speed.
   */
  @ParameterizedTest
  @ValueSource(ints = {20, 500})
  @ResourceLock(TestLocks.CPU)
  void oversizedRecordsDoNotDelaySmallOnes(int perRound) throws Exception {
    String target = site.target("small" + perRound, 1, Map.of("max.message.bytes", "2000"));
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      List<ObservedRecord> all = List.of();
      for (int round = 1; round <= 10; round++) {
        sendRounds(1, perRound, i -> dueNow(target).value(random(i % 20 == 7 ? 5_000 : 100)));
        all = mailbox.await(round * perRound * 19 / 20);
      }
      assertOnceAndOnTime(all);
    }
  }

  @Test
  void anUnavailablePartitionDelaysOnlyItsOwnRecords() throws Exception {
    String offline = "output-offline";
    String belowMinIsr = "output-min-isr";
    int first = world.kafka().nodeId();
    try (KafkaBroker second = world.kafka().startBeside(SharedWorldExtension.directory())) {
      List<Integer> both = List.of(first, second.nodeId());
      create(new NewTopic(offline, Map.of(0, List.of(first), 1, List.of(second.nodeId()))));
      create(new NewTopic(belowMinIsr, Map.of(0, both, 1, both)));
      var onFirst = Optional.of(new NewPartitionReassignment(List.of(first)));
      admin
          .alterPartitionReassignments(Map.of(new TopicPartition(belowMinIsr, 0), onFirst))
          .all()
          .get();
      awaitThat(
          "the partition is reassigned",
          () -> partitions(belowMinIsr).getFirst().replicas().size() == 1);
      configure(belowMinIsr, "min.insync.replicas", "2");
      second.stop();
      List<String> targets = List.of(offline, belowMinIsr);
      sendRounds(24, 8, i -> dueNow(targets.get(i % 2)).key(keyOf(i / 2 % 2, 2)));
      sendRounds(6, 8, i -> dueNow(targets.get(i % 2)).value(random(40_000)));
      second.start();
      try (TestConsumer mailbox = new TestConsumer(site.kafka(), targets)) {
        awaitThat(
            "all records arrive", () -> mailbox.readFor(Duration.ofMillis(500)).size() >= 240);
        List<ObservedRecord> all = mailbox.await(240);
        assertOnTime(
            all.stream()
                .filter(each -> each.record().partition() == 0 || each.record().key() == null)
                .toList());
      }
      delete(targets);
    }
  }

  @Test
  void keepsDeadLettersUntilTheirTopicAcceptsThemAgain() throws Exception {
    String topic = site.deadLetterTopic();
    TestRecordBuilder invalid = new TestRecordBuilder().value(random(5_000));
    assertRejected(invalid, "MISSING_TARGET");
    delete(List.of(topic));
    RecordMetadata sent = sendAndWait(invalid);
    world.topics().create(List.of(topic), 1, Map.of());
    await(topic, sent);

    AclBinding acl = allowOnly(AclOperation.READ, topic);
    sent = sendAndWait(invalid);
    remove(acl);
    await(topic, sent);

    configure(topic, "max.message.bytes", "2000");
    configure(topic, "cleanup.policy", "compact");
    grow(topic, 3);
    sent = sendAndWait(invalid);
    try {
      assertThat(deliver(topic, new TestRecordBuilder().key(keyOf(2, 3))).record().partition())
          .isEqualTo(2);
    } finally {
      configure(topic, "max.message.bytes", "2000000");
      configure(topic, "cleanup.policy", "delete");
    }
    await(topic, sent);
  }

  @Test
  void publishesEventsAgainAfterTheirTopicChanges() throws Exception {
    String id = new String(keyOf(2, 3), UTF_8);
    TestRecordBuilder cancel =
        TestRecordBuilder.to("output-warm-up", "delay-until", Long.toString(now() + 600_000))
            .header("delay-id", id)
            .header("delay-cancel", "true");
    awaitResult(send(cancel));
    AclBinding acl = allowOnly(AclOperation.READ, events);
    sendAndAwaitLostEvent(cancel);
    remove(acl);
    delete(List.of(events));
    Thread.sleep(METADATA_REFRESH);
    sendAndAwaitLostEvent(cancel);
    site.target("events", 1);
    assertThat(awaitResult(send(cancel)).record().partition()).isZero();
    grow(events, 3);
    Thread.sleep(METADATA_REFRESH);
    assertThat(awaitResult(send(cancel)).record().partition()).isEqualTo(2);
  }

  /** Until this event has failed, the open circuit breaker would drop the next one. */
  private static void sendAndAwaitLostEvent(TestRecordBuilder cancel) {
    sendAndAwaitCount(cancel, "delayline.events.lost");
  }

  private static ObservedRecord awaitResult(RecordMetadata request) {
    String field = "\"createdUpTo\":" + request.timestamp();
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(events))) {
      return mailbox.await(field, each -> String.valueOf(each.value()).contains(field));
    }
  }

  @Test
  void retriesThatKeepAnOldTimestampWaitOrAreReported() throws Exception {
    String target = site.target("retried", 1);
    long created;
    double overdue;
    boolean readInTime;
    int attempts = 0;
    do { // A retry that a busy relay reads after its due time is overdue too.
      overdue = count("delayline.retries.overdue");
      created = now();
      readInTime = retryTwice(target, created);
    } while (!readInTime && ++attempts < MAX_ATTEMPTS);

    deliver(target, retry(target, created - 60_000));
    assertThat(count("delayline.retries.overdue") - overdue).isEqualTo(1);
    assertThat(relay.log()).contains("was already overdue");

    configure(site.delayTopic(), "message.timestamp.type", "LogAppendTime");
    long sent = now();
    assertThat(deliver(target, retry(target, created - 60_000)).record().timestamp())
        .isGreaterThanOrEqualTo(sent + 2_000);
  }

  /** Returns whether the relay has read both retries before they were due. */
  private static boolean retryTwice(String target, long created) {
    RecordMetadata sent = sendAndAwaitCount(retry(target, created), "delayline.records.accepted");
    long firstRead = now();
    ObservedRecord first = await(target, sent);
    TestRecordBuilder again = retry(target, created);
    first.record().headers().forEach(header -> again.header(header.key(), header.value()));
    sent = sendAndAwaitCount(again, "delayline.records.accepted");
    long secondRead = now();
    ObservedRecord second = await(target, sent);
    assertThat(second.due()).isEqualTo(created + 5_000);
    return firstRead < first.due() && secondRead < second.due();
  }

  private static TestRecordBuilder retry(String target, long timestamp) {
    return TestRecordBuilder.to(target, "delay-retry", "orders").timestamp(timestamp);
  }

  /** Creates a target whose metadata the relay has cached. */
  private static String usedTarget(String name, int partitions) {
    String target = site.target(name, partitions);
    deliver(target, dueNow(target).key(keyOf(0, partitions)));
    return target;
  }

  private static TestRecordBuilder dueNow(String target) {
    return TestRecordBuilder.to(target, "delay-for", "0s");
  }

  private static RecordMetadata send(TestRecordBuilder draft) {
    return draft.send(producer, site.delayTopic());
  }

  private static RecordMetadata sendAndWait(TestRecordBuilder draft) throws InterruptedException {
    RecordMetadata sent = send(draft);
    Thread.sleep(METADATA_REFRESH);
    return sent;
  }

  private static RecordMetadata sendAndAwaitCount(TestRecordBuilder draft, String meter) {
    double before = count(meter);
    RecordMetadata sent = send(draft);
    awaitThat(meter + " increases", () -> count(meter) > before);
    return sent;
  }

  private static double count(String meter) {
    return Counters.of(List.of(relay)).count(meter);
  }

  private static void awaitLog(String text) {
    awaitThat("the relay logs " + text, () -> relay.log().contains(text));
  }

  /**
   * A broker applies a change after the controller has acknowledged it, and may fail a request for
   * a new topic until then.
   */
  private static void awaitThat(String description, Callable<Boolean> condition) {
    Awaitility.await(description)
        .atMost(Timing.TIMEOUT)
        .pollDelay(Duration.ZERO)
        .pollInterval(POLL_INTERVAL)
        .ignoreException(ExecutionException.class)
        .until(condition);
  }

  private static void sendRounds(int rounds, int perRound, IntFunction<TestRecordBuilder> draft)
      throws InterruptedException {
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < perRound; i++) {
        var _ = producer.send(draft.apply(round * perRound + i).build(site.delayTopic()));
      }
      producer.flush();
      Thread.sleep(500);
    }
  }

  private static ObservedRecord deliver(String topic, TestRecordBuilder draft) {
    return await(topic, send(draft));
  }

  private static ObservedRecord await(String topic, RecordMetadata sent) {
    String origin = sent.topic() + "-" + sent.partition() + "-" + sent.offset();
    try (TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(topic))) {
      return mailbox.await(origin, each -> each.header("delayed-origin").equals(origin));
    }
  }

  private static void assertRejected(TestRecordBuilder draft, String error) {
    assertThat(deliver(site.deadLetterTopic(), draft).error()).isEqualTo(error);
  }

  private static void assertOnceAndOnTime(List<ObservedRecord> records) {
    assertThat(records).extracting(each -> each.header("delayed-id")).doesNotHaveDuplicates();
    assertOnTime(records);
  }

  private static void assertOnTime(List<ObservedRecord> records) {
    var lateness =
        records.stream()
            .mapToLong(each -> each.record().timestamp() - each.due())
            .summaryStatistics();
    System.out.println(
        "lateness in ms on " + records.getFirst().record().topic() + ": " + lateness);
    assertThat(lateness.getMin()).as("least lateness in ms").isNotNegative();
    assertThat(lateness.getMax()).as("greatest lateness in ms").isLessThan(MAX_LATENESS_MS);
  }

  private static void create(NewTopic topic) throws Exception {
    admin.createTopics(List.of(topic.configs(Topics.LOG_APPEND_TIME))).all().get();
  }

  private static void grow(String topic, int partitions) throws Exception {
    admin.createPartitions(Map.of(topic, NewPartitions.increaseTo(partitions))).all().get();
    awaitThat(topic + " has grown", () -> partitions(topic).size() == partitions);
  }

  private static List<TopicPartitionInfo> partitions(String topic) throws Exception {
    var described = admin.describeTopics(List.of(topic)).allTopicNames().get();
    return requireNonNull(described.get(topic)).partitions();
  }

  private static void delete(List<String> topics) throws Exception {
    admin.deleteTopics(topics).all().get();
    awaitThat(
        topics + " are deleted",
        () -> Collections.disjoint(admin.listTopics().names().get(), topics));
  }

  private static void configure(String topic, String name, String value) throws Exception {
    var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
    var set = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
    admin.incrementalAlterConfigs(Map.of(resource, List.of(set))).all().get();
    awaitThat(
        name + " is " + value,
        () -> {
          var described = admin.describeConfigs(List.of(resource)).all().get();
          return value.equals(requireNonNull(described.get(resource)).get(name).value());
        });
  }

  private static AclBinding allowOnly(AclOperation operation, String topic) throws Exception {
    var acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
            new AccessControlEntry("User:*", "*", operation, AclPermissionType.ALLOW));
    admin.createAcls(List.of(acl)).all().get();
    awaitThat(acl + " is in effect", () -> exists(acl));
    return acl;
  }

  private static void remove(AclBinding acl) throws Exception {
    admin.deleteAcls(List.of(acl.toFilter())).all().get();
    awaitThat(acl + " is removed", () -> !exists(acl));
  }

  private static boolean exists(AclBinding acl) throws Exception {
    return !admin.describeAcls(acl.toFilter()).values().get().isEmpty();
  }

  /** Returns a key that Kafka's default partitioner assigns to this partition. */
  private static byte[] keyOf(int partition, int partitions) {
    return IntStream.range(0, 1_000)
        .mapToObj(OutputTopicsIT::key)
        .filter(key -> BuiltInPartitioner.partitionForKey(key, partitions) == partition)
        .findFirst()
        .orElseThrow();
  }

  private static byte[] key(int number) {
    return ("key-" + number).getBytes(UTF_8);
  }

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  private static long now() {
    return InstantSource.system().millis();
  }
}
