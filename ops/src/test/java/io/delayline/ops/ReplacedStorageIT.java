package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.StorageDamage;
import java.time.Instant;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replaces the table or a queue of real replicas with another one of the same name. */
class ReplacedStorageIT extends AbstractInstallationScenario {
  ReplacedStorageIT(OpsTestDeployment deployment) {
    super(deployment);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRestoredTableIsRefusedUntilARecoveryHasRestoredItsCancels(boolean namesTheCopy)
      throws Exception {
    RelayProcess old = install("restored-" + namesTheCopy);
    var damage = new StorageDamage(world, site);
    String id = "delay-id=timeout";
    String to = "delay-topic=" + target;
    send(RecordFixture.record(site.delayTopic(), "timeout", to, id, "delay-for=1d"));
    deliver("first");
    send("parked", "20s");
    awaitSettled();
    Consumer<String> restore = damage.copyTable();
    send(RecordFixture.record(site.delayTopic(), "timeout", to, id, "delay-cancel=true"));
    awaitExactly("first", "parked");
    awaitSettled();
    old.stop();
    damage.deleteTable();
    restore.accept(site.table());

    String advice = assertRefused("was restored from a backup or created again");
    assertThat(cli(0, "find %s --id timeout".formatted(target))).doesNotContain("ancelled");
    String recover = find("'delayline (recover [^']*)'", advice);
    cli(0, namesTheCopy ? recover + " --restored-table " + site.table() : recover);

    start();
    assertThat(cli(0, "find %s --id timeout".formatted(target))).containsIgnoringCase("cancelled");
    deliver("last");
    awaitSettled();
    awaitExactly("first", "parked", "last");
  }

  @Test
  void aRunningReplicaStopsOnACopyUntilTheOperatorAcceptsIt() throws Exception {
    RelayProcess old = install("copied");
    deliver("first");
    var damage = new StorageDamage(world, site);
    Consumer<String> restore = damage.copyTable();
    old.pause();
    damage.deleteTable();
    restore.accept(site.table());
    old.resume();

    await().atMost(Site.START_LIMIT).until(() -> !old.isAlive());
    assertRefused("was restored from a backup or created again", ACCEPT);
    assertThat(cli(0, ACCEPT)).contains("Accepted the table");

    start();
    deliver("second");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRecreatedQueueIsAProblemUntilItIsRecoveredOrAccepted(boolean recovers) throws Exception {
    settings.clear(); // With scaled times, the table keeps its rows too briefly for a recovery.
    RelayProcess old = install("recreated-" + recovers);
    deliver("first");
    Instant damagedAt = Instant.now();
    send("lost", "20s");
    await().atMost(Site.START_LIMIT).until(() -> site.queue().messages() > 0);
    old.stop();
    new StorageDamage(world, site).deleteQueue();
    world.queues().createDelayQueue(site.group() + "-queue");

    RelayProcess relay = start();
    String recreated = "was deleted and created again";
    assertThat(problems(relay)).contains(recreated);
    String advice = cli(1, "check");
    assertThat(advice).contains(recreated, ACCEPT);
    if (recovers) {
      cli(0, find("'delayline (recover [^']*)'", advice).replace("TIME", damagedAt.toString()));
      await().atMost(Site.START_LIMIT).until(() -> delivered().contains("lost"));
    } else {
      cli(0, ACCEPT);
    }

    await().atMost(Site.START_LIMIT).until(() -> !problems(relay).contains(recreated));
    assertThat(cli(0, "check")).contains("All is well.");
  }
}
