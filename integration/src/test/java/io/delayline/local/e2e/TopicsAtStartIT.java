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

/** Which missing topics refuse a start, and which are only reported. */
@Tag("slow")
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class TopicsAtStartIT {
  @Test
  void startsWithoutDeletedDeadLetterAndEventsTopicsButNotWithAMistypedName(World world)
      throws Exception {
    try (var test = new DelayTopicFixture(Site.in(world, "tidied"))) {
      Map<String, String> settings = settings(test, "DELAYLINE_TOPIC", "tidied-a,tidied-b");
      settings.put("DELAYLINE_EVENTS_TOPIC", "tidied-events");
      settings.put("DELAYLINE_RETRY_ONCE", "1s; dead-letter=tidied-retries");
      world.setUp(settings);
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
      world.setUp(settings);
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
      world.setUp(settings);
      RelayProcess first = test.start(settings);
      test.send(0, "before");
      test.awaitCommitted(0, 1);
      first.stop();
      test.admin.deleteTopics(List.of("left-b")).all().get();

      RelayProcess replica = startUnready(test, settings);

      test.send(0, "meanwhile");
      test.awaitDelivered("meanwhile");
      assertThat(problems(replica)).contains("left-b does not exist", "'delayline setup'");
      world.setUp(settings);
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

  private static Map<String, String> settings(DelayTopicFixture test, String name, String value) {
    Map<String, String> settings = test.site.environment();
    settings.putAll(ScaledTimes.EIGHT_SECONDS);
    settings.put(name, value);
    return settings;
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
