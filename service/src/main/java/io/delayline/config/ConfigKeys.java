package io.delayline.config;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.model.MessageId;
import io.delayline.model.PartitionerRule;
import io.delayline.model.Route;
import io.delayline.model.TopicPatterns;
import io.delayline.runtime.AwsPrices;
import java.net.InetAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All settings. The parser, {@code --help} and docs/operator/configuration.md are driven by this
 * table.
 */
final class ConfigKeys {
  /** The deduplication interval of SQS FIFO queues. */
  private static final Duration DEDUPLICATION = ofMinutes(5);

  static final HelpSection KAFKA = new HelpSection("Kafka");
  private static final HelpSection RULES = new HelpSection("Targets, delays and retries");
  private static final HelpSection SHORT_DELAY = new HelpSection("Short delays (SQS)");
  private static final HelpSection PARKING = new HelpSection("Long delays (DynamoDB)");
  private static final HelpSection CANCELLATION = new HelpSection("Cancellation and events");
  private static final HelpSection IN_FLIGHT = new HelpSection("Back-pressure");
  private static final HelpSection PROCESS = new HelpSection("Process and metrics");

  /** In the order of {@code --help}. */
  static final List<HelpSection> SECTIONS =
      List.of(KAFKA, RULES, SHORT_DELAY, PARKING, CANCELLATION, IN_FLIGHT, PROCESS);

  static final ConfigKey<List<String>> BOOTSTRAP_SERVERS =
      KAFKA.define(
          "KAFKA_BOOTSTRAP_SERVERS",
          "none; required",
          ConfigValueType.servers(),
          "The Kafka brokers to connect to first.");
  static final ConfigKey<List<String>> TOPIC =
      KAFKA.define("TOPIC", "delay", ConfigValueType.topics(), "The delay topics to read.");
  static final ConfigKey<String> DEAD_LETTER_TOPIC =
      KAFKA.define(
          "DEAD_LETTER_TOPIC",
          "<delay topic>.dlt for each",
          ConfigValueType.topic(),
          "A single dead-letter topic for the rejected records of all delay topics.");
  static final ConfigKey<String> GROUP_ID =
      KAFKA.define(
          "GROUP_ID",
          "delayline",
          ConfigValueType.group(),
          "The consumer group that all replicas join.");
  static final ConfigKey<Duration> DELIVERY_TIMEOUT =
      KAFKA.define(
          "PRODUCER_DELIVERY_TIMEOUT_MS",
          "8000",
          ConfigValueType.longNumber("milliseconds", 1000, 15_000).map(Duration::ofMillis),
          "The producers' delivery.timeout.ms. If you raise it or LEAD, SQS hides a crashed"
              + " replica's messages for longer.");

  static final ConfigKey<List<String>> TARGETS_ALLOWED =
      RULES.define(
          "TARGETS_ALLOWED",
          "*",
          ConfigValueType.globs(),
          "The topics that records may be delivered to, as globs separated by commas.");
  static final ConfigKey<Map<String, TopicPatterns>> TOPIC_TARGETS =
      RULES.define(
          "TOPIC_TARGETS",
          "none; every delay topic may use every allowed target",
          ConfigValueType.topicTargets(),
          "The targets that each delay topic's records may reach or cancel, within"
              + " TARGETS_ALLOWED.");
  static final ConfigKey<List<PartitionerRule>> PARTITIONERS =
      RULES.define(
          "PARTITIONERS",
          "murmur2 for all targets",
          ConfigValueType.partitioners(),
          "The key hash for each target, such as orders=crc32,billing.*=fnv1a. The first match"
              + " applies. Java hashes with murmur2, librdkafka with crc32 and Sarama with fnv1a.");
  static final ConfigKey<List<Duration>> LEVELS =
      RULES.define(
          "LEVELS",
          "1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h",
          ConfigValueType.delayLevels(),
          "The delays selected by the delay-level header, starting at level 1.");
  static final ConfigKey<Duration> HORIZON =
      RULES.define(
          "HORIZON",
          "400d",
          ConfigValueType.duration(ofSeconds(1), MessageId.LONGEST_HORIZON),
          "The longest delay. Records due later are rejected with TOO_FAR.");
  static final ConfigKey<Duration> TARGET_GRACE =
      RULES.define(
          "TARGET_GRACE",
          "5m",
          ConfigValueType.duration(ofMillis(0), ofDays(1)),
          "How long a target topic may be missing or unauthorized before its records are"
              + " rejected.");

