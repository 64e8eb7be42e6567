package io.delayline.adapter.kafka.admin;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaClientFactory;
import io.delayline.adapter.kafka.KafkaErrorClassifier;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Creates the relay's missing topics. Never creates target topics or alters existing topics. */
public final class TopicSetup implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  private final ClusterAdmin admin;
  private final KafkaSettings settings;
  private final Duration timeout;
  private final Sleeper sleeper = Sleeper.real();

  private TopicSetup(KafkaSettings settings, Duration timeout) {
    this.admin = new KafkaClientFactory(settings).admin(timeout);
    this.settings = settings;
    this.timeout = timeout;
  }

  /** Opens an admin client with the given timeout for each topic. */
  public static TopicSetup open(KafkaSettings settings, Duration timeout) {
    return new TopicSetup(settings, timeout);
  }

  /**
   * Creates the missing topics and returns one line for each topic and each omitted config.
   *
   * @param topics the dead-letter topic of each delay topic
   * @param extraTopics further topics, configured like dead-letter topics
   * @throws ConfigurationException if the cluster rejects a topic
   * @throws ServiceUnavailableException if Kafka is unavailable
   */
  public List<String> run(
      SequencedMap<String, String> topics, Set<String> extraTopics, TopicSetupOptions options) {
    return plan(topics, extraTopics, options).values().stream()
        .flatMap(topic -> create(topic, options).stream())
        .toList();
  }

  @Override
  public void close() {
    admin.close();
  }

  /** The topics in order, each once. */
  static SequencedMap<String, NewTopic> plan(
      SequencedMap<String, String> topics, Set<String> extraTopics, TopicSetupOptions options) {
    SequencedMap<String, NewTopic> plan = new LinkedHashMap<>();
    for (String delay : topics.keySet()) {
      plan.putIfAbsent(
          delay, topic(delay, options.delayPartitions(), options, delayConfigs(options)));
    }
    for (String other : Stream.concat(topics.values().stream(), extraTopics.stream()).toList()) {
      plan.putIfAbsent(
          other,
          topic(
              other,
              options.deadLetterPartitions(),
              options,
              sizeLimitConfig(options.deadLetterBytes())));
    }
    return plan;
  }

  /**
   * With {@code uncompressed}, the broker applies its size limit after decompression, so it rejects
   * records that would exceed a replica's memory. A cluster's own {@code retention.bytes}, which is
   * 250 GiB on MSK Serverless, could delete records that a recovery needs.
   */
  private static Map<String, String> delayConfigs(TopicSetupOptions options) {
    Map<String, String> configs = new HashMap<>(sizeLimitConfig(options.maxMessageBytes()));
    configs.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "uncompressed");
    configs.put(TopicConfig.RETENTION_BYTES_CONFIG, "-1");
    if (options.logAppendTime()) {
      configs.put(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG, "LogAppendTime");
    }
    return configs;
  }

  private static Map<String, String> sizeLimitConfig(int limit) {
    return Map.of(TopicConfig.MAX_MESSAGE_BYTES_CONFIG, Integer.toString(limit));
  }

  private static NewTopic topic(
      String name, int partitions, TopicSetupOptions options, Map<String, String> defaults) {
    Map<String, String> configs = new HashMap<>(defaults);
    configs.putAll(options.configs());
    Optional<Short> replication =
        options.replication() == TopicSetupOptions.BROKER_DEFAULT
            ? Optional.empty()
            : Optional.of(options.replication());
    return new NewTopic(name, Optional.of(partitions), replication).configs(configs);
  }

  private List<String> create(NewTopic topic, TopicSetupOptions options) {
    try {
      List<String> omitted = createWithAcceptedConfigs(topic, options);
      awaitVisible(topic.name());
      List<String> lines = new ArrayList<>();
      lines.add(
          "topic %s: created with %d partitions, max.message.bytes %s"
              .formatted(
                  topic.name(),
                  topic.numPartitions(),
                  topic.configs().get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG)));
      for (String name : omitted) {
        lines.add(
            "warning  The cluster refused %s=%s for topic %s, which uses the cluster's default instead."
                .formatted(name, topic.configs().get(name), topic.name()));
      }
      return lines;
    } catch (TopicExistsException e) {
      return List.of("topic " + topic.name() + ": already exists, left as it is");
    } catch (AuthenticationException e) {
      throw KafkaProblems.startupFailure(settings, "Creating topic " + topic.name(), e);
    } catch (KafkaException e) {
      String message =
          "Kafka did not create topic " + topic.name() + ": " + KafkaErrorClassifier.describe(e);
      if (e instanceof ApiException && !(e instanceof RetriableException)) {
        throw new ConfigurationException(
            message
                + ". Correct that cause or create the topic yourself, and run 'delayline setup'"
                + " again.",
            e);
      }
      throw KafkaProblems.unavailable(settings, "Creating topic " + topic.name(), e);
    }
  }

  /**
   * Creates the topic with as many of its configs as the cluster accepts, and returns the names of
   * the others. Error texts differ between providers, so the combinations are tried in turn.
   */
  private List<String> createWithAcceptedConfigs(NewTopic topic, TopicSetupOptions options) {
    Iterator<List<String>> candidates = omissions(topic, options).iterator();
    while (true) {
      List<String> omitted = candidates.next();
      Map<String, String> configs = new HashMap<>(topic.configs());
      omitted.forEach(configs::remove);
      try {
        admin.createTopic(
            new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor())
                .configs(configs));
        return omitted;
      } catch (PolicyViolationException
          | InvalidConfigurationException
          | InvalidRequestException e) {
        if (!candidates.hasNext()) {
          throw e;
        }
      }
    }
  }

  /**
   * The combinations of configs that may be left to a managed cluster, smallest first: the default
   * compression.type, message.timestamp.type and retention.bytes, and a valid min.insync.replicas.
   * Every other refusal is an error.
   */
  private static List<List<String>> omissions(NewTopic topic, TopicSetupOptions options) {
    String minIsr = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
    List<String> optional =
        new ArrayList<>(
            List.of(
                TopicConfig.COMPRESSION_TYPE_CONFIG,
                TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
                TopicConfig.RETENTION_BYTES_CONFIG));
    optional.removeIf(
        name -> !topic.configs().containsKey(name) || options.configs().containsKey(name));
    if (topic.configs().getOrDefault(minIsr, "").matches("[1-9][0-9]{0,3}")) {
      optional.add(minIsr);
    }
    List<List<String>> combinations = new ArrayList<>(List.of(List.of()));
    for (String name : optional) {
      for (List<String> others : List.copyOf(combinations)) {
        combinations.add(Stream.concat(others.stream(), Stream.of(name)).toList());
      }
    }
    combinations.sort(Comparator.comparingInt(List::size));
    return combinations;
  }

  /** Brokers learn of a new topic shortly after the controller has acknowledged it. */
  private void awaitVisible(String topic) {
    long end = System.nanoTime() + timeout.toNanos();
    while (!visible(topic)) {
      if (System.nanoTime() - end > 0) {
        throw new ServiceUnavailableException(
            "Kafka created topic "
                + topic
                + ", but its metadata is not available yet. Run 'delayline setup' again.");
      }
      try {
        sleeper.sleep(POLL_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new ServiceUnavailableException("Creating topic " + topic + " was interrupted", e);
      }
    }
  }

  private boolean visible(String topic) {
    try {
      return admin.partitionCount(topic) > 0;
    } catch (UnknownTopicOrPartitionException e) {
      return false;
    }
  }
}
