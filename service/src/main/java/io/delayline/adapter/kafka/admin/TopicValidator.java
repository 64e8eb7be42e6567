package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.DurationFormat;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.AccessRejectedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Checks that the delay and dead-letter topics exist and have compatible configs. */
public final class TopicValidator implements AutoCloseable {
  /** Covers the time to notice damage and to restore a copy of the table, and the consumer lag. */
  private static final Duration RECOVERY_RETENTION = Duration.ofDays(3);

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
   * @param topics the dead-letter topic of each delay topic
   * @param extraTopics dead-letter topics that can receive records from any delay topic
   * @throws ServiceUnavailableException if Kafka is unavailable or a request fails
   * @throws AccessRejectedException if Kafka rejects the credentials
   */
  public TopicValidationReport run(SequencedMap<String, String> topics, Set<String> extraTopics) {
    TopicFindings findings = new TopicFindings();
    try {
      findings.found.add("Kafka cluster " + admin.clusterId());
      Map<String, TopicDetails> details = describe(topics, extraTopics, findings);
      details.values().forEach(topic -> findings.found.add(topic.toString()));
      details.values().forEach(topic -> compactionWarning(topic).ifPresent(findings.warnings::add));
      topics.forEach((delay, dead) -> {
        Optional.ofNullable(details.get(delay))
            .flatMap(TopicValidator::compressionWarning)
            .ifPresent(findings.warnings::add);
        Optional.ofNullable(details.get(delay))
            .map(TopicValidator::retentionWarnings)
            .ifPresent(findings.warnings::addAll);
        findings.problems.addAll(sizeProblems(details, delay, dead));
        extraTopics.forEach(each -> findings.problems.addAll(sizeProblems(details, delay, each)));
      });
    } catch (KafkaException e) {
      throw failure(e);
    }
    return findings.report();
  }

  /** Returns a problem if the topic does not exist or cannot be described. */
  public List<String> checkExists(String topic) {
    TopicFindings findings = new TopicFindings();
    try {
      describe(topic, findings);
    } catch (KafkaException e) {
      throw failure(e);
    }
    return findings.problems;
  }

  private RuntimeException failure(KafkaException cause) {
    return KafkaProblems.startupFailure(settings, "Describing the topics", cause);
  }

  /**
   * Returns a warning if the timestamps of this delay topic are set by producers, not by brokers.
   */
  public Optional<String> createTimeWarning(String delayTopic) {
    try {
      return Optional.ofNullable(
              admin.topicConfigs(delayTopic).get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG))
          .filter("CreateTime"::equals)
          .map(_ ->
              "Delay topic "
                  + delayTopic
                  + " uses CreateTime, so the producers' clocks decide whether a cancel follows a"
                  + " message in another partition, and a retry that keeps the failed record's"
                  + " timestamp (as in Kafka Streams) loses its backoff. Unless the topic is a"
                  + " mirror, set message.timestamp.type=LogAppendTime with kafka-configs.");
    } catch (KafkaException e) {
      return Optional.empty(); // run() reports a missing topic and an unavailable cluster
    }
  }

  @Override
  public void close() {
    admin.close();
  }

  /** Describes each topic once. A missing topic is omitted and added to the problems. */
  private Map<String, TopicDetails> describe(
      SequencedMap<String, String> topics, Set<String> extraTopics, TopicFindings findings) {
    Map<String, TopicDetails> details = new LinkedHashMap<>();
    Stream.of(topics.keySet(), topics.values(), extraTopics)
        .flatMap(Collection::stream)
        .distinct()
        .forEach(topic -> describe(topic, findings).ifPresent(found -> details.put(topic, found)));
    return details;
  }

  private List<String> sizeProblems(Map<String, TopicDetails> details, String delay, String dead) {
    TopicDetails delayTopic = details.get(delay);
    TopicDetails deadLetters = details.get(dead);
    return delayTopic == null || deadLetters == null
        ? List.of()
        : sizeProblems(delayTopic, deadLetters, settings.maxRequestBytes());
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

  /** Returns a warning for each limit that can delete records which a recovery must replay. */
  static List<String> retentionWarnings(TopicDetails delay) {
    List<String> warnings = new ArrayList<>();
    String needed = DurationFormat.of(RECOVERY_RETENTION);
    delay
        .limit(TopicConfig.RETENTION_MS_CONFIG)
        .map(Duration::ofMillis)
        .filter(retention -> retention.compareTo(RECOVERY_RETENTION) < 0)
        .map(retention ->
            ("Delay topic %s retains records for %s, but 'delayline recover' needs %s to replay"
                    + " what a lost table or queue held. Set retention.ms to %d or more with"
                    + " kafka-configs.")
                .formatted(
                    delay.name(),
                    DurationFormat.of(retention),
                    needed,
                    RECOVERY_RETENTION.toMillis()))
        .ifPresent(warnings::add);
    delay
        .limit(TopicConfig.RETENTION_BYTES_CONFIG)
        .map(bytes ->
            ("Delay topic %s retains only %d bytes per partition, so a backfill can delete records"
                    + " of the last %s, which 'delayline recover' needs. Set retention.bytes to -1"
                    + " with kafka-configs.")
                .formatted(delay.name(), bytes, needed))
        .ifPresent(warnings::add);
    return warnings;
  }

  private static Optional<String> compactionWarning(TopicDetails topic) {
    return Optional.ofNullable(topic.settings().get(TopicConfig.CLEANUP_POLICY_CONFIG))
        .filter(policy -> policy.contains(TopicConfig.CLEANUP_POLICY_COMPACT))
        .map(_ ->
            "Topic "
                + topic.name()
                + " is compacted, so it rejects records without a key and drops"
                + " older records with the same key. Set cleanup.policy=delete.");
  }

  /** Returns the size limits that could prevent dead-lettering a record of the delay topic. */
  static List<String> sizeProblems(
      TopicDetails delay, TopicDetails deadLetters, int maxRequestBytes) {
    List<String> problems = new ArrayList<>();
    long needed = delay.maxDeadLetterBytes();
    if (!deadLetters.acceptsDeadLettersOf(delay)) {
      problems.add(
          ("Dead-letter topic %s must accept the largest record of delay topic %s plus the"
                  + " error headers: set its max.message.bytes to %d or more.")
              .formatted(deadLetters.name(), delay.name(), needed));
    }
    if (needed > maxRequestBytes) {
      problems.add(
          ("Delay topic %s accepts larger records than the producer can send: set"
                  + " DELAYLINE_PRODUCER_MAX_REQUEST_SIZE to %d or more.")
              .formatted(delay.name(), needed));
    }
    return problems;
  }

  private Optional<TopicDetails> describe(String topic, TopicFindings findings) {
    try {
      int partitions = admin.partitionCount(topic);
      return Optional.of(new TopicDetails(topic, partitions, admin.topicConfigs(topic)));
    } catch (UnknownTopicOrPartitionException e) {
      findings.problems.add(KafkaProblems.missingTopic(topic));
    } catch (TopicAuthorizationException e) {
      findings.denied = true;
      findings.problems.add(
          "Describing topic " + topic + " is not authorized: grant the Describe permission.");
    }
    return Optional.empty();
  }

  /** Collects findings. Two delay topics can have the same problem, which is reported once. */
  private static final class TopicFindings {
    final List<String> found = new ArrayList<>();
    final List<String> warnings = new ArrayList<>();
    final List<String> problems = new ArrayList<>();

    boolean denied;

    TopicValidationReport report() {
      return new TopicValidationReport(
          found, warnings, problems.stream().distinct().toList(), denied);
    }
  }
}
