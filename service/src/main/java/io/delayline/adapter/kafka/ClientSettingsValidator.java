package io.delayline.adapter.kafka;

import io.delayline.model.NameSuggester;
import io.delayline.model.PrintableText;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.metrics.JmxReporter;

/**
 * Validates the Kafka client settings without contacting a broker. It creates real clients, so it
 * rejects exactly the settings that a running replica would reject.
 */
public final class ClientSettingsValidator {
  private static final int NO_BUFFER = 0;

  /** Read by the default metrics reporter, but absent from the clients' config definitions. */
  private static final Set<String> JMX_SETTINGS =
      Set.of(JmxReporter.INCLUDE_CONFIG, JmxReporter.EXCLUDE_CONFIG);

  /** Followed by a provider name that the operator chooses. */
  private static final String PROVIDER_PREFIX = AbstractConfig.CONFIG_PROVIDERS_CONFIG + ".";

  private ClientSettingsValidator() {}

  /**
   * Creates and closes each kind of client.
   *
   * @throws io.delayline.runtime.ConfigurationException if a client rejects its settings
   */
  public static void validate(KafkaSettings settings, String groupId, Duration deliveryTimeout) {
    KafkaClientFactory clients = new KafkaClientFactory(settings);
    var _ = settings.rack().resolve();
    clients.consumer(groupId).close(CloseOptions.timeout(Duration.ZERO));
    clients
        .producer(settings.forProducer(deliveryTimeout, NO_BUFFER))
        .producer()
        .close(Duration.ZERO);
    clients.admin(deliveryTimeout).close();
  }

  /**
   * Returns a warning for each setting that its client does not define. Such a setting is not an
   * error, because Kafka passes it to plug-ins such as interceptors.
   */
  public static List<String> warnings(KafkaSettings settings) {
    Set<String> consumer = ConsumerConfig.configNames();
    Set<String> producer = ProducerConfig.configNames();
    Set<String> admin = AdminClientConfig.configNames();
    Set<String> all = new TreeSet<>(consumer);
    all.addAll(producer);
    all.addAll(admin);
    return Stream.of(
            warnings("kafka", "clients have", settings.common(), all),
            warnings("consumer", "consumer has", settings.consumer(), consumer),
            warnings("producer", "producer has", settings.producer(), producer),
            warnings("admin", "admin client has", settings.admin(), admin))
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> warnings(
      String scope, String clientHas, Map<String, String> configured, Set<String> known) {
    return configured.keySet().stream()
        .sorted()
        .filter(setting -> !known.contains(setting))
        .filter(setting -> !JMX_SETTINGS.contains(setting) && !setting.startsWith(PROVIDER_PREFIX))
        .map(setting -> warning(scope, clientHas, setting, known))
        .toList();
  }

  private static String warning(String scope, String clientHas, String setting, Set<String> known) {
    Set<String> allowed = new TreeSet<>(known);
    allowed.removeAll(LockedClientSettings.REASONS.keySet());
    return "%s is passed on as %s, but Kafka's %s no such setting: it does nothing unless a plug-in reads it%s. Correct the name, or remove the variable if no plug-in needs it."
        .formatted(
            PrintableText.sanitize(KafkaClientFactory.variableName(scope, setting), 200),
            PrintableText.quoted(setting),
            clientHas,
            NameSuggester.closest(setting, allowed)
                .map(nearest ->
                    "; the nearest is " + KafkaClientFactory.variableName(scope, nearest))
                .orElse(""));
  }
}
