package io.delayline.dev;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.EnvironmentDiscoveryFile;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The user's own Kafka cluster, named by {@code dev --kafka}. */
record ExistingCluster(String bootstrap) {
  /** Terraform allows no dot in a name, so {@code dev} never takes an installation's records. */
  static final String GROUP = "delayline.local";

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  ExistingCluster {
    if (!bootstrap.matches("[^\\s,:/][^\\s,/]*:\\d{1,5}(,[^\\s,/]+:\\d{1,5})*")) {
      throw new IllegalArgumentException(
          "--kafka is %s. Write HOST:PORT, such as localhost:9092%s."
              .formatted(
                  PrintableText.quoted(bootstrap),
                  bootstrap.endsWith(",") ? ", without the trailing comma" : ""));
    }
  }

  /**
   * Refuses a cluster whose delay topics another relay reads. Both would deliver every record, and
   * two local environments would each hold half of the messages.
   *
   * @param environment the user's variables, for the security settings, the delay topics and the
   *     group's name
   */
  void requireUnused(Map<String, String> environment) {
    Map<String, String> settings = new HashMap<>(environment);
    settings.put(EnvironmentDiscoveryFile.BOOTSTRAP_SERVERS, bootstrap);
    try (DeploymentClient client = DeploymentClient.create(null, settings)) {
      KafkaSettings kafka = client.kafka();
      OperatorClients.requireReachable(kafka, TIMEOUT);
      Optional<String> other =
          Stream.concat(
                  Stream.of("delayline", client.config().topics().groupId())
                      .filter(group -> hasMembers(kafka, group)),
                  client.config().topics().delayTopics().stream()
                      .flatMap(topic -> ConsumerGroupLag.groupsOf(kafka, topic).stream()))
              .filter(group -> !group.equals(GROUP))
              .findFirst();
      if (other.isPresent()) {
        throw new ConfigurationException(
            "A Delayline installation may use Kafka at %s: the consumer group %s has members, or offsets in a delay topic. A local environment would deliver its records a second time. Use another broker, or delete the group if it is not a relay's or no longer used."
                .formatted(bootstrap, PrintableText.quoted(other.get())));
      }
      if (hasMembers(kafka, GROUP)) {
        throw new ConfigurationException(
            "Another local environment uses Kafka at %s: the consumer group %s has members. Stop it first. If it was killed, wait a minute for Kafka to remove them."
                .formatted(bootstrap, GROUP));
      }
    }
  }

  private static boolean hasMembers(KafkaSettings kafka, String group) {
    return !ConsumerGroupMembers.of(kafka, group, 0, TIMEOUT).addresses().isEmpty();
  }
}
