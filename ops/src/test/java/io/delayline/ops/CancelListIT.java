package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Follows "Cancel a list" in the manual. There is no events topic. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class CancelListIT {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"on", "packed"})
  void givesEachIdTheResultOfASingleCancel(String mode, OpsTestDeployment deployment)
      throws IOException {
    try (Site site = PromotedSite.in(deployment.world(), "list-" + mode)) {
      String topic = site.target("orders", 1);
      Map<String, String> settings =
          Map.of(
              "DELAYLINE_CANCEL", mode, "DELAYLINE_ID_INDEX", topic, "DELAYLINE_RETRY_SLOW", "2d");
      site.awaitServing(List.of(site.start(settings)));
      var cli = new InProcessCli(site.environment()).with(settings);
      for (String prefix : List.of("single-", "listed-")) {
        String message = topic + " --key k --id " + prefix;
        List.of(
                "past --for 6s",
                "gone --for 2d",
                "daily --every 1d",
                "retry --for 3d",
                "waiting --for 3d")
            .forEach(rest -> cli.run(0, "send " + message + rest));
        sendRetry(site, topic, prefix + "retry");
        Awaitility.await()
            .until(() ->
                cli.run("find " + topic + " --id " + prefix + "retry#1")
                    .output()
                    .contains("PARKED"));
        cli.run(0, "cancel " + topic + " --id " + prefix + "gone");
      }
      List<String> names = List.of("waiting", "retry#1", "daily", "gone", "past", "unknown");
      List<String> expected =
          List.of(
              "CANCELLED", "CANCELLED", "STOPPED", "ALREADY CANCELLED", "TOO LATE", "NOT FOUND");
      List<String> ids = names.stream().map(name -> "listed-" + name).toList();

      assertThat(cli.run(2, cancel(topic, List.of("listed-waiting", "a;b"))))
          .contains("Line 3", "several columns");
      assertThat(labels(cli.json(1, cancel(topic, ids) + " --dry-run"))).isEqualTo(expected);
      assertThat(labels(cli.json(1, cancel(topic, ids)))).isEqualTo(expected);
      for (int i = 0; i < names.size(); i++) {
        assertThat(
                label(cli.json(i < 3 ? 0 : 1, "cancel " + topic + " --id single-" + names.get(i))))
            .isEqualTo(expected.get(i));
      }

      assertThat(cli.run(0, "pending --to 7d"))
          .contains("listed-retry")
          .doesNotContain("listed-waiting", "listed-retry#1");
      assertThat(cli.run(1, cancel(topic, ids)))
          .contains(
              "skipped as a header",
              "TOO LATE     listed-past",
              "4  ALREADY CANCELLED",
              "1  NOT FOUND");
      assertThat(
              cli.json(0, cancel(topic, ids.subList(0, 4))).at("/counts/ALREADY_CANCELLED").asInt())
          .isEqualTo(4);
      assertThat(cli.run(2, cancel("other", ids))).contains("needs the id index");
    }
  }

  @Test
  void reportsAMessageThatWasUnreadWhenItsIdWasLookedUp(OpsTestDeployment deployment)
      throws IOException {
    try (Site site = PromotedSite.in(deployment.world(), "list-lag")) {
      String topic = site.target("orders", 1);
      Map<String, String> settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", topic);
      var cli = new InProcessCli(site.environment()).with(settings);
      try (var replica = site.start(settings)) {
        site.awaitServing(List.of(replica));
        cli.run(0, "send " + topic + " --key k --id twice --for 2d");
        Awaitility.await()
            .until(() -> cli.run("find " + topic + " --id twice").output().contains("PARKED"));
      }
      cli.run(0, "send " + topic + " --key k --id twice --for 4d");
      site.start(settings);

      JsonNode result = cli.json(0, cancel(topic, List.of("twice")) + " --timeout 3m");

      assertThat(result.at("/results/0/messages")).hasSize(2);
    }
  }

  @Test
  void writesEveryRequestAlthoughNoReplicaRuns(OpsTestDeployment deployment) throws IOException {
    try (Site site = PromotedSite.in(deployment.world(), "list-down")) {
      String topic = site.target("orders", 1);
      var cli =
          new InProcessCli(site.environment())
              .with(Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", topic));
      List<String> ids = IntStream.range(0, 1_100).mapToObj(i -> "order-" + i).toList();

      JsonNode result = cli.json(1, cancel(topic, ids) + " --timeout 1s");

      assertThat(result.at("/counts/TIMED_OUT").asInt()).isEqualTo(ids.size());
      assertThat(result.findValuesAsText("request")).hasSameSizeAs(ids).doesNotHaveDuplicates();
      var withProgress = cli.execute(1, "cancel " + topic + " --id one --timeout 8s");
      assertThat(withProgress.output()).contains("the request is written");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "--json, either --id or --file",
    "--id a --file a, either --id or --file",
    "--id a --dry-run, needs --file",
    "--file a --due 1h, Remove it",
    "--file missing, There is no file"
  })
  void refusesOptionsThatDoNotFit(String options, String advice, OpsTestDeployment deployment) {
    assertThat(
            new InProcessCli(deployment.world().environment()).run(2, "cancel orders " + options))
        .contains(advice);
  }

  /** Saves the ids as PowerShell would, and returns the command. */
  private String cancel(String topic, List<String> ids) throws IOException {
    return "cancel "
        + topic
        + " --file "
        + Files.writeString(
            directory.resolve("ids.txt"), "Id\r\n" + String.join("\r\n", ids), UTF_16);
  }

  private static void sendRetry(Site site, String topic, String id) {
    var record = new ProducerRecord<>(site.delayTopic(), new byte[] {'k'}, new byte[0]);
    Map.of("delay-topic", topic, "delay-id", id, "delay-retry", "slow")
        .forEach(
            (name, value) -> record.headers().add(name, value.getBytes(StandardCharsets.UTF_8)));
    try (var producer = site.kafka().producer(Map.of())) {
      var _ = producer.send(record);
    }
  }

  private static List<String> labels(JsonNode list) {
    return list.path("results").valueStream().map(CancelListIT::label).toList();
  }

  private static String label(JsonNode result) {
    return result.path("alreadyCancelled").asBoolean()
        ? "ALREADY CANCELLED"
        : result.path("outcome").asText().replace('_', ' ');
  }
}
