package io.delayline.app;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.feature.installation.Installation;
import io.delayline.feature.installation.TopicCheck;
import io.delayline.feature.installation.TopicFault;
import io.delayline.feature.installation.TopicMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.StartupConnector;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the check of an installation's topics, and runs it at a replica's start. */
final class TopicAdmission {
  private static final Logger log = LoggerFactory.getLogger(TopicAdmission.class);

  private TopicAdmission() {}

  static TopicCheck check(Config config, Installation own, InstantSource wall) {
    return new TopicCheck(
        own,
        values -> RecordedSettings.parse(values).deadLetterTopics(),
        config.service().refusesSharedResources(),
        wall);
  }

  /**
   * Checks the topics, and reports the faults with which the replica may start.
   *
   * @return false if a stop was requested meanwhile
   * @throws io.delayline.runtime.ConfigurationException if a fault refuses the start
   */
  static boolean await(
      Config config,
      Installation own,
      ClusterAdmin admin,
      StartupConnector connector,
      ReplicaLifecycle lifecycle,
      Host host)
      throws InterruptedException {
    var topics = new TopicValidator(admin, KafkaAdapters.settings(config));
    Optional<TopicMonitor> monitor =
        connector.connect("Kafka", () -> admit(config, own, topics, host));
    monitor.ifPresent(found -> report(found, lifecycle, host));
    return monitor.isPresent();
  }

  private static TopicMonitor admit(
      Config config, Installation own, TopicValidator topics, Host host) {
    Supplier<List<TopicFault>> reading = () -> topics.run(KafkaAdapters.ownTopics(config)).faults();
    TopicCheck.Verdict verdict = check(config, own, host.wall()).run(reading.get());
    verdict.throwIfRefused();
    verdict.warnings().forEach(fault -> log.warn("{}", fault.message()));
    createTimeWarnings(config, topics).forEach(log::warn);
    return new TopicMonitor(verdict.problems(), reading);
  }

  private static void report(TopicMonitor monitor, ReplicaLifecycle lifecycle, Host host) {
    lifecycle.addProblemSource(monitor::problems);
    host.start(
        "topics",
        () -> {
          try {
            monitor.repeat(lifecycle::awaitStop);
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          }
        });
  }

  /** Where the producers' timestamps were chosen, only cancels and retries suffer from them. */
  static List<String> createTimeWarnings(Config config, TopicValidator topics) {
    return config.cancellation().mode() == Config.CancelMode.OFF
            && config.rules().retries().isEmpty()
        ? List.of()
        : config.topics().delayTopics().stream()
            .flatMap(topic -> topics.createTimeWarning(topic).stream())
            .toList();
  }
}
