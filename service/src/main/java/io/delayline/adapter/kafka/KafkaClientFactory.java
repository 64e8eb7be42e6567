package io.delayline.adapter.kafka;

import io.delayline.adapter.kafka.internals.AuthenticationRetrier;
import io.delayline.adapter.kafka.internals.NoAutoCreateProducerFactory;
import io.delayline.adapter.kafka.internals.ProducerWithMetadata;
import io.delayline.model.PrintableText;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.SaslConfigs;

/**
 * Creates Kafka clients. A configuration error names the Delayline setting that caused it. It omits
 * Kafka's exception, whose text can quote a secret.
 */
public final class KafkaClientFactory {
  private static final String PREFIX = "delayline";
  private static final String COMMON = "kafka";

  /** Kafka's wrapper messages, which state no cause. */
  private static final Pattern GENERIC_MESSAGE =
      Pattern.compile("Failed to (?:construct kafka \\w+|create new \\w+)");

  private static final Pattern CLASS_NAME_OR_PATH = Pattern.compile("\\w[./\\\\]\\w");

  private static final Pattern EXCEPTION_CLASS_NAME =
      Pattern.compile("(?:[a-z]\\w*\\.)+[A-Z]\\w*(?:Exception|Error)\\b(?::\\s*)?");

  /** Its errors quote the word at which it stops, which is often a part of the password. */
  private static final String JAAS_PARSER = "org.apache.kafka.common.security.JaasConfig";

  private final KafkaSettings settings;

  public KafkaClientFactory(KafkaSettings settings) {
    this.settings = settings;
  }

  public Consumer<byte[], byte[]> consumer(String groupId) {
    return open(
        "consumer", settings.consumer(), () -> new KafkaConsumer<>(settings.forConsumer(groupId)));
  }

  public Consumer<byte[], byte[]> reader() {
    return open("consumer", settings.consumer(), () -> new KafkaConsumer<>(settings.forReader()));
  }

  public Consumer<byte[], byte[]> readAheadConsumer() {
    return open(
        "consumer", settings.consumer(), () -> new KafkaConsumer<>(settings.forReadAhead()));
  }

  /** Creates a consumer without a group, for scanning whole topics. */
  public Consumer<byte[], byte[]> toolConsumer() {
    return open(
        "consumer", settings.consumer(), () -> new KafkaConsumer<>(settings.forToolConsumer()));
  }

  Consumer<byte[], byte[]> uncommittedToolConsumer() {
    Map<String, Object> config = settings.forToolConsumer();
    config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted");
    return open("consumer", settings.consumer(), () -> new KafkaConsumer<>(config));
  }

  Producer<byte[], byte[]> transactionalProducer(String id) {
    return open(
            "producer",
            settings.producer(),
            () -> NoAutoCreateProducerFactory.open(settings.forTransactions(id)))
        .producer();
  }

  public ProducerWithMetadata producer(Map<String, Object> config) {
    return open(
        "producer",
        settings.producer(),
        () ->
            NoAutoCreateProducerFactory.open(
                config, id -> settings.cluster().accepts(ClusterPin.Client.PRODUCER, id)));
  }

  public ClusterAdmin admin(Duration timeout) {
    Admin admin = open("admin", settings.admin(), () -> Admin.create(settings.forAdmin()));
    return new ClusterAdmin(admin, timeout, AuthenticationRetrier.install(admin)::lastFailure);
  }

  /** Creates an admin client with the consumer's settings, and therefore its permissions. */
  public Admin consumerAdmin(Duration timeout) {
    Map<String, Object> config = settings.forConsumerAdmin(timeout);
    Admin admin = open("admin", settings.admin(), () -> Admin.create(config));
    AuthenticationRetrier.install(admin);
    return admin;
  }

  private <T> T open(String client, Map<String, String> overrides, Supplier<T> constructor) {
    try {
      return constructor.get();
    } catch (KafkaException e) {
      if (isJaasSyntaxError(e)) {
        throw new ConfigurationException(
            variableName(client, overrides, SaslConfigs.SASL_JAAS_CONFIG)
                + " is malformed. Write it like: LoginModuleClass required username=\"USER\""
                + " password=\"PASSWORD\"; with each value in double quotes, a backslash before"
                + " each quote or backslash in a value, and the final semicolon.");
      }
      String cause = PrintableText.withoutCredentialsInUrls(messages(e));
      if (cause.contains("No resolvable bootstrap")) {
        throw new ConfigurationException(
            KafkaProblems.unreachable(
                settings,
                "the host name is unknown. Correct it, or DELAYLINE_KAFKA_BOOTSTRAP_SERVERS."));
      }
      String subject =
          offendingVariable(client, overrides, cause)
              .orElse("Creating the Kafka " + client + " client failed");
      throw new ConfigurationException(subject + ": " + cause + (cause.endsWith(".") ? "" : "."));
    }
  }

  private static boolean isJaasSyntaxError(Throwable error) {
    return Stream.iterate(error, Objects::nonNull, Throwable::getCause)
        .flatMap(cause -> Stream.of(cause.getStackTrace()))
        .anyMatch(frame -> frame.getClassName().equals(JAAS_PARSER));
  }

  /** Finds the setting whose name, or else whose value, appears in the error message. */
  private Optional<String> offendingVariable(
      String client, Map<String, String> overrides, String message) {
    Map<String, String> configured = new TreeMap<>(settings.common());
    configured.putAll(overrides);
    Set<String> names = new TreeSet<>(configured.keySet());
    names.add(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG);
    return longestMatch(names, name -> name, message)
        .or(() ->
            longestMatch(
                withDistinctiveValue(configured),
                name -> configured.getOrDefault(name, ""),
                message))
        .map(setting -> variableName(client, overrides, setting));
  }

  /** Selects class names and paths, because a number or a word could match by accident. */
  private static Set<String> withDistinctiveValue(Map<String, String> configured) {
    Set<String> names = new TreeSet<>(configured.keySet());
    names.removeIf(name -> !CLASS_NAME_OR_PATH.matcher(configured.getOrDefault(name, "")).find());
    return names;
  }

  /** Returns the setting with the longest text that appears in the message. */
  private static Optional<String> longestMatch(
      Set<String> names, UnaryOperator<String> text, String message) {
    return names.stream()
        .filter(name -> message.contains(text.apply(name)))
        .max(Comparator.comparingInt(name -> text.apply(name).length()));
  }

  private static String variableName(String client, Map<String, String> overrides, String setting) {
    return variableName(overrides.containsKey(setting) ? client : COMMON, setting);
  }

  /** Returns the environment variable for a client setting. */
  static String variableName(String scope, String setting) {
    return String.join("_", PREFIX, scope, setting.replace('.', '_')).toUpperCase(Locale.ROOT);
  }

  /** Joins the distinct messages of the cause chain, without exception class names. */
  private static String messages(Throwable error) {
    List<String> messages = new ArrayList<>();
    for (Throwable e = error; e != null; e = e.getCause()) {
      String message =
          EXCEPTION_CLASS_NAME
              .matcher(Objects.requireNonNullElse(e.getMessage(), ""))
              .replaceAll("");
      if (messages.stream().noneMatch(earlier -> earlier.contains(message))) {
        messages.add(message.strip());
      }
    }
    messages.removeIf(message -> message.isEmpty() || GENERIC_MESSAGE.matcher(message).matches());
    return messages.isEmpty() ? "the client reported no cause" : String.join(": ", messages);
  }
}
