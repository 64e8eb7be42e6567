package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class OverdueBacklogIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Test
  void countsTheMessagesOfASuspendedReplicaUntilTheyArrive(OpsTestDeployment deployment)
      throws Exception {
    try (Site site = PromotedSite.in(deployment.world(), "overdue")) {
      String target = site.target("orders", 1);
      var cli = new InProcessCli(site.environment());
      RelayProcess relay = site.start(Map.of());
      site.awaitServing(List.of(relay));
      cli.run(0, "send %s --for 15s --count 5 --value x".formatted(target));
      Awaitility.await()
          .atMost(TIMEOUT)
          .until(() -> cli.json("backlog").path("lag").toString().equals("[]"));

      relay.pause();
      try {
        awaitOutput(cli, "waiting: 5, counted at", "overdue: 5 of these");
      } finally {
        relay.resume();
      }
      awaitOutput(cli, "waiting: 0, counted at");
      assertThat(RecordFixture.read(site.kafka(), target)).isNotEmpty();
    }
  }

  private static void awaitOutput(InProcessCli cli, String... texts) {
    Awaitility.await()
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(() -> assertThat(cli.run(0, "backlog")).contains(texts));
  }
}
