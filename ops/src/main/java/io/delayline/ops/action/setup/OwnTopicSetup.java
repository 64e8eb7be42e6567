package io.delayline.ops.action.setup;

import io.delayline.adapter.kafka.admin.TopicSetup;
import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.app.KafkaAdapters;
import io.delayline.config.Config;
import io.delayline.feature.installation.TopicFault;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;

/** Creates the missing topics, except target topics, and warns of those that are unsafe. */
public final class OwnTopicSetup {
  private OwnTopicSetup() {}

  /** Throws {@link ConfigurationException} if a topic cannot be created. */
  public static void run(Config config, TopicSetupOptions sizes, PrintStream out) {
    KafkaAdapters.validateSettings(config);
    KafkaAdapters.warnings(config).forEach(warning -> out.println("warning  " + warning));
    try (TopicSetup setup =
        TopicSetup.open(KafkaAdapters.settings(config), Duration.ofSeconds(30))) {
      setup.run(KafkaAdapters.ownTopics(config), sizes).forEach(out::println);
      try (TopicValidator check =
          TopicValidator.open(KafkaAdapters.settings(config), KafkaAdapters.ADMIN_TIMEOUT)) {
        unsafeTopics(check, config).forEach(warning -> out.println("warning  " + warning));
        for (String topic : config.topics().delayTopics()) {
          check.createTimeWarning(topic).ifPresent(warning -> out.println("warning  " + warning));
        }
      }
    } catch (ServiceUnavailableException e) {
      throw new ConfigurationException(String.valueOf(e.getMessage()), e);
    }
  }

  /** A failed reading must not fail the setup, because the start repeats it. */
  private static List<String> unsafeTopics(TopicValidator check, Config config) {
    try {
      return check.run(KafkaAdapters.ownTopics(config)).faults().stream()
          .filter(fault -> fault.kind() == TopicFault.Kind.UNSAFE_DELAY_TOPIC)
          .map(TopicFault::message)
          .toList();
    } catch (ServiceUnavailableException | ConfigurationException _) {
      return List.of();
    }
  }
}
