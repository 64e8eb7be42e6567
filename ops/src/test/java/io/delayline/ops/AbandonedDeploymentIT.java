package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.feature.journal.JournalEntry.Settings;
import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.testkit.PromotedSite;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A replica with other settings starts beside a running one, and is never replaced. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class AbandonedDeploymentIT {
  /** Covers the absence of the new replica, and the old one's next look at the journal. */
  private static final Duration LIMIT = Duration.ofMinutes(8);

  @Test
  void theRunningReplicaRecordsItsSettingsAgainAndReportsWhatWasLeft(OpsTestDeployment deployment)
      throws Exception {
    try (Site site = PromotedSite.in(deployment.world(), "abandoned");
        InstallationPorts ports = InstallationPorts.open(site.environment())) {
      String target = site.target("orders", 1);
      site.createDelayTopic("abandoned-added", 1);
      Map<String, String> settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
      RelayProcess running = site.start(settings);
      site.awaitServing(List.of(running));
      var cli = new InProcessCli(site.environment());
      cli.run(0, "send %s --id series --every 1d".formatted(target));

      Map<String, String> changed = new HashMap<>(settings);
      changed.put("DELAYLINE_TOPIC", site.delayTopic() + ",abandoned-added");
      changed.put("DELAYLINE_ID_INDEX", "off");
      RelayProcess abandoned = site.start(changed);
      send(site, target);
      await().atMost(Site.START_LIMIT).until(() -> hasCommitted(ports, "abandoned-added"));
      abandoned.stop();
      send(site, target);
      assertThat(cli.run(1, "check"))
          .contains("the replicas last ran with cancellation on, and DELAYLINE_ID_INDEX=off");

      await()
          .atMost(LIMIT)
          .pollInterval(Duration.ofSeconds(2))
          .until(() -> running.status().path("problems").toString().contains("unread records"));

      assertThat(
              ports.table().stores().journal().read(Settings.class, Instant.EPOCH).stream()
                  .map(entry -> entry.values().get("DELAYLINE_ID_INDEX"))
                  .dropWhile("on"::equals))
          .containsExactly("off", "on");
      cli.run(0, "cancel %s --id series".formatted(target));
    }
  }

  private static boolean hasCommitted(InstallationPorts ports, String topic) {
    return ports.cluster().commits().entrySet().stream()
        .anyMatch(
            each -> each.getKey().topic().equals(topic) && each.getValue().offsets().next() > 0);
  }

  private static void send(Site site, String target) throws Exception {
    try (var producer = site.kafka().producer(Map.of())) {
      producer
          .send(
              RecordFixture.record(
                  "abandoned-added", "key", "delay-topic=" + target, "delay-for=1d"))
          .get();
    }
  }
}
