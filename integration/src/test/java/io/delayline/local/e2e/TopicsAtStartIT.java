package io.delayline.local.e2e;

import static io.delayline.local.e2e.DelayTopicFixture.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Which faults of the relay's topics refuse a start, and which are only reported. */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class TopicsAtStartIT {
  @Test
  void theFirstStartRefusesAnUnsafeDelayTopicUntilTheAdviceIsFollowed(World world)
      throws Exception {
    try (var test = new DelayTopicFixture(Site.in(world, "own-tool"))) {
      String topic = createWithOwnTool(world, "own-tool-new", Map.of("cleanup.policy", "compact"));
      Map<String, String> settings = settings(test, "DELAYLINE_TOPIC", topic);

      for (RelayProcess replica : List.of(test.site.start(settings), test.site.start(settings))) {
        assertThat(refusal(replica)).contains(topic + " inherits CreateTime", "is compacted");
      }
      String advice = check(settings, 1);
      assertThat(advice)
          .containsPattern("PROBLEM .* inherits CreateTime")
          .containsPattern("PROBLEM .* is compacted");

      // The refused replicas have claimed nothing, so another group may have the table.
      settings.put("DELAYLINE_GROUP_ID", "own-tool-other");
      KafkaConfigsAdvice.follow(advice);
      eventually(() -> check(settings, 0));
      test.start(settings);
    }
  }

  @Test
  void aUsedInstallationStartsAndReportsOnlyAnAddedDelayTopic(World world) throws Exception {
    try (var test = new DelayTopicFixture(Site.in(world, "adding"))) {
      String old = createWithOwnTool(world, "adding-old", Map.of());
      Map<String, String> settings = settings(test, "DELAYLINE_TOPIC", old);
      assertThat(check(settings, 1)).contains("DELAYLINE_SHARED_RESOURCES=warn");
      Map<String, String> first = new HashMap<>(settings);
      first.put("DELAYLINE_SHARED_RESOURCES", "warn");
      test.start(first).stop();
      assertThat(check(settings, 0)).containsPattern("warning .* inherits CreateTime");

      String added = createWithOwnTool(world, "adding-new", Map.of());
      settings.put("DELAYLINE_TOPIC", old + "," + added);
      RelayProcess replica = test.start(settings);

      assertThat(problems(replica)).contains(added + " inherits CreateTime").doesNotContain(old);
      assertThat(check(settings, 1)).containsPattern("PROBLEM .*" + added);
      KafkaConfigsAdvice.follow(problems(replica));
      eventually(() -> assertThat(problems(replica)).doesNotContain(added));
    }
  }

  @Test
  void startsWithoutDeletedDeadLetterAndEventsTopicsButNotWithAMistypedName(World world)
      throws Exception {
    try (var test = new DelayTopicFixture(Site.in(world, "tidied"))) {
      Map<String, String> settings = settings(test, "DELAYLINE_TOPIC", "tidied-a,tidied-b");
      settings.put("DELAYLINE_EVENTS_TOPIC", "tidied-events");
      settings.put("DELAYLINE_RETRY_ONCE", "1s; dead-letter=tidied-retries");
      setup(settings);
      test.start(settings).stop();
      var deleted = List.of("tidied-b.dlt", "tidied-retries", "tidied-events");
      test.admin.deleteTopics(deleted).all().get();
      try (var producer = test.site.kafka().producer(Map.of())) {
        producer.send(new ProducerRecord<>("tidied-b", "no headers".getBytes(UTF_8))).get();
      }

      Map<String, String> mistyped = new HashMap<>(settings);
      mistyped.put("DELAYLINE_RETRY_ONCE", "1s; dead-letter=tidied-retires");
      assertThat(refusal(test.site.start(mistyped))).contains("tidied-retires does not exist");
      RelayProcess replica = test.start(settings);

      sendDue(test, "tidied-a");
      test.delivered.await(1);
      assertThat(problems(replica)).contains(deleted).contains("'delayline setup'");
      assertThat(check(settings, 1)).contains(deleted);
      setup(settings);
      try (var letters = new TestConsumer(test.site.kafka(), List.of("tidied-b.dlt"))) {
        letters.await("the dead letter", letter -> "no headers".equals(letter.value()));
      }
      eventually(() -> assertThat(problems(replica)).doesNotContain("'delayline setup'"));
    }
  }

  @Test
  void servesTheOtherTeamsWhileADelayTopicIsDeleted(World world) throws Exception {
    try (var test = new DelayTopicFixture(Site.in(world, "left"))) {
      Map<String, String> settings = settings(test, "DELAYLINE_TOPIC", test.topic + ",left-b");
      setup(settings);
      RelayProcess first = test.start(settings);
      test.send(0, "before");
      test.awaitCommitted(0, 1);
      first.stop();
      test.admin.deleteTopics(List.of("left-b")).all().get();

      RelayProcess replica = startUnready(test, settings);

      test.send(0, "meanwhile");
      test.awaitDelivered("meanwhile");
      assertThat(problems(replica)).contains("left-b does not exist", "'delayline setup'");
      setup(settings);
      sendDue(test, "left-b");
      test.delivered.await(3);
      replica.awaitReady(Site.START_LIMIT);
      eventually(() -> assertThat(problems(replica)).doesNotContain("left-b"));
    }
  }

  @Test
  void deliversTheWaitingMessagesWhileTheOnlyDelayTopicIsDeleted(World world) throws Exception {
    try (var test = new DelayTopicFixture(Site.in(world, "sole"))) {
      Map<String, String> settings = settings(test, "DELAYLINE_TOPIC", test.topic);
      RelayProcess first = test.start(settings);
      try (var producer = test.site.kafka().producer(Map.of())) {
        var record = TestRecordBuilder.to(test.target, "delay-for", "20s").build(test.topic);
        test.awaitCommitted(producer.send(record).get().partition(), 1);
      }
      first.stop();
      test.admin.deleteTopics(List.of(test.topic)).all().get();

      RelayProcess replica = startUnready(test, settings);

      test.delivered.await(1);
      assertThat(problems(replica)).contains(test.topic + " does not exist");
    }
  }

  private static RelayProcess startUnready(DelayTopicFixture test, Map<String, String> settings) {
    RelayProcess replica = test.site.start(settings);
    Awaitility.await()
        .atMost(Site.START_LIMIT)
        .until(() -> !replica.isAlive() || replica.log().contains("The replica is running"));
    assertThat(replica.isAlive()).as(replica.log()).isTrue();
    return replica;
  }

  private static void sendDue(DelayTopicFixture test, String topic) {
    try (var producer = test.site.kafka().producer(Map.of())) {
      TestRecordBuilder.to(test.target, "delay-for", "0s").send(producer, topic);
    }
  }

  /** Creates a delay topic and its dead-letter topic, but for their sizes with the defaults. */
  private static String createWithOwnTool(World world, String topic, Map<String, String> configs) {
    world.topics().create(List.of(topic), 1, configs);
    world.topics().create(List.of(topic + ".dlt"), 1, Map.of("max.message.bytes", "8000000"));
    return topic;
  }

  private static Map<String, String> settings(DelayTopicFixture test, String name, String value) {
    Map<String, String> settings = test.site.environment();
    settings.putAll(ScaledTimes.EIGHT_SECONDS);
    settings.put(name, value);
    return settings;
  }

  private static void setup(Map<String, String> settings) {
    RelayCommandResult setup =
        InProcessRelayCli.execute(
            settings, "--setup", "--partitions=1", "--dead-letter-partitions=1");
    assertThat(setup.exit()).as(setup.toString()).isZero();
  }

  private static String check(Map<String, String> settings, int exitCode) {
    RelayCommandResult check = InProcessRelayCli.execute(settings, "--check");
    assertThat(check.exit()).as(check.toString()).isEqualTo(exitCode);
    return check.out();
  }

  private static String refusal(RelayProcess replica) {
    Awaitility.await()
        .atMost(Site.START_LIMIT)
        .ignoreException(UncheckedIOException.class)
        .until(() -> !replica.isAlive() || replica.isReady());
    assertThat(replica.isAlive()).as(replica.log()).isFalse();
    return replica.log();
  }

  private static String problems(RelayProcess replica) {
    return replica.status().required("problems").toString();
  }
}