  static {
    RULES.keys().add(RetryPolicyKeys.POLICY);
  }

  static final ConfigKey<String> DELAY_QUEUE =
      SHORT_DELAY.define(
          "DELAY_QUEUE",
          "delayline-delay",
          ConfigValueType.queue(),
          "The SQS queue for messages due within SHORT_DELAY_MAX. Each installation needs its"
              + " own.");
  static final ConfigKey<String> BURST_QUEUE =
      SHORT_DELAY.define(
          "BURST_QUEUE",
          "none; bursts use DELAY_QUEUE",
          ConfigValueType.queue(),
          "A second SQS queue that takes large bursts, so that they do not delay other records.");

  static final ConfigKey<Boolean> BURST_WRITES =
      SHORT_DELAY.define(
          "BURST_WRITES",
          "on",
          ConfigValueType.onOrOff(),
          "Whether new bursts go to BURST_QUEUE. Before you remove BURST_QUEUE, deploy 'off' and"
              + " wait until that queue is empty.");

  static final ConfigKey<Duration> LEAD =
      SHORT_DELAY.define(
          "LEAD",
          "2s",
          ConfigValueType.duration(ofSeconds(1), ofSeconds(19)),
          "The lead time: messages due within it are held in memory until their due time.");
  static final ConfigKey<Duration> SHORT_DELAY_MAX =
      SHORT_DELAY.define(
          "SHORT_DELAY_MAX",
          "15m",
          ConfigValueType.wholeSeconds(ofSeconds(5), ofSeconds(Route.MAX_DELAY_SECONDS)),
          "The longest SQS delay (SQS allows 900 s). Messages due later are parked in the table."
              + " Must exceed 2 * TICK_VISIBILITY + TICK_PERIOD + LEAD.");
  static final ConfigKey<Integer> BUNDLE_BYTES =
      SHORT_DELAY.define(
          "BUNDLE_BYTES",
          "61440",
          ConfigValueType.number("bytes", 1024, 1 << 20),
          "The target size of an encoded bundle. SQS bills in units of 64 KiB.");

  static final ConfigKey<String> TABLE =
      PARKING.define(
          "TABLE",
          "delayline",
          ConfigValueType.table(),
          "The DynamoDB table for messages due later than SHORT_DELAY_MAX.");
  static final ConfigKey<String> TICK_QUEUE =
      PARKING.define(
          "TICK_QUEUE",
          "delayline-ticks.fifo",
          ConfigValueType.fifoQueue(),
          "The SQS queue for the ticks that trigger promotion of parked messages. It holds no"
              + " records.");
  static final ConfigKey<Duration> TICK_PERIOD =
      PARKING.define(
          "TICK_PERIOD",
          "1m",
          ConfigValueType.wholeSeconds(ofSeconds(1), DEDUPLICATION),
          "How often a tick is published. At most 5m, the deduplication interval of SQS.");
  static final ConfigKey<Duration> TICK_VISIBILITY =
      PARKING.define(
          "TICK_VISIBILITY",
          "5m",
          ConfigValueType.wholeSeconds(ofSeconds(1), ofHours(12)),
          "The longest time that a failed replica can block a tick or a shard assignment.");
  static final ConfigKey<Duration> TTL_GRACE =
      PARKING.define(
          "TTL_GRACE",
          "7d",
          ConfigValueType.duration(ofDays(1), ofDays(3650)),
          "How long DynamoDB keeps a parked message after its due time. A longer outage loses"
              + " messages.");
  static final ConfigKey<Config.CleanupMode> CLEANUP =
      PARKING.define(
          "CLEANUP",
          "delete",
          ConfigValueType.oneOf(Config.CleanupMode.class),
          "With delete, a replica deletes large records at delivery, and rows 16 * SHORT_DELAY_MAX"
              + " (4 hours) after their promotion. With ttl, or if the replica stops first,"
              + " DynamoDB deletes them free of charge after TTL_GRACE.");

