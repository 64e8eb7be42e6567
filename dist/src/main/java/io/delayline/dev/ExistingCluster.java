package io.delayline.dev;

import io.delayline.config.ConfigSources;
import io.delayline.model.PrintableText;
import io.delayline.ops.base.EnvironmentDiscoveryFile;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.source.KafkaCluster;
import io.delayline.runtime.ConfigurationException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The user's own Kafka cluster, named by {@code dev --kafka}. */
record ExistingCluster(String bootstrap) {
  /** Terraform allows no dot in a name, so {@code dev} never takes an installation's records. */
  static final String GROUP = "delayline.local";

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
    ConfigSources sources = ConfigSources.load(Optional.empty(), settings);
    sources.configureAwsSdk();
    CommandSettings own = CommandSettings.of(sources.settings());
    try (var kafka = new KafkaCluster(own::kafka, () -> GROUP, 0)) {
      Optional<String> other =
          Stream.concat(
                  Stream.of("delayline", own.config().topics().groupId())
                      .filter(group -> hasMembers(kafka, group)),
                  own.config().topics().delayTopics().stream()
                      .flatMap(topic -> kafka.groupsOf(topic).stream()))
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

  private static boolean hasMembers(KafkaCluster kafka, String group) {
    return !kafka.membersOf(group).addresses().isEmpty();
  }
}
