package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.feature.installation.TopicFault;
import io.delayline.feature.installation.TopicFault.Kind;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.AccessRejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Checks that an installation's topics exist and have suitable configs. */
public final class TopicValidator implements AutoCloseable {
  private final ClusterAdmin admin;
  private final KafkaSettings settings;

  /** Uses an admin client that is open already. Closing the validator closes it. */
  public TopicValidator(ClusterAdmin admin, KafkaSettings settings) {
    this.admin = admin;
    this.settings = settings;
  }

  /** Opens an admin client with the given timeout for each request. */
  public static TopicValidator open(KafkaSettings settings, Duration timeout) {
    return new TopicValidator(new KafkaClientFactory(settings).admin(timeout), settings);
  }

  /**
   * Checks every topic.
   *
   * @throws ServiceUnavailableException if Kafka is unavailable or a request fails
   * @throws AccessRejectedException if Kafka rejects the credentials
   */
  public TopicValidationReport run(OwnTopics topics) {
    TopicFindings findings = new TopicFindings();
    try {
      findings.found.add("Kafka cluster " + admin.clusterId());
      for (String name : topics.delayTopics()) {
        describe(name, Kind.MISSING_DELAY_TOPIC, Kind.DENIED_DELAY_TOPIC, findings)
            .ifPresent(topic -> checkDelayTopic(topic, topics, findings));
      }
      for (String name : topics.deadLetterTopics()) {
        describe(name, Kind.MISSING_DEAD_LETTER_TOPIC, Kind.DENIED_DEAD_LETTER_TOPIC, findings)
            .ifPresent(topic -> checkDeadLetterTopic(topic, topics, findings));
      }
      Kind unavailable = Kind.UNAVAILABLE_EVENTS_TOPIC;
      topics
          .eventsTopic()
          .ifPresent(name -> partitionCount(name, unavailable, unavailable, findings));
    } catch (KafkaException e) {
      throw KafkaProblems.startupFailure(settings, "Describing the topics", e);
    }
    return findings.report();
  }

  /**
   * Returns a warning if producers set the timestamps of this delay topic, unless {@link #run}
   * reports that as a fault.
   */
  public Optional<String> createTimeWarning(String delayTopic) {
    try {
      return Optional.of(TopicDetails.of(delayTopic, 0, admin.topicConfigEntries(delayTopic)))
          .filter(topic -> topic.usesCreateTime() && !topic.inheritsCreateTime())
          .map(_ ->
              "Delay topic "
                  + delayTopic
                  + " uses CreateTime, so the producers' clocks decide whether a cancel follows a"
                  + " message in another partition, and a retry that keeps the failed record's"
                  + " timestamp (as in Kafka Streams) loses its backoff. Unless a mirror or an"
                  + " outbox writes the topic, run "
                  + new TopicAdvice(settings).alter(delayTopic, TopicAdvice.LOG_APPEND_TIME)
                  + ".");
    } catch (KafkaException e) {
      return Optional.empty(); // run() reports a missing topic and an unavailable cluster
    }
  }

  @Override
  public void close() {
    admin.close();
  }

  private void checkDelayTopic(TopicDetails topic, OwnTopics topics, TopicFindings findings) {
    var advice = new TopicAdvice(settings);
    compressionWarning(topic).ifPresent(findings.warnings::add);
    advice.delayRetention(topic, topics.delayRetention()).ifPresent(findings.warnings::add);
    Stream.of(advice.inheritedCreateTime(topic), advice.compaction(topic))
        .flatMap(Optional::stream)
        .forEach(message -> findings.fault(Kind.UNSAFE_DELAY_TOPIC, topic.name(), message));
  }

  private void checkDeadLetterTopic(TopicDetails topic, OwnTopics topics, TopicFindings findings) {
    var advice = new TopicAdvice(settings);
    advice.compaction(topic).ifPresent(findings.warnings::add);
    advice.deadLetterRetention(topic, topics.horizon()).ifPresent(findings.warnings::add);
    topics
        .deadLetterByDelayTopic()
        .forEach((name, itsDeadLetters) -> {
          TopicDetails delay = findings.described.get(name);
          if (delay != null
              && (itsDeadLetters.equals(topic.name())
                  || topics.policyDeadLetterTopics().contains(topic.name()))) {
            findings.faults.addAll(sizeFaults(delay, topic, settings.maxRequestBytes()));
          }
        });
  }

  /** Returns a warning if the delay topic may store compressed records. */
  static Optional<String> compressionWarning(TopicDetails delay) {
    return delay
        .compression()
        .map(type ->
            ("Delay topic %s has compression.type %s, so it may hold records that decompress beyond"
                 + " the relay's read limit. Those are dead-lettered without their content. Set it"
                 + " to uncompressed, if the cluster allows that, to reject them at the sender.")
                .formatted(delay.name(), type));
  }

  /** Returns the size limits that could prevent dead-lettering a record of the delay topic. */
  static List<TopicFault> sizeFaults(
      TopicDetails delay, TopicDetails deadLetters, int maxRequestBytes) {
    List<TopicFault> faults = new ArrayList<>();
    long needed = delay.maxDeadLetterBytes();
    if (!deadLetters.acceptsDeadLettersOf(delay)) {
      faults.add(
          new TopicFault(
              Kind.UNDERSIZED_DEAD_LETTER_TOPIC,
              deadLetters.name(),
              ("Dead-letter topic %s must accept the largest record of delay topic %s plus the"
                      + " error headers: set its max.message.bytes to %d or more.")
                  .formatted(deadLetters.name(), delay.name(), needed)));
    }
    if (needed > maxRequestBytes) {
      faults.add(
          new TopicFault(
              Kind.OVERSIZED_DELAY_TOPIC,
              delay.name(),
              ("Delay topic %s accepts larger records than the producer can send: set"
                      + " DELAYLINE_PRODUCER_MAX_REQUEST_SIZE to %d or more.")
                  .formatted(delay.name(), needed)));
    }
    return faults;
  }

  /** Returns empty after it has added a fault. */
  private Optional<TopicDetails> describe(
      String name, Kind ifMissing, Kind ifDenied, TopicFindings findings) {
    Optional<TopicDetails> details =
        partitionCount(name, ifMissing, ifDenied, findings)
            .map(count -> TopicDetails.of(name, count, admin.topicConfigEntries(name)));
    details.ifPresent(topic -> {
      findings.described.put(name, topic);
      findings.found.add(topic.toString());
    });
    return details;
  }

  private Optional<Integer> partitionCount(
      String name, Kind ifMissing, Kind ifDenied, TopicFindings findings) {
    try {
      return Optional.of(admin.partitionCount(name));
    } catch (UnknownTopicOrPartitionException e) {
      findings.fault(ifMissing, name, KafkaProblems.missingTopic(name));
    } catch (TopicAuthorizationException e) {
      findings.fault(
          ifDenied,
          name,
          "Describing topic " + name + " is not authorized: grant the Describe permission.");
    }
    return Optional.empty();
  }

  /** Collects findings. A delay topic with several dead-letter topics has each fault once. */
  private static final class TopicFindings {
    final Map<String, TopicDetails> described = new HashMap<>();
    final List<String> found = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    final Set<TopicFault> faults = new LinkedHashSet<>();

    void fault(Kind kind, String topic, String message) {
      faults.add(new TopicFault(kind, topic, message));
    }

    TopicValidationReport report() {
      return new TopicValidationReport(found, warnings, List.copyOf(faults));
    }
  }
}
