package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.KafkaBroker;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.drill.KafkaClients;
import io.delayline.local.drill.Site;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts real replicas with settings that would strand, repeat or misdeliver messages, and follows
 * the advice that they give. See "Changing an installation" in docs/operator/deployment.md.
 */
class ChangedInstallationIT extends AbstractInstallationScenario {
  ChangedInstallationIT(OpsTestDeployment deployment) {
    super(deployment);
  }

  @Test
  void aRenamedGroupRepeatsNothing() throws Exception {
    RelayProcess old = install("renamed-group");
    deliver("first");
    settings.put("DELAYLINE_GROUP_ID", "renamed-group-2");
    assertRefused("belongs to the consumer group 'renamed-group'", ACCEPT);
    assertThat(cli(1, ACCEPT)).contains("'renamed-group' still has members");
    old.stop();
    send("unread", "0s");

    assertThat(cli(0, ACCEPT)).contains("Copied the offsets");
    start();

    awaitExactly("first", "unread");
    assertThat(cli(0, "check")).contains("All is well.");
    settings.remove("DELAYLINE_GROUP_ID");
    assertRefused("belongs to the consumer group 'renamed-group-2'");
  }

  @Test
  void aRenamedQueueStrandsNothing() throws Exception {
    RelayProcess old = install("renamed-queue");
    world.queues().createDelayQueue("renamed-queue-new");
    settings.put("DELAYLINE_DELAY_QUEUE", "renamed-queue-new");
    assertRefused("still gets the messages of the running replicas");
    send("waiting", "9s");
    await().atMost(Site.START_LIMIT).until(() -> site.queue().messages() > 0);
    old.stop();

    String refusal = assertRefused("The former queue 'renamed-queue-queue' still has SQS messages");
    assertThat(cli(1, ACCEPT)).contains("The change was not accepted");
    followSettings(refusal);
    RelayProcess draining = start();
    awaitExactly("waiting");
    await().atMost(Site.START_LIMIT).until(() -> site.queue().messages() == 0);

    settings.keySet().removeIf(name -> name.startsWith("DELAYLINE_BURST"));
    start();
    draining.stop();
    assertThat(cli(0, "check")).contains("All is well.");
  }

  @Test
  void anotherClusterGetsTheTableOnlyAfterAPlannedMove(@TempDir Path data) throws Exception {
    RelayProcess old = install("moved");
    deliver("first");
    try (KafkaBroker broker = KafkaBroker.start(data)) {
      settings.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", broker.bootstrap());
      cli(0, "setup --partitions " + Site.PARTITIONS);
      new Topics(broker.bootstrap()).create(List.of(target), 1, Map.of());
      assertThat(cli(1, ACCEPT)).contains("Replicas are still running on the table 'moved-table'");
      send("waiting", "30s");
      await().atMost(Site.START_LIMIT).until(() -> !site.rows().rows().isEmpty());
      old.stop();
      kafka = new KafkaClients(broker.bootstrap());

      assertRefused("The table 'moved-table' belongs to the Kafka cluster", ACCEPT);
      InProcessCli staging =
          new InProcessCli(site.environment())
              .with(settings)
              .with(Map.of("DELAYLINE_TABLE", "staging"));
      world.tables().create("staging");
      assertThat(staging.run(1, "check")).contains("The queue 'moved-queue' belongs to the table");
      world.queues().createDelayQueue("staging-delay");
      world.queues().createTickQueue("staging-ticks.fifo");
      staging
          .with(
              Map.of(
                  "DELAYLINE_DELAY_QUEUE",
                  "staging-delay",
                  "DELAYLINE_TICK_QUEUE",
                  "staging-ticks.fifo"))
          .run(0, "check");

      send("after", "0s");
      cli(0, ACCEPT);
      RelayProcess moved = start();
      awaitExactly("waiting", "after");
      moved.stop();
    }
  }

  @Test
  void aNewTableForAGroupThatHasRunNeedsToBeAccepted() throws Exception {
    RelayProcess old = install("replaced");
    deliver("first");
    old.stop();
    world.tables().create("replaced-2");
    settings.put("DELAYLINE_TABLE", "replaced-2");
    assertRefused("The table 'replaced-2' is new", ACCEPT);

    cli(0, ACCEPT);
    start();

    send("second", "0s");
    awaitExactly("first", "second");
  }

