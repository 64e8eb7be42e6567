package io.delayline.local.contract;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.local.BrokerOptions;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Timing;
import io.delayline.model.Header;
import io.delayline.relay.delivery.WrittenRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/**
 * Shares one real broker among all contract tests, each of which creates its own topics. Topic
 * auto-creation is enabled, as on a default broker, to show that Delayline never triggers it.
 */
final class SharedKafkaExtension implements BeforeAllCallback {
  private static final AtomicInteger NAMES = new AtomicInteger();

  private @Nullable RunningBroker running;

  private record RunningBroker(KafkaBroker broker, Admin admin) implements AutoCloseable {
    static RunningBroker start() {
      BrokerOptions options =
          new BrokerOptions(
              0,
              0,
              Map.of(
                  "auto.create.topics.enable",
                  "true",
                  // The tests' fixed timestamps are old enough for retention to delete them.
                  "log.initial.task.delay.ms",
                  String.valueOf(Duration.ofDays(1).toMillis()),
                  "create.topic.policy.class.name",
                  ManagedTopicPolicy.class.getName()));
      try {
        Path data = Files.createTempDirectory("delayline-contract");
        KafkaBroker broker = KafkaBroker.start(data, options);
        return new RunningBroker(
            broker, Admin.create(Map.of("bootstrap.servers", broker.bootstrap())));
      } catch (IOException e) {
        throw new IllegalStateException("Creating the broker's data directory failed", e);
      }
    }

    @Override
    public void close() {
      admin.close();
      broker.close();
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    running =
        context
            .getRoot()
            .getStore(Namespace.create(SharedKafkaExtension.class))
            .computeIfAbsent(
                RunningBroker.class, type -> RunningBroker.start(), RunningBroker.class);
  }

  String bootstrap() {
    return running().broker().bootstrap();
  }

  KafkaSettings settings() {
    return settings(Map.of());
  }

  /** Returns the settings for this broker, with producer overrides. */
  KafkaSettings settings(Map<String, String> producer) {
    Map<String, String> overrides = new HashMap<>(producer);
    // The first metadata is slow on a busy machine.
    overrides.putIfAbsent("max.block.ms", Long.toString(Timing.TIMEOUT.toMillis()));
    return new KafkaSettings(
        Map.of("bootstrap.servers", bootstrap()), Map.of(), overrides, Map.of());
  }

  /** Returns settings that point to a closed port. */
  static KafkaSettings unreachable() {
    return new KafkaSettings(
        Map.of("bootstrap.servers", "localhost:1"), Map.of(), Map.of(), Map.of());
  }

  static String uniqueName(String prefix) {
    return prefix + "-" + NAMES.incrementAndGet();
  }

  /** Creates a uniquely named topic and waits until its metadata is available. */
  String createTopic(String prefix, int partitions, Map<String, String> configs) {
    String topic = uniqueName(prefix);
    NewTopic wanted = new NewTopic(topic, Optional.of(partitions), Optional.empty());
    await(admin().createTopics(List.of(wanted.configs(configs))).all()::get);
    Awaitility.await().until(() -> hasMetadata(topic));
    return topic;
  }

  private boolean hasMetadata(String topic) throws InterruptedException {
    try {
      admin().describeTopics(List.of(topic)).allTopicNames().get();
      return true;
    } catch (ExecutionException notYet) {
      return false;
    }
  }

  Admin admin() {
    return running().admin();
  }

  boolean exists(String topic) {
    return await(admin().listTopics().names()::get).contains(topic);
  }

  /** Returns all committed records in the topic. */
  List<WrittenRecord> written(String topic) {
    Map<String, Object> settings =
        Map.of("bootstrap.servers", bootstrap(), "isolation.level", "read_committed");
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            new HashMap<>(settings), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(topic).stream()
              .map(info -> new TopicPartition(topic, info.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      List<WrittenRecord> records = new ArrayList<>();
      while (ends.entrySet().stream().anyMatch(e -> consumer.position(e.getKey()) < e.getValue())) {
        consumer.poll(Duration.ofMillis(200)).forEach(record -> records.add(written(record)));
      }
      return records;
    }
  }

  private static WrittenRecord written(ConsumerRecord<byte[], byte[]> record) {
    List<Header> headers = new ArrayList<>();
    record.headers().forEach(header -> headers.add(new Header(header.key(), header.value())));
    return new WrittenRecord(
        record.partition(),
        Instant.ofEpochMilli(record.timestamp()),
        record.key(),
        record.value(),
        headers);
  }

  private RunningBroker running() {
    return Objects.requireNonNull(running, "beforeAll has not run");
  }

  interface BlockingKafkaCall<T> {
    T get() throws InterruptedException, ExecutionException;
  }

  /** Returns the call's result, or fails the test. */
  static <T> T await(BlockingKafkaCall<T> call) {
    try {
      return call.get();
    } catch (InterruptedException | ExecutionException e) {
      throw new AssertionError("A Kafka request of the test failed", e);
    }
  }
}
