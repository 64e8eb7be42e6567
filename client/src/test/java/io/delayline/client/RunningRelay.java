package io.delayline.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The local environment that {@code client/check} starts for the integration tests. */
public final class RunningRelay {
  public static final Duration TIMEOUT = Duration.ofSeconds(60);
  public static final DelayedRecordFactory RECORDS = new DelayedRecordFactory("delay");

  /** A retry policy with two short steps. */
  public static final String POLICY = "quick";

  private RunningRelay() {}

  /** Returns a mutable config for any Kafka client, with text keys and values. */
  public static Map<String, Object> config() {
    return new HashMap<>(
        Map.of(
            "bootstrap.servers",
            Objects.requireNonNull(System.getenv("BOOTSTRAP_SERVERS"), "Run client/check."),
            "group.id",
            UUID.randomUUID().toString(),
            "auto.offset.reset",
            "earliest",
            "fetch.max.wait.ms",
            50,
            "key.serializer",
            StringSerializer.class,
            "value.serializer",
            StringSerializer.class,
            "key.deserializer",
            StringDeserializer.class,
            "value.deserializer",
            StringDeserializer.class));
  }

  /** Creates a topic with four partitions. */
  public static String createTopic() {
    String topic = "client-" + UUID.randomUUID();
    try (Admin admin = Admin.create(config())) {
      admin
          .createTopics(List.of(new NewTopic(topic, 4, (short) 1)))
          .all()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    }
    return topic;
  }

  /** Reads a topic from its beginning until it has at least {@code count} records with the key. */
  public static List<ConsumerRecord<String, String>> read(String topic, String key, int count) {
    return read(topic, record -> key.equals(record.key()), count);
  }

  /** Like {@link #read(String, String, int)}, but with one character for each byte. */
  public static List<ConsumerRecord<String, String>> readLatin1(
      String topic, String key, int count) {
    Map<String, Object> config = config();
    config.put("deserializer.encoding", "ISO-8859-1");
    return read(config, topic, record -> key.equals(record.key()), count);
  }

  static List<ConsumerRecord<String, String>> read(
      String topic, Predicate<ConsumerRecord<String, String>> wanted, int count) {
    return read(config(), topic, wanted, count);
  }

  private static List<ConsumerRecord<String, String>> read(
      Map<String, Object> config,
      String topic,
      Predicate<ConsumerRecord<String, String>> wanted,
      int count) {
    List<ConsumerRecord<String, String>> found = new ArrayList<>();
    long start = System.nanoTime();
    try (var consumer = new KafkaConsumer<String, String>(config)) {
      consumer.subscribe(List.of(topic));
      while (found.size() < count && System.nanoTime() - start < TIMEOUT.toNanos()) {
        consumer.poll(Duration.ofMillis(100)).forEach(found::add);
        found.removeIf(wanted.negate());
      }
    }
    assertThat(found).as("records in %s", topic).hasSizeGreaterThanOrEqualTo(count);
    return found;
  }
}
