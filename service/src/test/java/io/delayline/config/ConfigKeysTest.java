package io.delayline.config;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** Guards settings, defaults and limits against accidental changes. */
class ConfigKeysTest {
  private static final Set<String> COMPUTED =
      Set.of(
          "KAFKA_BOOTSTRAP_SERVERS",
          "DEAD_LETTER_TOPIC",
          "BURST_QUEUE",
          "MAX_IN_FLIGHT_BYTES",
          "CLOUDWATCH_NAMESPACE",
          "TOPIC_TARGETS",
          "PARTITIONERS",
          "METRIC_TARGETS",
          "MAX_REPLICAS",
          "HTTP_ADVERTISED_ADDRESS",
          "RETRY_<NAME>",
          "S3_BUCKET",
          "CANCEL",
          "CANCEL_MAX_WAIT",
          "ID_INDEX",
          "EVENTS_TOPIC");

  private static final String TABLE =
      """
      DELAYLINE_KAFKA_BOOTSTRAP_SERVERS | none; required | host:port (comma-separated), at least one
      DELAYLINE_TOPIC | delay | topic name (comma-separated), 1 to 249 characters from a-z, A-Z, 0-9, '.', '_', '-'; not beginning with '__'; no duplicates
      DELAYLINE_DEAD_LETTER_TOPIC | <delay topic>.dlt for each | topic name, 1 to 249 characters from a-z, A-Z, 0-9, '.', '_', '-'; not beginning with '__'
      DELAYLINE_GROUP_ID | delayline | group name, 1 to 249 characters, no blanks
      DELAYLINE_PRODUCER_DELIVERY_TIMEOUT_MS | 8000 | milliseconds, 1000 to 15000
      DELAYLINE_TARGETS_ALLOWED | * | glob of topic names (comma-separated), characters of topic names, '*' for any of them, '?' for one
      DELAYLINE_TOPIC_TARGETS | none; every delay topic may use every allowed target | delay.shop=orders,carts.*; delay.billing=invoices, each delay topic once, with one or more globs of topic names
      DELAYLINE_PARTITIONERS | murmur2 for all targets | glob=hash (comma-separated), murmur2 or crc32 or fnv1a; a hash alone applies to all targets
      DELAYLINE_LEVELS | 1s 5s 10s 30s 1m 2m 3m 4m 5m 6m 7m 8m 9m 10m 20m 30m 1h 2h | durations separated by commas or spaces, 1ms or more each, none above DELAYLINE_HORIZON
      DELAYLINE_HORIZON | 400d | duration, 1s to 3650d
      DELAYLINE_TARGET_GRACE | 5m | duration, 0ms to 1d
      DELAYLINE_RETRY_<NAME> | none | 5s,30s,5m; jitter=20%; dead-letter=orders.dlt, 1 to 20 durations of 0ms or more, together up to DELAYLINE_HORIZON; then optionally a jitter of 0% to 50% and a topic
      DELAYLINE_DELAY_QUEUE | delayline-delay | name or URL of an SQS standard queue, a name of 1 to 80 of a-z, A-Z, 0-9, '_', '-', or an http(s) URL with a path
      DELAYLINE_BURST_QUEUE | none; bursts use DELAY_QUEUE | name or URL of an SQS standard queue, a name of 1 to 80 of a-z, A-Z, 0-9, '_', '-', or an http(s) URL with a path
      DELAYLINE_BURST_WRITES | on | one word, off or on
      DELAYLINE_LEAD | 2s | duration, 1s to 19s
      DELAYLINE_SHORT_DELAY_MAX | 15m | duration of whole seconds, 5s to 15m
      DELAYLINE_BUNDLE_BYTES | 61440 | bytes, 1024 to 1048576
      DELAYLINE_TABLE | delayline | table name, 3 to 255 of a-z, A-Z, 0-9, '_', '.', '-'
      DELAYLINE_TICK_QUEUE | delayline-ticks.fifo | name or URL of an SQS FIFO queue, a name of 1 to 75 of a-z, A-Z, 0-9, '_', '-', or an http(s) URL with a path; ending in '.fifo'
      DELAYLINE_TICK_PERIOD | 1m | duration of whole seconds, 1s to 5m
      DELAYLINE_TICK_VISIBILITY | 5m | duration of whole seconds, 1s to 12h
      DELAYLINE_TTL_GRACE | 7d | duration, 1d to 3650d
      DELAYLINE_CLEANUP | delete | one word, delete or ttl
      DELAYLINE_S3_BUCKET | none; S3 is not used | bucket name, 3 to 63 of a-z, 0-9, '.', '-'; without s3://
      DELAYLINE_S3_WRITES | on | one word, off or on
      DELAYLINE_MAX_IN_FLIGHT_RECORDS | 20000 | records, 100 to 1000000
      DELAYLINE_MAX_IN_FLIGHT_BYTES | a fifth of the heap | bytes, 4194304 or more
      DELAYLINE_MAX_UNCOMMITTED | 10000 | records per partition, 100 to 1000000
      DELAYLINE_HTTP_PORT | 8080 | port, 0 to 65535
      DELAYLINE_HTTP_BIND_ADDRESS | 0.0.0.0 | IP address, IPv4, IPv6 or localhost
      DELAYLINE_HTTP_ADVERTISED_ADDRESS | on Fargate the task's address, elsewhere the address that the broker sees | IP address, IPv4 or IPv6, without a port or zone; not 0.0.0.0 or ::
      DELAYLINE_MAX_CLOCK_SKEW | 2s | duration, 1s to 5m
      DELAYLINE_SHARED_RESOURCES | refuse | one word, refuse or warn
      DELAYLINE_SHUTDOWN_BUDGET | 25s | duration, 1s to 115s
      DELAYLINE_PRICES | sqs=0.4,fifo=0.5,write=0.625,read=0.125 | USD per million, all four in this order, 0 to 999.999999 each: requests of SQS standard and FIFO queues, write and read units of DynamoDB
      DELAYLINE_CLOUDWATCH_NAMESPACE | none; CloudWatch is not used | namespace, up to 255 of a-z, A-Z, 0-9, '.', '-', '_', '/', '#'; not beginning with 'AWS/'
      DELAYLINE_CLOUDWATCH_METRICS | all | one word, all or alarms
      DELAYLINE_METRIC_TARGETS | none; all targets are counted together | topic name (comma-separated), 1 to 249 characters from a-z, A-Z, 0-9, '.', '_', '-'; not beginning with '__'; no duplicates; at most 50
      DELAYLINE_MAX_REPLICAS | none; the limit is unknown | replicas, 1 to 1000
      DELAYLINE_REPLICA_RATE | 10000 | records per second, 1 to 10000000
      DELAYLINE_CANCEL | on for a new table, and for one that has had it on | one word, off or obey or on or packed
      DELAYLINE_CANCEL_WINDOW | 10s | duration, 5s to 15m
      DELAYLINE_CANCEL_MAX_WAIT | none; a message waits until they are read | duration, 0ms to 1d
      DELAYLINE_ID_INDEX | the table's last value other than off, if it has one; on for a new table with cancellation | off, on or glob of topic names (comma-separated), characters of topic names, '*' for any of them, '?' for one
      DELAYLINE_EVENTS_TOPIC | none; no events are published | topic name, 1 to 249 characters from a-z, A-Z, 0-9, '.', '_', '-'; not beginning with '__'
      DELAYLINE_HISTORY | off | one word, off or on
      """;