  static final ConfigKey<String> S3_BUCKET =
      PARKING.define(
          "S3_BUCKET",
          "none; S3 is not used",
          ConfigValueType.bucket(),
          "The S3 bucket that holds parked and large records whenever it is cheaper than the"
              + " table.");
  static final ConfigKey<Boolean> S3_WRITES =
      PARKING.define(
          "S3_WRITES",
          "on",
          ConfigValueType.onOrOff(),
          "Whether new records may go to S3_BUCKET. With 'off', a replica only reads the bucket."
              + " Before you remove S3_BUCKET, deploy 'off' until its messages are delivered.");

  static final ConfigKey<Integer> MAX_IN_FLIGHT_RECORDS =
      IN_FLIGHT.define(
          "MAX_IN_FLIGHT_RECORDS",
          "20000",
          ConfigValueType.number("records", 100, 1_000_000),
          "The limit on records in flight, applied separately to Kafka intake and each SQS queue.");
  static final ConfigKey<Long> MAX_IN_FLIGHT_BYTES =
      IN_FLIGHT.define(
          "MAX_IN_FLIGHT_BYTES",
          "a fifth of the heap",
          ConfigValueType.longNumber("bytes", 4 << 20, Long.MAX_VALUE),
          "The limit on bytes in flight, applied separately to Kafka intake and SQS drain. At most"
              + " 30% of the heap.");
  static final ConfigKey<Integer> MAX_UNCOMMITTED =
      IN_FLIGHT.define(
          "MAX_UNCOMMITTED",
          "10000",
          ConfigValueType.number("records per partition", 100, 1_000_000),
          "The number of uncommitted records at which a partition is paused. A crash can duplicate"
              + " them. While records wait for an unavailable table, the limit is 500,000 per"
              + " replica.");

  static final ConfigKey<Integer> HTTP_PORT =
      PROCESS.define(
          "HTTP_PORT",
          "8080",
          ConfigValueType.number("port", 0, 65_535),
          "The port of /health, /metrics and /api. 0 selects a free port.");
  static final ConfigKey<InetAddress> HTTP_BIND_ADDRESS =
      PROCESS.define(
          "HTTP_BIND_ADDRESS",
          "0.0.0.0",
          ConfigValueType.ipAddress(),
          "The address that the HTTP port listens on. The default is every interface.");
  static final ConfigKey<InetAddress> HTTP_ADVERTISED_ADDRESS =
      PROCESS.define(
          "HTTP_ADVERTISED_ADDRESS",
          "on Fargate the task's address, elsewhere the address that the broker sees",
          ConfigValueType.hostAddress(),
          "The address at which purge, find and the console reach this replica. Set it if NAT"
              + " separates the replica from Kafka. It has no effect if client.id is set.");
  static final ConfigKey<Duration> MAX_CLOCK_SKEW =
      PROCESS.define(
          "MAX_CLOCK_SKEW",
          "2s",
          ConfigValueType.duration(ofSeconds(1), ofMinutes(5)),
          "The largest tolerated difference between the local clock and AWS time. A replica pauses"
              + " above it, which limits how early records arrive.");
  static final ConfigKey<Config.SharingPolicy> SHARED_RESOURCES =
      PROCESS.define(
          "SHARED_RESOURCES",
          "refuse",
          ConfigValueType.oneOf(Config.SharingPolicy.class),
          "Whether a replica refuses to start or only warns if it would strand, repeat or"
              + " misdeliver messages, for example with another installation's table or queues.");
  static final ConfigKey<Duration> SHUTDOWN_BUDGET =
      PROCESS.define(
          "SHUTDOWN_BUDGET",
          "25s",
          ConfigValueType.duration(ofSeconds(1), ofSeconds(115)),
          "The longest time from SIGTERM to exit. ECS kills a task after at most 120 s.");
  static final ConfigKey<AwsPrices> PRICES =
      PROCESS.define(
          "PRICES",
          AwsPrices.US_EAST_1.toString(),
          ConfigValueType.prices(),
          "AWS prices in USD per million requests, for cost estimates and for the choice between"
              + " the table and S3. The default is us-east-1, on demand. For S3, append your prices"
              + " as ,s3put=5,s3get=0.4.");
  static final ConfigKey<String> CLOUDWATCH_NAMESPACE =
      PROCESS.define(
          "CLOUDWATCH_NAMESPACE",
          "none; CloudWatch is not used",
          ConfigValueType.namespace(),
          "The CloudWatch namespace that metrics are published to every minute.");
  static final ConfigKey<Config.MetricSet> CLOUDWATCH_METRICS =
      PROCESS.define(
          "CLOUDWATCH_METRICS",
          "all",
          ConfigValueType.oneOf(Config.MetricSet.class),
          "The metrics published to CloudWatch: all, or only those that Terraform's alarms use.");
  static final ConfigKey<List<String>> METRIC_TARGETS =
      PROCESS.define(
          "METRIC_TARGETS",
          "none; all targets are counted together",
          ConfigValueType.topics(50),
          "Target topics with their own delivery counters. Each adds two CloudWatch metrics.");
  static final ConfigKey<Integer> MAX_REPLICAS =
      PROCESS.define(
          "MAX_REPLICAS",
          "none; the limit is unknown",
          ConfigValueType.number("replicas", 1, 1000),
          "The most replicas that auto scaling may run. It limits delayline.replicas.needed, and a"
              + " burst that needs more is reported as a problem.");
  static final ConfigKey<Integer> REPLICA_RATE =
      PROCESS.define(
          "REPLICA_RATE",
          "10000",
          ConfigValueType.number("records per second", 1, 10_000_000),
          "The rate at which one replica delivers a burst, for delayline.replicas.needed.");

