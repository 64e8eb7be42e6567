package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.KafkaBroker;
import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.drill.KafkaClients;
import io.delayline.local.drill.Site;
import io.delayline.testkit.TcpProxy;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Leads real replicas to a second Kafka cluster that has a copy of their delay topic. */
class MirroredClusterIT extends AbstractInstallationScenario {
  private static final Map<String, String> CREATE_TIME =
      Map.of("message.timestamp.type", "CreateTime");

  MirroredClusterIT(OpsTestDeployment deployment) {
    super(deployment);
  }

  @Test
  void aMoveToAMirrorStartsWhereTheOperatorChooses(@TempDir Path data) throws Exception {
    RelayProcess old = install("mirrored");
    deliver("first");
    awaitSettled();
    old.stop();
    send("unread", "0s");
    var records = RecordFixture.read(kafka, site.delayTopic());
    try (KafkaBroker mirror = KafkaBroker.start(data)) {
      use(mirror, CREATE_TIME);
      mirror(records);

      String advice = cli(1, ACCEPT);
      assertThat(advice).contains("The change was not accepted", "may be a mirror");
      assertRefused("belongs to the Kafka cluster");
      resetOffsets(advice, "--to-datetime");
      cli(0, ACCEPT);

      RelayProcess moved = start();
      awaitExactly("unread");
      moved.stop();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void producersMoveFirst(boolean isOutbox, @TempDir Path data) throws Exception {
    RelayProcess old = install("producers-first-" + isOutbox);
    try (KafkaBroker next = KafkaBroker.start(data)) {
      use(next, isOutbox ? CREATE_TIME : Topics.LOG_APPEND_TIME);
      send("moved-first", "0s");
      long now = Instant.now().getEpochSecond();
      await().atMost(Site.START_LIMIT).until(() -> site.rows().frontier() > now + 9);
      old.stop();

      if (isOutbox) {
        resetOffsets(cli(1, ACCEPT), "--to-earliest");
      }
      cli(0, ACCEPT);

      RelayProcess moved = start();
      awaitExactly("moved-first");
      moved.stop();
    }
  }

  /** The clients bootstrap again when the first cluster is gone, as they do after a DNS change. */
  @Test
  void aRunningReplicaStopsWhenItsBrokersLeadToAnotherCluster(@TempDir Path data) throws Exception {
    create("redirected");
    try (KafkaBroker first = KafkaBroker.start(data.resolve("first"));
        KafkaBroker mirror = KafkaBroker.start(data.resolve("mirror"));
        TcpProxy toFirst = TcpProxy.forPort(first.port());
        TcpProxy toMirror = TcpProxy.forPort(mirror.port())) {
      toMirror.refuse();
      use(first, Topics.LOG_APPEND_TIME);
      settings.put(
          "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS",
          "127.0.0.1:%d,127.0.0.1:%d".formatted(toFirst.port(), toMirror.port()));
      RelayProcess relay = start();
      deliver("first");
      first.stop();
      first.start();
      deliver("after-a-restart");
      var records = RecordFixture.read(kafka, site.delayTopic());
      use(mirror, CREATE_TIME);
      mirror(records);

      toFirst.refuse();
      first.stop();
      toMirror.pass();

      await().atMost(Site.START_LIMIT).until(() -> !relay.isAlive() || !delivered().isEmpty());
      assertThat(delivered()).isEmpty();
      assertThat(relay.log()).contains("now lead to the Kafka cluster " + mirror.clusterId());
      assertRefused("belongs to the Kafka cluster " + first.clusterId());
    }
  }

  private void use(KafkaBroker broker, Map<String, String> delayTopicConfigs) {
    settings.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", broker.bootstrap());
    kafka = new KafkaClients(broker.bootstrap());
    var topics = new Topics(broker.bootstrap());
    topics.create(List.of(site.delayTopic()), Site.PARTITIONS, delayTopicConfigs);
    topics.create(
        List.of(target, site.deadLetterTopic()), 1, Map.of("max.message.bytes", "8000000"));
  }

  private void mirror(List<ConsumerRecord<byte[], byte[]>> records) throws Exception {
    for (var it : records) {
      send(
          new ProducerRecord<>(
              it.topic(), it.partition(), it.timestamp(), it.key(), it.value(), it.headers()));
    }
  }
}
