package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.Topics;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs the commands that read an installation against a replica with a one-second grace for missing
 * topics. Each is also started once through the launcher of a checkout.
 */
@Order(4)
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OpsCommandsIT {
  /** Due time of the parked record. */
  private static Instant later;

  private static Site site;
  private static Map<String, String> settings;
  private static InProcessCli cli;

  /** Position of the record that is delivered immediately. */
  private static String position = "";

  @BeforeAll
  static void start(OpsTestDeployment deployment) {
    site = deployment.newSite("ops");
    settings = site.environment();
    settings.putAll(ScaledTimes.EIGHT_SECONDS);
    settings.put("DELAYLINE_TARGET_GRACE", "1s");
    cli = new InProcessCli(settings);
    later = Instant.now().plus(Duration.ofMinutes(90)).truncatedTo(ChronoUnit.SECONDS);
    deployment.world().topics().create(List.of("orders"), 2, Topics.LOG_APPEND_TIME);
    site.awaitServing(List.of(site.start(settings)));
    send("later", "orders", "delay-until", later.toString());
    position = send("now", "orders", "delay-for", "100ms");
    send("lost", "ordres", "delay-for", "100ms");
    send("wrong", "orders", "delay-until", "tomorrow");
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  private static String send(String id, String target, String time, String when) {
    try (var producer = site.kafka().producer(Map.of())) {
      var record = new ProducerRecord<byte[], byte[]>(site.delayTopic(), "secret".getBytes(UTF_8));
      Map.of("delay-topic", target, "delay-id", id, time, when)
          .forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
      Future<RecordMetadata> sent = producer.send(record);
      producer.flush();
      return "%s-%d-%d"
          .formatted(site.delayTopic(), sent.resultNow().partition(), sent.resultNow().offset());
    }
  }

  /** Repeats the command until its output contains {@code part}. */
  private static String await(String command, String part) {
    return Awaitility.await(command)
        .atMost(Duration.ofSeconds(60))
        .until(() -> cli.run(command).output(), out -> out.contains(part));
  }

  private static String run(String command) {
    return cli.run(0, command);
  }

  private static String positionOf(String code) throws IOException {
    return cli.json("dead-letters show --code " + code).at("/letters/0/position").asText();
  }

  private static String script(String script) {
    BashRunner.ScriptResult result = OpsTestDeployment.shell(settings).run(script);
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output();
  }

  @Test
  @Order(1) // before the rejected record is resent
  void findReportsMessageState() {
    String due = " --due " + later;
    assertThat(await("find orders --id later" + due, "PARKED")).contains("moves to the delay");
    String now = " --due " + Instant.now();
    assertThat(await("find ordres --id lost" + now, "REJECTED")).contains("TARGET_UNKNOWN");
    BashRunner.ScriptResult nobody =
        OpsTestDeployment.shell(settings).run("localstack/launch find orders --id nobody" + due);
    assertThat(nobody.exitCode()).isEqualTo(1);
    assertThat(nobody.withoutProgress()).startsWith("NOT FOUND");
    await("pending --from 1h --to 2h", "1 shown");
    String sent = script("localstack/launch pending --from 1h --to 2h --payload");
    assertThat(sent).contains(later + "  orders  later", "value: secret", "1 shown");
  }

  @Test
  void findAcceptsDelayTopicPosition() {
    assertThat(await("find " + position, "DELIVERED")).contains("orders-");
    assertThat(cli.run("find ops-delay-99-1").withoutProgress())
        .isEqualToIgnoringNewLines("There is no partition 99 of ops-delay.");
  }

  @Test
  void resendsDeadLettersOnceWithCorrectedHeaders() throws IOException {
    await("dead-letters list", "2 dead letters");
    String list = script("localstack/launch dead-letters list");
    assertThat(list).contains("TARGET_UNKNOWN for ordres", "BAD_TIME for orders");
    assertThat(list + run("dead-letters list --json")).doesNotContain("secret");
    assertThat(run("dead-letters list --payload")).contains("  value: secret");
    assertThat(run("dead-letters list --payload --json")).contains("\"value\":\"secret\"");
    assertThat(run("dead-letters show --code BAD_TIME"))
        .contains("tomorrow", "delay-id: wrong", "state: open")
        .doesNotContain("secret");
    String showLost = "dead-letters show " + positionOf("TARGET_UNKNOWN");
    String showWrong = "dead-letters show " + positionOf("BAD_TIME");
    assertThat(run(showLost)).contains("state: open");
    String origin = cli.json(showLost).at("/letters/0/origin").asText();
    assertThat(cli.run(1, "dead-letters show " + origin))
        .contains(origin + " not found")
        .doesNotContain("rejected at");

    Instant due = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    String resend =
        "dead-letters resend --code TARGET_UNKNOWN --set delay-topic=orders --deliver-now --set"
            + " delay-until="
            + due;
    assertThat(
            cli.run(
                2,
                "dead-letters resend --code TARGET_UNKNOWN --yes --set"
                    + " delay-until=2020-01-01T00:00:00Z"))
        .contains("add --deliver-now");
    assertThat(run(resend + " --dry-run")).contains("1 dead letters to resend");
    assertThat(cli.run(resend).output()).contains("--yes");
    assertThat(run(resend + " --yes")).contains("1 sent, 0 failed");
    assertThat(run(resend + " --yes")).contains("0 dead letters to resend; 1 already resent");
    assertThat(run("dead-letters show --code TARGET_UNKNOWN")).contains("state: resent");
    assertThat(run(showLost)).contains("state: resent");
    assertThat(run(showWrong)).contains("state: open");
    await("find orders --id lost --due " + due, "DELIVERED");

    String resendWrong = "dead-letters resend --code BAD_TIME --set delay-for=1s --yes";
    assertThat(run("dead-letters dismiss --since 1h --yes"))
        .contains("1 dead letters to dismiss; 1 already resent", "1 dismissed");
    assertThat(run("dead-letters show --code BAD_TIME")).contains("state: dismissed");
    assertThat(run(showWrong)).contains("state: dismissed");
    assertThat(run(resendWrong)).contains("0 dead letters to resend", "Undo the dismissal first");
    assertThat(run("dead-letters dismiss --since 1h --undo --yes")).contains("1 reopened");
    assertThat(run(showWrong)).contains("state: open");
    assertThat(run(resendWrong)).contains("1 sent, 0 failed");
    assertThat(run("dead-letters list")).contains(", 2 already resent");
  }

  @Test
  void backlogShowsFlushedCounts() {
    await("find orders --id later --due " + later, "PARKED");
    site.running().forEach(RelayProcess::stop); // flushes the counts
    site.awaitServing(List.of(site.start(settings)));
    assertThat(script("localstack/launch backlog"))
        .containsPattern("1h +0 +0 +0 +0\\n1d +1 +\\d+ +0 +1\\n")
        .containsPattern("consumer lag: [0-2]\\n"); // two were sent again
  }

  @Test
  void inspectReadsRowsAndControlItems() {
    await("find orders --id later --due " + later, "PARKED");
    String rows =
        IntStream.range(0, 4)
            .mapToObj(shard -> run("inspect --row " + later.getEpochSecond() + "#" + shard))
            .collect(Collectors.joining());
    assertThat(rows).contains("a bundle of version 1", "later@" + later.toEpochMilli());
    assertThat(script("localstack/launch inspect --control"))
        .contains("4 shards", "shard 3  promoted up to");
  }
}
