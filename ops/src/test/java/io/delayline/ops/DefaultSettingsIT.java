package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs real replicas and commands that are told little more than the names of their resources. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class DefaultSettingsIT {
  private static final Map<String, String> UNSET = Map.of();
  private static final Map<String, String> ON =
      Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
  private static final Map<String, String> OFF = Map.of("DELAYLINE_CANCEL", "off");

  private final World world;
  private Site site;
  private String target;

  @SuppressWarnings("NullAway.Init") // Each test first creates its installation.
  DefaultSettingsIT(OpsTestDeployment deployment) {
    world = deployment.world();
  }

  @AfterEach
  void close() {
    site.close();
  }

  @Test
  void aNewInstallationCancelsAndReschedules() {
    install("defaults", UNSET);
    cli(0, "send %s --key paid --id paid --for 40s --value paid");
    cli(0, "cancel %s --id paid");
    cli(0, "send %s --key moved --id moved --for 40s --value moved");
    cli(0, "reschedule %s --id moved --for 15s");
    cli(0, "send %s --key last --for 41s");

    assertThat(deliveredUntilLast()).containsExactly("moved", "last");
    assertThat(cli(0, "find %s --id paid")).contains("CANCELLED");
  }

  @Test
  void noSettingRevivesACancelledMessage() {
    RelayProcess first = install("revived", ON);
    cli(0, "send %s --key paid --id paid --for 60s");
    cli(0, "send %s --key last --for 63s");
    cli(0, "cancel %s --id paid");
    first.stop();

    RelayProcess unset = start(UNSET);
    assertThat(unset.log()).contains("Running with cancellation on, and DELAYLINE_ID_INDEX=on");
    unset.stop();
    start(OFF);

    assertThat(deliveredUntilLast()).containsExactly("last");
    cli(0, "send %s --key late --id late --for 1h");
    assertThat(cli(1, "cancel %s --id late")).contains("Cancellation is off");
  }

  @Test
  void removingOffRestoresTheIdIndexAndCancellation() {
    install("reverted", UNSET).stop();
    RelayProcess tried = start(Map.of("DELAYLINE_ID_INDEX", "off"));
    assertThat(cli(2, "cancel %s --id paid")).contains("The id index is off");
    tried.stop();
    start(OFF).stop();

    start(UNSET);

    cli(0, "send %s --key paid --id paid --for 30s");
    cli(0, "send %s --key last --for 33s");
    cli(0, "cancel %s --id paid");
    assertThat(deliveredUntilLast()).containsExactly("last");
  }

  @Test
  void oneDeploymentTurnsCancellationOn() {
    install("turned-on", OFF).stop();
    RelayProcess old = start(UNSET);
    assertThat(old.log()).contains("Running with cancellation off");
    RelayProcess next = start(ON);
    site.awaitServing(List.of(old, next));
    cli(0, "send %s --key early --id early --for 1h");
    assertThat(cli(1, "cancel %s --id early"))
        .contains("is turning cancellation on", "wait until that deployment is complete");

    old.stop();
    await().atMost(Site.START_LIMIT).until(() -> next.log().contains("requests are now accepted"));

    cli(0, "send %s --key paid --id paid --for 30s");
    cli(0, "send %s --key last --for 33s");
    cli(0, "cancel %s --id paid");
    assertThat(deliveredUntilLast()).containsExactly("last");
  }

  private RelayProcess install(String name, Map<String, String> settings) {
    site = Site.in(world, name);
    target = site.target("orders", 1);
    return start(settings);
  }

  private RelayProcess start(Map<String, String> settings) {
    RelayProcess relay = site.start(settings);
    relay.awaitReady(Site.START_LIMIT);
    return relay;
  }

  private String cli(int exitCode, String arguments) {
    return new InProcessCli(site.environment()).run(exitCode, arguments.formatted(target));
  }

  private List<String> deliveredUntilLast() {
    return await()
        .atMost(Site.START_LIMIT)
        .until(
            () ->
                RecordFixture.read(site.kafka(), target).stream()
                    .map(record -> RecordFixture.text(record.key()))
                    .toList(),
            keys -> keys.contains("last"));
  }
}
