package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Site;
import io.delayline.ops.base.QueryJson;
import io.delayline.testkit.PromotedSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Import, export and repair" in the manual. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class ImportIT {
  @TempDir private Path directory;

  @Test
  void repeatsAnImportAndCorrectsWhatStillWaits(OpsTestDeployment deployment) throws IOException {
    try (Site site = PromotedSite.in(deployment.world(), "import")) {
      String orders = site.target("orders", 1);
      String mails = site.target("mails", 1);
      site.awaitServing(
          List.of(site.start(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on"))));
      InProcessCli cli = onceCancelsAreOn(site);
      List<String> lines =
          List.of(
              line(orders, "waiting", "\"time\":\"3d\""),
              line(orders, "cancelled", "\"time\":\"3d\""),
              line(orders, "delivered", "\"time\":\"0s\""),
              line(mails, "daily", "\"every\":\"1d\""),
              line(mails, "waiting", "\"time\":\"4d\""));

      assertThat(cli.run(0, send(lines.subList(0, 3)) + " --if-absent"))
          .contains("Messages: 3 for " + orders, "at once: 1.", "0 known, 3 absent");
      assertThat(cli.run(0, send(lines) + " --if-absent"))
          .contains("Sent 2 records", "3 known, 2 absent");
      assertThat(cli.run(1, send(lines))).contains("sent before", "Nothing was sent");
      cli.run(0, "cancel " + orders + " --id cancelled");
      assertThat(cli.run(0, send(lines) + " --if-absent --dry-run")).contains("5 known, 0 absent");

      List<String> corrected = lines.stream().map(each -> each.replace("wrong", "right")).toList();
      assertThat(cli.run(0, send(corrected) + " --if-pending"))
          .contains("Sent 3 records", "--if-pending skips: 2.");
      cli.run(0, send(lines) + " --if-absent --dry-run"); // waits for the replica
      assertThat(cli.run(0, "find " + orders + " --id waiting --payload"))
          .containsPattern("(?s)PARKED.*right")
          .containsOnlyOnce("PARKED in the table");
      assertThat(cli.run("find " + orders + " --id cancelled").output()).doesNotContain("PARKED");
    }
  }

  @Test
  void aCorrectionRevivesNothingThatIsCancelledMeanwhile(OpsTestDeployment deployment)
      throws Exception {
    try (Site site = PromotedSite.in(deployment.world(), "race");
        var application = site.kafka().producer(Map.of())) {
      String orders = site.target("orders", 1);
      site.awaitServing(
          List.of(site.start(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on"))));
      InProcessCli cli = onceCancelsAreOn(site);
      String send =
          send(
              IntStream.range(0, 40)
                  .mapToObj(i -> line(orders, "r" + i, "\"time\":\"3d\""))
                  .toList());
      cli.run(0, send);
      cli.run(0, send + " --if-absent"); // waits for the replica

      var correction =
          CompletableFuture.supplyAsync(() -> cli.run(0, send + " --if-pending --rate 10"));
      for (int i = 0; i < 40; i++) {
        var cancel = new ProducerRecord<>(site.delayTopic(), "k".getBytes(UTF_8), new byte[0]);
        Map.of("delay-topic", orders, "delay-id", "r" + i, "delay-cancel", "true")
            .forEach((name, value) -> cancel.headers().add(name, value.getBytes(UTF_8)));
        application.send(cancel).get();
        Thread.sleep(100);
      }
      correction.get();

      assertThat(export(cli)).isEmpty();
    }
  }

  @Test
  void movesWhatIsPendingToANewInstallation(OpsTestDeployment deployment) throws IOException {
    Map<String, String> settings =
        Map.of(
            "DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on", "DELAYLINE_RETRY_SLOW", "1h,2h");
    try (Site old = PromotedSite.in(deployment.world(), "moved-out");
        Site fresh = PromotedSite.in(deployment.world(), "moved-in")) {
      String orders = old.target("orders", 1);
      RelayProcess relay = old.start(settings);
      old.awaitServing(List.of(relay));
      InProcessCli cli = onceCancelsAreOn(old);
      Instant start = Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);
      String daily =
          "{\"topic\":\"%s\",\"id\":\"daily\",\"value\":\"v\",\"every\":\"1d\",\"until\":\"%s\"}";
      cli.run(
          0,
          send(
              List.of(
                  line(orders, "delivered", "\"time\":\"0s\""),
                  line(orders, "", "\"time\":\"5d\""),
                  line(orders, "short", "\"time\":\"14m\""),
                  line(orders, "long", "\"time\":\"30d\",\"spread\":\"1h\""),
                  line(orders, "cancelled", "\"time\":\"3d\""),
                  line(orders, "retry", "\"headers\":{\"delay-retry\":\"slow\"}"),
                  daily.formatted(orders, start))));
      cli.run(0, "export");
      cli.run(0, "cancel " + orders + " --id cancelled");
      cli.run(0, "cancel " + orders + " --id daily --due " + start.plus(Duration.ofDays(5)));
      String move =
          "{\"topic\":\"%s\",\"id\":\"daily\",\"value\":\"v\",\"for\":\"2h\",\"headers\":{\"delay-replaces\":\"%s\"}}";
      cli.run(0, send(List.of(move.formatted(orders, start))));
      assertThat(cli.run(0, "pending --key k --to 30m")).contains("short", "1 shown");
      assertThat(cli.run(0, send(export(cli)) + " --if-absent")).contains("Sent 0 records");
      relay.stop();
      cli.run(0, send(List.of(line(orders, "unread", "\"time\":\"10m\""))));

      List<String> exported = export(cli);
      assertThat(exported)
          .extracting(line -> QueryJson.MAPPER.readTree(line).get("id").asText())
          .startsWith("daily", "daily", "daily")
          .hasSize(9)
          .filteredOn(id -> !id.startsWith(old.delayTopic()))
          .containsExactlyInAnyOrder(
              "daily", "daily", "daily", "daily", "short", "long", "retry", "unread");

      var withoutKafka = cli.with(Map.of("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "127.0.0.1:1"));
      assertThat(withoutKafka.run(1, "export")).contains("\"id\":\"long\"", "Kafka cannot be read");

      fresh.awaitServing(List.of(fresh.start(settings)));
      InProcessCli next = onceCancelsAreOn(fresh);
      next.run(0, send(exported) + " --if-absent --deliver-now");
      assertThat(next.run(0, send(exported) + " --if-absent")).contains("Sent 0 records");
      assertThat(export(next)).containsExactlyInAnyOrderElementsOf(exported);
    }
  }

  @Test
  void outlastsAPauseOfTheTableAndNamesAnOpenTransaction(OpsTestDeployment deployment)
      throws Exception {
    try (Site site = PromotedSite.in(deployment.world(), "paused");
        AwsProxy table = site.dynamoProxy();
        var job = site.kafka().producer(Map.of("transactional.id", site.group()))) {
      String orders = site.target("orders", 1);
      site.awaitServing(
          List.of(site.start(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on"))));
      InProcessCli cli = onceCancelsAreOn(site).with(table.environment());
      var pauses = new AtomicInteger();
      Fault pause =
          (call, api) -> {
            if (call.text().contains("paused-id") && pauses.incrementAndGet() <= 3) {
              Thread.sleep(Duration.ofSeconds(4)); // longer than a call's timeout
            }
            return api.answer(call);
          };
      table.fault(pause.of("ExecuteStatement"));

      String send = send(List.of(line(orders, "paused-id", "\"time\":\"3d\"")));
      assertThat(cli.run(0, send + " --if-absent")).contains("0 known, 1 absent");
      assertThat(pauses).hasValueGreaterThan(3);

      job.initTransactions();
      job.beginTransaction();
      job.send(new ProducerRecord<>(site.delayTopic(), new byte[0])).get();
      job.send(new ProducerRecord<>(site.delayTopic(), new byte[0])).get();
      assertThat(cli.run(0, "pending --to 4d")).contains("paused-id");
      job.abortTransaction();
      assertThat(cli.json("pending --to 4d").get("messages").findValuesAsText("overdue"))
          .containsExactly("false");
    }
  }

  /** The table of a promoted site looks used, so its replica first turns cancellation on. */
  private static InProcessCli onceCancelsAreOn(Site site) {
    var cli = new InProcessCli(site.environment());
    String replacement = "send a --id a --for 1h --value a --header delay-replaces=any --dry-run";
    await()
        .atMost(Site.START_LIMIT)
        .until(() -> !cli.run(replacement).output().contains("BAD_HEADER"));
    return cli;
  }

  private static List<String> export(InProcessCli cli) {
    return cli.run(0, "export").lines().filter(line -> line.startsWith("{")).toList();
  }

  private static String line(String topic, String id, String time) {
    return "{\"topic\":\"%s\",\"id\":\"%s\",\"key\":\"k\",\"value\":\"wrong\",%s}"
        .formatted(topic, id, time);
  }

  private String send(List<String> lines) throws IOException {
    return "send --jsonl --file " + Files.write(directory.resolve("lines.jsonl"), lines);
  }
}
