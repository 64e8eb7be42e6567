package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/**
 * Follows "A second environment" in docs/operator/deployment.md, and makes the mistakes that it
 * names.
 */
class SharedResourcesIT extends AbstractInstallationScenario {
  SharedResourcesIT(OpsTestDeployment deployment) {
    super(deployment);
  }

  @Test
  void aSecondInstallationInTheSameClusterNeedsItsOwnTopicAndGroup() throws Exception {
    RelayProcess relay = install("first-team");
    deliver("delivered");
    awaitSettled();
    Map<String, String> second = settings(site, createResources("second-team"));
    second.put("DELAYLINE_GROUP_ID", "second-team");

    assertCheck(
        second, 1, "The consumer group 'first-team' is reading the delay topic 'first-team-delay'");
    Map<String, String> allowed = new HashMap<>(second);
    allowed.put("DELAYLINE_SHARED_RESOURCES", "warn");
    assertCheck(allowed, 0, "warning  The consumer group 'first-team' is reading");

    Map<String, String> separate = new HashMap<>(second);
    separate.put("DELAYLINE_TOPIC", "second-team-delay");
    site.createDelayTopic("second-team-delay", 1);
    assertCheck(separate, 0, "All is well.");

    relay.stop();
    assertCheck(second, 1, "The consumer group 'first-team' has read the delay topic");
  }

  @Test
  void aReplicaWhoseReadingsAreThrottledIsStillRefusedAnotherInstallationsQueue() {
    install("owner");
    try (Site second = Site.in(world, "throttled");
        AwsProxy sqs = second.sqsProxy()) {
      var readings = new AtomicInteger();
      Fault throttled = Faults.throttled();
      // The readings fail more often than a call is retried.
      sqs.fault((call, api) ->
          call.action().equals("ListQueueTags") && readings.incrementAndGet() < 50
              ? throttled.answer(call, api)
              : api.answer(call));

      Map<String, String> shared = settings(second, sqs.environment());
      shared.put("DELAYLINE_DELAY_QUEUE", "owner-queue");
      RelayProcess replica = second.start(shared);

      Awaitility.await()
          .atMost(Site.START_LIMIT)
          .until(() -> !replica.isAlive() || replica.isReady());
      assertThat(replica.log())
          .contains("The queue 'owner-queue' belongs to the table 'owner-table'");
      assertThat(readings).hasValueGreaterThanOrEqualTo(50);
      assertCheck(settings(site, Map.of()), 0, "All is well.");
    }
  }

  private static Map<String, String> settings(Site site, Map<String, String> overrides) {
    Map<String, String> settings = site.environment();
    settings.putAll(ScaledTimes.EIGHT_SECONDS);
    settings.putAll(overrides);
    return settings;
  }

  private Map<String, String> createResources(String name) {
    world.tables().create(name);
    world.queues().createDelayQueue(name + "-delay");
    world.queues().createTickQueue(name + "-ticks.fifo");
    return Map.of(
        "DELAYLINE_TABLE", name,
        "DELAYLINE_DELAY_QUEUE", name + "-delay",
        "DELAYLINE_TICK_QUEUE", name + "-ticks.fifo");
  }

  private static void assertCheck(Map<String, String> settings, int exitCode, String text) {
    assertThat(new InProcessCli(settings).run(exitCode, "check"))
        .contains(text)
        .doesNotContain("Cannot check");
  }
}
