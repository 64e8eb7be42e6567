package io.delayline.config;

import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.model.PrintableText;
import io.delayline.model.TopicPatterns;
import io.delayline.runtime.ConfigurationException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Parses and validates settings.
 *
 * @param heapBytes the maximum heap size
 * @param lockReason returns the reason why a Kafka property cannot be overridden, if there is one
 */
public record ConfigReader(long heapBytes, Function<String, Optional<String>> lockReason) {
  /** By default, intake and drain may each use the heap size divided by this. */
  private static final int DEFAULT_HEAP_SHARE = 5;

  /**
   * Builds the configuration.
   *
   * @param values values by variable name
   * @throws ConfigurationException naming every invalid setting, its value and the allowed values
   */
  public Config read(Map<String, String> values) {
    RawSettings settings = new RawSettings(values);
    Config config =
        new Config(
            topics(settings),
            rules(settings),
            shortDelay(settings),
            new Config.BurstSettings(
                settings.optional(ConfigKeys.BURST_QUEUE), settings.get(ConfigKeys.BURST_WRITES)),
            parking(settings),
            new Config.TierSettings(
                settings.optional(ConfigKeys.S3_BUCKET).filter(name -> !name.isEmpty()),
                settings.get(ConfigKeys.S3_WRITES)),
            cancellation(settings),
            inFlight(settings),
            service(settings),
            metrics(settings),
            new Config.ScalingSettings(
                settings.optional(ConfigKeys.MAX_REPLICAS), settings.get(ConfigKeys.REPLICA_RATE)),
            kafka(settings),
            RecordedSettings.select(values));
    new ConfigValidator(settings, config, heapBytes).check();
    settings.throwIfInvalid();
    return config;
  }

  private static Config.TopicSettings topics(RawSettings settings) {
    List<String> delayTopics = settings.get(ConfigKeys.TOPIC);
    Optional<String> sharedTopic = settings.optional(ConfigKeys.DEAD_LETTER_TOPIC);
    Map<String, String> deadLetterTopics = new LinkedHashMap<>();
    delayTopics.forEach(topic -> deadLetterTopics.put(topic, sharedTopic.orElse(topic + ".dlt")));
    String group = settings.get(ConfigKeys.GROUP_ID);
    Optional<String> quotedGroup =
        Optional.ofNullable(settings.values().get(ConfigKeys.GROUP_ID.variable()))
            .map(String::strip)
            .filter(written -> !written.equals(group));
    return new Config.TopicSettings(deadLetterTopics, group, quotedGroup);
  }

  private static Config.RecordRules rules(RawSettings settings) {
    return new Config.RecordRules(
        settings.get(ConfigKeys.TARGETS_ALLOWED),
        settings.optional(ConfigKeys.TOPIC_TARGETS).orElse(Map.of()),
        settings.get(ConfigKeys.LEVELS),
        settings.get(ConfigKeys.HORIZON),
        settings.get(ConfigKeys.TARGET_GRACE),
        RetryPolicyKeys.read(settings));
  }

  private static Config.ShortDelaySettings shortDelay(RawSettings settings) {
    return new Config.ShortDelaySettings(
        settings.get(ConfigKeys.DELAY_QUEUE),
        settings.get(ConfigKeys.LEAD),
        settings.get(ConfigKeys.SHORT_DELAY_MAX),
        settings.get(ConfigKeys.BUNDLE_BYTES));
  }

  private static Config.ParkingSettings parking(RawSettings settings) {
    return new Config.ParkingSettings(
        settings.get(ConfigKeys.TABLE),
        settings.get(ConfigKeys.TICK_QUEUE),
        settings.get(ConfigKeys.TICK_PERIOD),
        settings.get(ConfigKeys.TICK_VISIBILITY),
        settings.get(ConfigKeys.TTL_GRACE),
        settings.get(ConfigKeys.CLEANUP));
  }

  private static Config.CancellationSettings cancellation(RawSettings settings) {
    Config.CancelMode mode = settings.optional(ConfigKeys.CANCEL).orElse(Config.CancelMode.ON);
    return new Config.CancellationSettings(
        mode,
        settings.get(ConfigKeys.CANCEL_WINDOW),
        settings.optional(ConfigKeys.CANCEL_MAX_WAIT),
        settings.optional(ConfigKeys.EVENTS_TOPIC),
        settings.get(ConfigKeys.HISTORY),
        settings
            .optional(ConfigKeys.ID_INDEX)
            .orElse(mode.acceptsCancels() ? TopicPatterns.ALL : TopicPatterns.NONE));
  }

  private Config.InFlightLimits inFlight(RawSettings settings) {
    long bytes =
        settings.optional(ConfigKeys.MAX_IN_FLIGHT_BYTES).orElse(heapBytes / DEFAULT_HEAP_SHARE);
    return new Config.InFlightLimits(
        settings.get(ConfigKeys.MAX_IN_FLIGHT_RECORDS),
        bytes,
        settings.get(ConfigKeys.MAX_UNCOMMITTED),
        MarkerLimits.forReplica(heapBytes, bytes));
  }

  private static Config.ProcessSettings service(RawSettings settings) {
    return new Config.ProcessSettings(
        settings.get(ConfigKeys.HTTP_BIND_ADDRESS),
        settings.optional(ConfigKeys.HTTP_ADVERTISED_ADDRESS),
        settings.get(ConfigKeys.HTTP_PORT),
        settings.get(ConfigKeys.MAX_CLOCK_SKEW),
        settings.get(ConfigKeys.SHUTDOWN_BUDGET),
        settings.get(ConfigKeys.PRICES),
        settings.get(ConfigKeys.SHARED_RESOURCES));
  }

  private static Config.MetricSettings metrics(RawSettings settings) {
    return new Config.MetricSettings(
        settings.optional(ConfigKeys.CLOUDWATCH_NAMESPACE).filter(name -> !name.isEmpty()),
        settings.get(ConfigKeys.CLOUDWATCH_METRICS),
        settings.optional(ConfigKeys.METRIC_TARGETS).orElse(List.of()));
  }

  private Config.KafkaProperties kafka(RawSettings settings) {
    Map<String, String> common = new HashMap<>(clientProperties(settings, KafkaClientScope.KAFKA));
    List<String> servers = settings.required(ConfigKeys.BOOTSTRAP_SERVERS).orElse(List.of());
    common.put("bootstrap.servers", String.join(",", servers));
    return new Config.KafkaProperties(
        Map.copyOf(common),
        clientProperties(settings, KafkaClientScope.CONSUMER),
        clientProperties(settings, KafkaClientScope.PRODUCER),
        clientProperties(settings, KafkaClientScope.ADMIN),
        settings.get(ConfigKeys.DELIVERY_TIMEOUT),
        settings.optional(ConfigKeys.PARTITIONERS).orElse(List.of()));
  }

  private Map<String, String> clientProperties(RawSettings settings, KafkaClientScope scope) {
    Map<String, String> passed = new HashMap<>();
    settings
        .values()
        .forEach((variable, text) -> {
          if (scope.covers(variable)) {
            checkNotLocked(settings, variable, scope.setting(variable), text);
            passed.put(scope.setting(variable), text);
          }
        });
    return Map.copyOf(passed);
  }

  private void checkNotLocked(RawSettings settings, String variable, String setting, String text) {
    lockReason
        .apply(setting)
        .ifPresent(why ->
            settings.addProblem(
                variable,
                "%s is %s, but %s must not be set: %s. Remove it."
                    .formatted(variable, PrintableText.quoted(text), setting, why)));
  }
}