  @Test
  void aGroupWhoseFormerTableIsUnknownGoesOnOnlyAfterAnOperatorHasSetItsOffsets() throws Exception {
    RelayProcess old = install("unknown");
    deliver("first");
    old.stop();
    send("unread", "0s");
    settings.put("DELAYLINE_TOPIC", site.delayTopic());
    settings.put("DELAYLINE_GROUP_ID", site.group());
    site.close();
    site = Site.in(world, "unknown-successor");

    assertRefused("The table 'unknown-successor-table' is new");
    assertThat(cli(1, ACCEPT))
        .contains("--group unknown --all-topics --reset-offsets --to-current");
    try (Admin admin = kafka.admin()) { // These are the calls of that command.
      var offsets = admin.listConsumerGroupOffsets("unknown").partitionsToOffsetAndMetadata().get();
      offsets.replaceAll((_, commit) -> new OffsetAndMetadata(commit.offset()));
      admin.alterConsumerGroupOffsets("unknown", offsets).all().get();
    }

    start();
    awaitExactly("first", "unread");
  }

  @Test
  void anotherInstallationsTopicIsReusedOnlyFromWhereTheOperatorChooses() throws Exception {
    RelayProcess old = install("former");
    deliver("first");
    old.stop();
    String topic = site.delayTopic();
    site.close();
    site = Site.in(world, "successor");
    settings.put("DELAYLINE_TOPIC", topic);

    String advice = assertRefused("'former' has read the delay topic", "delayline export");
    assertThat(cli(1, ACCEPT)).contains("The change was not accepted", "delayline export");
    resetOffsets(advice, "--to-latest");
    start();

    send(RecordFixture.record(topic, "second", "delay-topic=" + target, "delay-for=0s"));
    awaitExactly("first", "second");
  }

  @Test
  void aRemovedTopicWithUnreadRecordsNeedsToBeAccepted() throws Exception {
    create("left");
    site.createDelayTopic("left-other", Site.PARTITIONS);
    settings.put("DELAYLINE_TOPIC", site.delayTopic() + ",left-other");
    RelayProcess old = start();
    deliver("first");
    old.stop();
    send("unread", "0s");
    settings.put("DELAYLINE_TOPIC", "left-other");
    assertRefused("'left-delay' has up to 1 unread records", ACCEPT);

    assertThat(cli(0, ACCEPT)).contains("Up to 1 of its records stay unread");

    assertThat(start().status().path("problems").toString()).contains("unread records");
  }

  @Test
  void aBucketIsKeptWhileAMessageWaitsInItAlthoughACrashHasLostItsCount() throws Exception {
    Map<String, String> bucket = world.s3().createBucket("kept");
    settings.putAll(bucket);
    RelayProcess old = install("kept");
    Instant due = Instant.now().plus(Duration.ofDays(50)).truncatedTo(ChronoUnit.SECONDS);
    sendToBucket(old, "delay-until=" + due);
    old.kill();
    settings.remove("DELAYLINE_S3_BUCKET");

    assertRefused("bucket 'kept'", ACCEPT);
    await()
        .atMost(Site.START_LIMIT)
        .untilAsserted(() -> assertThat(cli(1, ACCEPT)).contains("which is due at " + due));
  }

  @Test
  void aBucketIsRemovedAfterItsMessagesHaveArrived() throws Exception {
    settings.putAll(world.s3().createBucket("drained"));
    RelayProcess writing = install("drained");
    sendToBucket(writing, "delay-for=20s");
    settings.put("DELAYLINE_S3_WRITES", "off");
    start();
    writing.stop();
    awaitExactly("large");
    settings.keySet().removeIf(name -> name.startsWith("DELAYLINE_S3"));
    assertRefused("bucket 'drained'", ACCEPT);

    assertThat(cli(0, ACCEPT)).contains("No message in the table refers to it");

    start();
  }

  @Test
  void aRollbackStartsWithoutANewBucketAndBurstQueue() throws Exception {
    install("rolled-back").stop();
    Map<String, String> before = Map.copyOf(settings);
    settings.putAll(world.s3().createBucket("rolled-back"));
    world.queues().createDelayQueue("rolled-back-burst");
    settings.put("DELAYLINE_BURST_QUEUE", "rolled-back-burst");
    RelayProcess added = start();
    sendToBucket(added, "delay-for=50d");
    added.stop();
    settings.keySet().retainAll(before.keySet());

    start();

    deliver("after");
  }

  private void followSettings(String refusal) {
    for (String setting : find("run '([^']*) delayline run'", refusal).split(" ", -1)) {
      settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
    }
  }

  private void sendToBucket(RelayProcess relay, String time) throws Exception {
    var small = RecordFixture.record(site.delayTopic(), "large", "delay-topic=" + target, time);
    byte[] value = new byte[800_000];
    new Random(1).nextBytes(value);
    send(new ProducerRecord<>(small.topic(), null, small.key(), value, small.headers()));
    await().atMost(Site.START_LIMIT).until(() -> !site.rows().rows().isEmpty());
    assertThat(relay.metrics()).containsPattern("delayline_s3_calls\\S*PutObject\\S* [1-9]");
  }
}