  @Test
  void keepsSettingsDefaultsAndLimits() {
    String table =
        ConfigKeys.ALL.stream()
            .map(key -> key.variable() + " | " + key.defaultText() + " | " + key.type().allowed())
            .collect(joining("\n", "", "\n"));
    assertThat(table).isEqualTo(TABLE);
  }

  @Test
  void everyDefaultIsAllowedByItsOwnLimits() {
    for (ConfigKey<?> key : ConfigKeys.ALL) {
      assertThat(key.type().parser().apply(key.defaultText()).isPresent())
          .as(key.name())
          .isEqualTo(!COMPUTED.contains(key.name()));
    }
  }

  @Test
  void helpHasEveryKeyWithItsDefaultWithin100Columns() {
    String help = ConfigHelp.text();
    assertThat(help.lines()).allMatch(line -> line.length() <= 100);
    String joined = help.replaceAll("\\s+", " ");
    for (ConfigKey<?> key : ConfigKeys.ALL) {
      assertThat(joined)
          .contains(
              "%s %s Allowed: %s. Default: %s."
                  .formatted(
                      key.variable(), key.description(), key.type().allowed(), key.defaultText()));
    }
    assertThat(joined).contains("DELAYLINE_KAFKA_<X_Y> Passed to all Kafka clients as x.y");
    assertThat(joined)
        .contains(
            "Unknown properties are passed on, because a plug-in may use them, with a warning");
    assertThat(help).contains("  DELAYLINE_CONSUMER_<X_Y>\n", "  DELAYLINE_ADMIN_<X_Y>\n");
    assertThat(help).contains("  " + ConfigHelp.DEMO_SETTINGS + "\n");
  }
}
