package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.RelayProcess;
import io.delayline.local.Tables;
import io.delayline.local.drill.Site;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Starts real replicas after Kafka has deleted their group's offsets. */
class ExpiredOffsetsIT extends AbstractInstallationScenario {
  ExpiredOffsetsIT(OpsTestDeployment deployment) {
    super(deployment);
  }

  @Test
  void twoReplicasResumeWhereTheInstallationStopped() throws Exception {
    RelayProcess old = install("resumed");
    deliver("first");
    old.stop();
    expireOffsets();
    send("unread", "0s");
    assertThat(cli(0, "check")).contains("continues from the offsets that the table saved at");

    List<RelayProcess> relays = List.of(site.start(settings), site.start(settings));

    awaitExactly("first", "unread");
    relays.forEach(relay -> relay.awaitReady(Site.START_LIMIT));
    assertThat(relays).allSatisfy(relay -> assertThat(problems(relay)).doesNotContain("offsets"));
    assertThat(relays).anyMatch(relay -> relay.log().contains("offsets that the table saved at"));
  }

  @Test
  void expiredOffsetsRepeatNothingAndARecoverySetsThem() throws Exception {
    String advice = startWithoutOffsets("recovered-offsets");
    String recover = find("'delayline (recover [^']*)'", advice);
    assertThat(cli(1, recover)).contains("needs all replicas stopped");
    site.running().forEach(RelayProcess::stop);

    cli(0, recover);

    assertResumes();
  }

  @Test
  void anOperatorCanChooseWhereToStartAfterTheOffsetsHaveExpired() throws Exception {
    String advice = startWithoutOffsets("chosen-offsets");
    site.running().forEach(RelayProcess::stop);

    resetOffsets(advice, "--to-datetime");

    assertResumes();
  }

  /**
   * Returns the problem that a replica reports while it delivers what was parked before. Like a
   * table of 0.9.0, this one has no copy of the offsets. The replica commits in the empty topic.
   */
  private String startWithoutOffsets(String name) throws Exception {
    create(name);
    site.createDelayTopic(name + "-empty", Site.PARTITIONS);
    settings.put("DELAYLINE_TOPIC", site.delayTopic() + "," + name + "-empty");
    RelayProcess old = start();
    deliver("first");
    send("parked", "25s");
    await().atMost(Site.START_LIMIT).until(() -> !site.rows().rows().isEmpty());
    long parkedAt = Instant.now().getEpochSecond();
    await().atMost(Site.START_LIMIT).until(() -> site.rows().frontier() > parkedAt + 9);
    old.stop();
    expireOffsets();
    deleteSavedOffsets();
    send("unread", "0s");
    String lost = "has lost its offsets in the delay topic";
    assertThat(cli(1, "check")).contains(lost);

    RelayProcess relay = start();

    awaitExactly("first", "parked");
    assertThat(relay.isReady()).isTrue();
    assertThat(relay.metrics()).containsPattern("(?m)^delayline_kafka_lag\\S* 0.0$");
    String problems = relay.status().path("problems").toString();
    assertThat(problems).contains(lost);
    send(RecordFixture.record(name + "-empty", "other", "delay-topic=" + target, "delay-for=0s"));
    awaitExactly("first", "parked", "other");
    return problems;
  }

  private void assertResumes() throws Exception {
    RelayProcess relay = start();
    awaitExactly("first", "parked", "other", "unread");
    assertThat(relay.status().path("problems").toString()).doesNotContain("offsets");
  }

  private void expireOffsets() throws Exception {
    try (Admin admin = kafka.admin()) {
      admin.deleteConsumerGroups(List.of(site.group())).all().get();
    }
  }

  private void deleteSavedOffsets() {
    try (DynamoDbClient dynamo = Tables.client(world.dynamo())) {
      dynamo.scanPaginator(request -> request.tableName(site.table())).items().stream()
          .filter(item -> AttributeValue.fromS("journal1#commits1").equals(item.get("pk")))
          .map(item -> Map.of("pk", item.get("pk"), "sk", item.get("sk")))
          .forEach(key -> dynamo.deleteItem(request -> request.tableName(site.table()).key(key)));
    }
  }
}
