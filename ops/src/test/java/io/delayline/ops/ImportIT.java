package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Follows "Import and repair" in the manual. */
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
      var cli = new InProcessCli(site.environment());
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

  private static String line(String topic, String id, String time) {
    return "{\"topic\":\"%s\",\"id\":\"%s\",\"key\":\"k\",\"value\":\"wrong\",%s}"
        .formatted(topic, id, time);
  }

  private String send(List<String> lines) throws IOException {
    return "send --jsonl --file " + Files.write(directory.resolve("lines.jsonl"), lines);
  }
}