  static final ConfigKey<Config.CancelMode> CANCEL =
      CANCELLATION.define(
          "CANCEL",
          "on for a new table, and for one that has had it on",
          ConfigValueType.cancelMode(),
          "Whether records may cancel and replace messages. Once a table has had cancellation on,"
              + " 'off' rejects new requests but honours earlier cancels, as 'obey' always does."
              + " 'packed' means 'on'.");
  static final ConfigKey<Duration> CANCEL_WINDOW =
      CANCELLATION.define(
          "CANCEL_WINDOW",
          "10s",
          ConfigValueType.duration(CancelKey.MIN_WINDOW, ofMinutes(15)),
          "Cancellation closes this long before a message is due. At least LEAD + 2 *"
              + " MAX_CLOCK_SKEW + 3s.");
  static final ConfigKey<Duration> CANCEL_MAX_WAIT =
      CANCELLATION.define(
          "CANCEL_MAX_WAIT",
          "none; a message waits until they are read",
          ConfigValueType.duration(Duration.ZERO, Duration.ofDays(1)),
          "How long a due message may wait for the replicas to read timely cancels. After that, it"
              + " is delivered even if it was cancelled. 0s disables the wait.");
  static final ConfigKey<TopicPatterns> ID_INDEX =
      CANCELLATION.define(
          "ID_INDEX",
          "the table's last value other than off, if it has one; on for a new table with"
              + " cancellation",
          ConfigValueType.topicSelection(),
          "The targets whose messages can be found, cancelled and replaced by delay-id alone. Each"
              + " of their messages with a delay-id costs one more DynamoDB write and read.");
  static final ConfigKey<String> EVENTS_TOPIC =
      CANCELLATION.define(
          "EVENTS_TOPIC",
          "none; no events are published",
          ConfigValueType.topic(),
          "The topic that receives the results of cancels and the ends of series.");
  static final ConfigKey<Boolean> HISTORY =
      CANCELLATION.define(
          "HISTORY",
          "off",
          ConfigValueType.onOrOff(),
          "Whether the events topic also receives every lifecycle event of every message.");

  /** In the order of {@code delayline config}. Includes only the keys that are defined above. */
  static final List<ConfigKey<?>> ALL =
      Stream.of(KAFKA, RULES, SHORT_DELAY, PARKING, IN_FLIGHT, PROCESS, CANCELLATION)
          .flatMap(section -> section.keys().stream())
          .toList();

  /** The keys under one heading of {@code --help}, in the order of their definition. */
  record HelpSection(String title, List<ConfigKey<?>> keys) {
    private HelpSection(String title) {
      this(title, new ArrayList<>());
    }

    private <T> ConfigKey<T> define(
        String name, String defaultText, ConfigValueType<T> type, String description) {
      var key = new ConfigKey<>(name, defaultText, type, description);
      keys.add(key);
      return key;
    }
  }

  private ConfigKeys() {}

  static boolean defines(String variable) {
    return ALL.stream().anyMatch(key -> key.variable().equals(variable));
  }
}
