package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Cancels and moves messages, and then restarts the replica with {@code DELAYLINE_CANCEL=off}. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class CancelOffIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  @Test
  void commandsAgreeWithTheReplicas(OpsTestDeployment deployment) throws Exception {
    try (Site site = deployment.newSite("canceloff")) {
      String indexed = site.target("indexed", 1);
      String plain = site.target("plain", 1);
      var on = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", indexed);
      site.awaitServing(List.of(site.start(on)));
      Map<String, String> shell = site.environment();
      shell.putAll(on); // The shell keeps the old settings.
      UnaryOperator<String> run = command -> new InProcessCli(shell).run(command).withoutProgress();
      Instant later = Instant.now().plusSeconds(1_800).truncatedTo(ChronoUnit.SECONDS);
      for (String target : List.of(indexed, plain)) {
        for (String id : List.of("gone", "moved")) {
          var _ = run.apply("send %s --id %s --until %s --value x".formatted(target, id, later));
          await(run, "find %s --id %s --due %s".formatted(target, id, later), "PARKED");
        }
        assertThat(run.apply("cancel %s --id gone --due %s".formatted(target, later)))
            .contains("CANCELLED: ");
        assertThat(
                run.apply(
                    "reschedule %s --id moved --due %s --until %s"
                        .formatted(target, later, later.plusSeconds(1))))
            .contains("MOVED");
      }
      String pending = "pending --from %s --to %s".formatted(later, later.plusSeconds(1));
      assertThat(run.apply(pending)).doesNotContain("gone", "moved");
      Instant soon = Instant.now().plusSeconds(70).truncatedTo(ChronoUnit.SECONDS);
      var _ = run.apply("send %s --id soon --until %s --value x".formatted(indexed, soon));
      assertThat(run.apply("cancel %s --id soon".formatted(indexed))).contains("CANCELLED: ");

      site.running().forEach(RelayProcess::stop);
      site.awaitServing(
          List.of(site.start(Map.of("DELAYLINE_CANCEL", "off", "DELAYLINE_ID_INDEX", indexed))));

      for (String target : List.of(indexed, plain)) {
        assertThat(run.apply("find %s --id gone --due %s".formatted(target, later)))
            .startsWith("CANCELLED");
        assertThat(run.apply(pending + " --topic " + target)).doesNotContain("gone", "moved");
      }
      Awaitility.await().atMost(TIMEOUT).until(() -> Instant.now().isAfter(soon.plusSeconds(5)));
      assertThat(RecordFixture.read(site.kafka(), indexed)).isEmpty();
      assertThat(run.apply("find %s --id soon".formatted(indexed))).startsWith("CANCELLED");
      String preview = "purge %s --written-from 1h --written-to now --dry-run".formatted(plain);
      // Two messages and the copy that a move wrote, whose headers this shell would reject.
      assertThat(new InProcessCli(site.environment()).json(preview).at("/preview/pending").asInt())
          .isEqualTo(3);
    }
  }

  private static void await(UnaryOperator<String> run, String command, String state) {
    Awaitility.await(command)
        .atMost(TIMEOUT)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .until(() -> run.apply(command), output -> output.startsWith(state));
  }
}
