package io.delayline.testkit;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.local.RelayProcess;
import io.delayline.local.process.RelayJar;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;

/**
 * Lets replicas join and leave the consumer group, and verifies what the broker's description of
 * the group tells its two readers. Commands must find the replicas, and a replica must accept
 * cancels only when all members honour them.
 */
final class GroupMembersCheck {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final String GROUP = "delayline";

  private final Map<String, String> environment;
  private final KafkaSettings kafka;
  private final Path directory;

  /** The installation must be set up, its replicas stopped, and cancellation never on. */
  GroupMembersCheck(Map<String, String> environment, String bootstrap, Path directory) {
    this.environment = new HashMap<>(environment);
    this.environment.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", bootstrap);
    this.environment.putAll(ScaledTimes.EIGHT_SECONDS);
    this.kafka =
        new KafkaSettings(Map.of("bootstrap.servers", bootstrap), Map.of(), Map.of(), Map.of());
    this.directory = directory;
  }

  /** Throws if an expected state is not reached. */
  void run() {
    awaitMembers("unknown-group");
    awaitMembers(GROUP);
    try (RelayProcess old = start("off")) {
      awaitMembers(GROUP, old);
      try (RelayProcess cancelling = start("on")) {
        awaitMembers(GROUP, old, cancelling);
        if (acceptsCancels(cancelling)) {
          throw new AssertionError("Cancellation is on beside a replica that ignores cancels.");
        }
        old.stop();
        awaitMembers(GROUP, cancelling);
        Awaitility.await("cancellation is on")
            .atMost(TIMEOUT)
            .until(() -> acceptsCancels(cancelling));
      }
    }
  }

  private static boolean acceptsCancels(RelayProcess relay) {
    return relay.log().contains("Every replica honours cancels");
  }

  private RelayProcess start(String cancelMode) {
    Map<String, String> settings = new HashMap<>(environment);
    settings.put("DELAYLINE_CANCEL", cancelMode);
    return RelayProcess.start(RelayJar.find(), "cancel-" + cancelMode, settings, directory);
  }

  private void awaitMembers(String group, RelayProcess... relays) {
    List<String> expected =
        Arrays.stream(relays).map(relay -> relay.http().getAuthority()).sorted().toList();
    Awaitility.await("the group " + group + " is stable with the members " + expected)
        .atMost(TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> ConsumerGroupMembers.of(kafka, group, 0, TIMEOUT),
            found ->
                found.isStable() && found.addresses().stream().sorted().toList().equals(expected));
    System.out.println("members of " + group + ": " + expected);
  }
}
