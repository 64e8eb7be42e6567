package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows "Removing a team" in docs/operator/security.md. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class RemovedTeamIT {
  @Test
  void checkAndTheReplicaNameWhatIsLeftUntilItIsStopped(OpsTestDeployment deployment) {
    try (Site site = Site.in(deployment.world(), "teams")) {
      String orders = site.target("orders", 1);
      site.createDelayTopic("teams-shop", 1);
      Map<String, String> after = new HashMap<>(ScaledTimes.EIGHT_SECONDS);
      after.put("DELAYLINE_CANCEL", "on");
      after.put("DELAYLINE_ID_INDEX", "on");
      after.put("DELAYLINE_TOPIC_TARGETS", site.delayTopic() + "=invoices");
      Map<String, String> before = new HashMap<>(after);
      before.put("DELAYLINE_TOPIC", site.delayTopic() + ",teams-shop");
      before.merge("DELAYLINE_TOPIC_TARGETS", "; teams-shop=" + orders, String::concat);

      RelayProcess old = site.start(before);
      site.awaitServing(List.of(old));
      InProcessCli shop = new InProcessCli(site.environment()).with(before);
      shop.run(0, "send " + orders + " --for 300d --id reminder --key k --value x");
      shop.run(0, "send " + orders + " --every 1d --id daily --key k --value x");
      await().atMost(Site.START_LIMIT).until(() -> site.rows().rows().size() == 2);
      old.stop();

      RelayProcess relay = site.start(after);
      site.awaitServing(List.of(relay));
      InProcessCli cli = new InProcessCli(site.environment()).with(after);
      List<String> named =
          List.of("removed delay topic 'teams-shop'", orders, "'daily'", "'reminder'");
      await()
          .atMost(Site.START_LIMIT)
          .untilAsserted(() ->
              assertThat(relay.status().path("problems").toString())
                  .contains(
                      "removed delay topic 'teams-shop'",
                      orders,
                      "running series",
                      "waiting messages"));
      assertThat(relay.status().toString()).doesNotContain("daily", "reminder");
      assertThat(cli.run(1, "check")).contains(named);

      cli.run(0, "series stop " + orders + " --id daily --yes");
      assertThat(cli.run(1, "check")).contains("'reminder'").doesNotContain("'daily'");
      cli.run(0, "purge " + orders + " --written-from 1h --written-to now --yes");
      assertThat(cli.run(0, "check")).contains("All is well.");
    }
  }
}
