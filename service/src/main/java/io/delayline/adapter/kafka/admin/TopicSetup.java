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
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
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
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Creates the relay's missing topics. Never creates target topics or alters existing topics. */
public final class TopicSetup implements AutoCloseable {
  /**
   * The size limit of a delay topic for which the cluster has refused {@code LogAppendTime}. By the
   * extra byte, the first replica knows that {@code CreateTime} is no oversight. No other config is
   * accepted by every cluster, and the role that creates the topics cannot write to the table.
   */
  static final int BYTES_WITHOUT_LOG_APPEND_TIME =
      TopicSetupOptions.defaults().maxMessageBytes() + 1;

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
   * @throws ConfigurationException if the cluster rejects a topic
   * @throws ServiceUnavailableException if Kafka is unavailable
   */
  public List<String> run(OwnTopics topics, TopicSetupOptions options) {
    return plan(topics, options, largestExistingLimit(topics)).values().stream()
        .flatMap(topic -> create(topic, options).stream())
        .toList();
  }

  /** Returns 0 if no delay topic exists, or none may be described. */
  private int largestExistingLimit(OwnTopics topics) {
    try {
      return topics.delayTopics().stream()
          .filter(this::isKnownToExist)
          .map(name -> admin.topicConfigs(name).get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG))
          .filter(Objects::nonNull)
          .mapToInt(Integer::parseInt)
          .max()
          .orElse(0);
    } catch (KafkaException e) {
      throw KafkaProblems.startupFailure(settings, "Describing the delay topics", e);
    }
  }

  /** Creates a missing topic like the events topic, with the cluster's retention. */
  public void createPlain(String name, TopicSetupOptions options) {
    create(plainTopic(name, options), options);
  }

  @Override
  public void close() {
    admin.close();
  }

  /**
   * Returns the topics in order, each once.
   *
   * @param existingLimit the size of the largest record that an existing delay topic accepts
   */
  static SequencedMap<String, NewTopic> plan(
      OwnTopics topics, TopicSetupOptions options, int existingLimit) {
    int deadLetterBytes =
        Math.clamp(
            (long) existingLimit + KafkaSettings.HEADROOM_BYTES,
            options.deadLetterBytes(),
            Integer.MAX_VALUE);
    SequencedMap<String, NewTopic> plan = new LinkedHashMap<>();
    for (String name : topics.delayTopics()) {
      Map<String, String> configs = delayConfigs(topics.delayRetention(), options);
      plan.put(name, topic(name, options.delayPartitions(), options, configs));
    }
    for (String name : topics.deadLetterTopics()) {
      Map<String, String> configs = retaining(topics.horizon(), deadLetterBytes);
      plan.putIfAbsent(name, topic(name, options.deadLetterPartitions(), options, configs));
    }
    topics.eventsTopic().ifPresent(name -> plan.putIfAbsent(name, plainTopic(name, options)));
    return plan;
  }

  private static NewTopic plainTopic(String name, TopicSetupOptions options) {
    return topic(
        name, options.deadLetterPartitions(), options, sizeLimitConfig(options.deadLetterBytes()));
  }

  /**
   * A cluster's own {@code retention.bytes}, 250 GiB on MSK Serverless, would end the time early.
   */
  private static Map<String, String> retaining(Duration retention, int maxMessageBytes) {
    Map<String, String> configs = new HashMap<>(sizeLimitConfig(maxMessageBytes));
    configs.put(TopicConfig.RETENTION_MS_CONFIG, Long.toString(retention.toMillis()));
    configs.put(TopicConfig.RETENTION_BYTES_CONFIG, "-1");
    configs.put(TopicConfig.CLEANUP_POLICY_CONFIG, TopicConfig.CLEANUP_POLICY_DELETE);
    return configs;
  }

  /**
   * With {@code uncompressed}, the broker applies its size limit after decompression, so it rejects
   * records that would exceed a replica's memory.
   */
  private static Map<String, String> delayConfigs(Duration retention, TopicSetupOptions options) {
    Map<String, String> configs = retaining(retention, options.maxMessageBytes());
    configs.put(TopicConfig.COMPRESSION_TYPE_CONFIG, "uncompressed");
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
      if (!isKnownToExist(topic.name())) {
        List<String> lines = createWithAcceptedConfigs(topic, options);
        awaitVisible(topic.name());
        return lines;
      }
    } catch (TopicExistsException _) {
      // Another setup has just created it, or it may not be described.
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
    return List.of("topic " + topic.name() + ": already exists, left as it is");
  }

  /** Kafka checks the permission to create a topic before it checks whether the topic exists. */
  private boolean isKnownToExist(String topic) {
    try {
      return visible(topic);
    } catch (TopicAuthorizationException _) {
      return false;
    }
  }

  /**
   * Creates the topic with as many of its configs as the cluster accepts, and returns the lines to
   * print. Error texts differ between providers, so the combinations are tried in turn.
   */
  private List<String> createWithAcceptedConfigs(NewTopic topic, TopicSetupOptions options) {
    Iterator<List<String>> candidates = omissions(topic, options).iterator();
    while (true) {
      try {
        return createWithout(candidates.next(), topic, options);
      } catch (PolicyViolationException
          | InvalidConfigurationException
          | InvalidRequestException e) {
        if (!candidates.hasNext()) {
          throw e;
        }
      }
    }
  }

  private List<String> createWithout(
      List<String> omitted, NewTopic topic, TopicSetupOptions options) {
    Map<String, String> configs = new HashMap<>(topic.configs());
    List<String> lines = new ArrayList<>();
    for (String name : omitted) {
      lines.add(
          "warning  The cluster refused %s=%s for topic %s, which uses the cluster's default instead."
              .formatted(name, configs.remove(name), topic.name()));
    }
    if (omitted.contains(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG)
        && !options.configs().containsKey(TopicConfig.MAX_MESSAGE_BYTES_CONFIG)) {
      configs.putAll(sizeLimitConfig(BYTES_WITHOUT_LOG_APPEND_TIME));
    }
    if (!options.configs().containsKey(TopicConfig.RETENTION_MS_CONFIG)) {
      raiseToDefaultRetention(topic, configs).ifPresent(lines::add);
    }
    admin.createTopic(withConfigs(topic, configs));
    lines.addFirst(
        "topic %s: created with %d partitions, max.message.bytes %s"
            .formatted(
                topic.name(),
                topic.numPartitions(),
                configs.get(TopicConfig.MAX_MESSAGE_BYTES_CONFIG)));
    return lines;
  }

  /** Keeps a longer default of the cluster. Returns a warning if the default is unknown. */
  private Optional<String> raiseToDefaultRetention(NewTopic topic, Map<String, String> configs) {
    String name = TopicConfig.RETENTION_MS_CONFIG;
    String needed = configs.remove(name);
    if (needed == null) {
      return Optional.empty();
    }
    Optional<String> inherited = admin.configIfCreated(withConfigs(topic, configs), name);
    configs.put(name, inherited.map(value -> longerRetention(value, needed)).orElse(needed));
    return inherited.isPresent()
        ? Optional.empty()
        : Optional.of(
            "warning  Topic %s has retention.ms=%s. The cluster's default may be longer, but reading it needs DescribeConfigs on the topic."
                .formatted(topic.name(), needed));
  }

  /** A negative retention is unlimited. */
  static String longerRetention(String inherited, String needed) {
    long millis = Long.parseLong(inherited);
    return millis < 0 || millis > Long.parseLong(needed) ? inherited : needed;
  }

  private static NewTopic withConfigs(NewTopic topic, Map<String, String> configs) {
    return new NewTopic(topic.name(), topic.numPartitions(), topic.replicationFactor())
        .configs(Map.copyOf(configs));
  }

  /**
   * The combinations of configs that may be left to a managed cluster, smallest first: those that
   * the operator has not chosen, but for the size limit, and a valid min.insync.replicas. Every
   * other refusal is an error.
   */
  private static List<List<String>> omissions(NewTopic topic, TopicSetupOptions options) {
    String minIsr = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
    List<String> optional =
        new ArrayList<>(
            List.of(
                TopicConfig.COMPRESSION_TYPE_CONFIG,
                TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG,
                TopicConfig.RETENTION_BYTES_CONFIG,
                TopicConfig.RETENTION_MS_CONFIG,
                TopicConfig.CLEANUP_POLICY_CONFIG));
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
