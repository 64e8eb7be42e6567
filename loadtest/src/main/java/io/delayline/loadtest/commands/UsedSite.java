package io.delayline.loadtest.commands;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.source.RecordWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.awaitility.Awaitility;

/**
 * An installation with default settings and four hours of history. The delay topic, the target, the
 * dead letters and a burst all grow with its size.
 */
final class UsedSite implements AutoCloseable {
  private static final Duration HISTORY = Duration.ofHours(4);
  private static final Duration LIMIT = Duration.ofMinutes(10);
  private static final int TARGET_PARTITIONS = 4;
  private static final int KEYS = 5_000;
  private static final int VALUE_BYTES = 300;

  private final Site site;
  private final String target;
  private final int size;
  private final Instant burstDue =
      Instant.now().plus(Duration.ofDays(2)).truncatedTo(ChronoUnit.SECONDS);
  private final Producer<byte[], byte[]> producer;
  private final List<ProducerRecord<byte[], byte[]>> unsent = new ArrayList<>();
  private final Random random = new Random(1);

  /**
   * @param size the number of records in each of its parts
   */
  UsedSite(World world, int size) {
    this.size = size;
    site = Site.in(world, "size-" + size);
    target =
        site.target("orders", TARGET_PARTITIONS, Map.of("message.timestamp.type", "CreateTime"));
    producer = site.kafka().producer(Map.of("linger.ms", "20"));
  }

  Site site() {
    return site;
  }

  String target() {
    return target;
  }

  int size() {
    return size;
  }

  /** Writes messages that were delivered hours ago, and starts a replica behind them. */
  void start() {
    Instant first = Instant.now().minus(HISTORY);
    for (int i = 0; i < size; i++) {
      Instant written = first.plus(HISTORY.minusMinutes(2).multipliedBy(i).dividedBy(size));
      send(written, "old-" + i, "delay-for", "1m");
    }
    List<RecordMetadata> origins = flush();
    for (int i = 0; i < size; i++) {
      deliver("old-" + i, origins.get(i), Duration.ofMinutes(1));
    }
    flush();
    try (Admin admin = site.kafka().admin()) {
      Map<TopicPartition, OffsetAndMetadata> commits = new HashMap<>();
      ends().forEach((partition, end) -> commits.put(partition, new OffsetAndMetadata(end)));
      admin
          .alterConsumerGroupOffsets(site.group(), commits)
          .all()
          .toCompletionStage()
          .toCompletableFuture()
          .join();
    }
    site.inheritDefaults();
    startReplica();
  }

  void startReplica() {
    site.awaitServing(List.of(site.start(Map.of())));
    awaitIntake();
  }

  /** Stops the replica, and writes messages that it will read late. */
  void stopReplica() {
    site.running().forEach(RelayProcess::stop);
    for (int i = 0; i < 100; i++) {
      send(Instant.now(), "late-" + i, "delay-for", i % 2 == 0 ? "30s" : "30m");
    }
    flush();
  }

  /** Writes the messages that the commands ask for, and a burst. */
  void sendMessages(List<String> builds) {
    Instant now = Instant.now();
    send(now, "unindexed", "delay-for", "1s");
    send(now, "delivered", "delay-for", "10s");
    send(now, "waiting", "delay-for", "10m");
    builds.forEach(build -> send(now, "lone-" + build, "delay-for", "3d"));
    for (int i = 0; i < size; i++) {
      send(now, "burst-" + i, "delay-until", burstDue.toString());
    }
    flush();
  }

  /** Writes other teams' records to the target, and records that become dead letters. */
  void sendOtherRecords() {
    for (int i = 0; i < size; i++) {
      unsent.add(new ProducerRecord<>(target, bytes("customer-" + i % KEYS), value()));
      send(Instant.now(), "rejected-" + i, "delay-for", "soon");
    }
    flush();
  }

  /** Returns the lines of an import whose messages are those of the burst. */
  Stream<String> burstLines() {
    return IntStream.range(0, size)
        .mapToObj(i ->
            "{\"id\": \"burst-%d\", \"until\": \"%s\", \"value\": \"\"}".formatted(i, burstDue));
  }

  void awaitIntake() {
    Map<TopicPartition, Long> ends = ends();
    try (Admin admin = site.kafka().admin()) {
      Awaitility.await("the replica has read the delay topic")
          .atMost(LIMIT)
          .pollInterval(Duration.ofSeconds(1))
          .until(() ->
              admin
                  .listConsumerGroupOffsets(site.group())
                  .partitionsToOffsetAndMetadata()
                  .get()
                  .entrySet()
                  .stream()
                  .allMatch(commit ->
                      commit.getValue().offset() >= ends.getOrDefault(commit.getKey(), 0L)));
    }
  }

  private Map<TopicPartition, Long> ends() {
    try (var reader = site.kafka().reader(List.of(site.delayTopic()))) {
      return reader.endOffsets(reader.assignment());
    }
  }

  private void send(Instant written, String id, String timeHeader, String time) {
    var record =
        new ProducerRecord<>(site.delayTopic(), null, written.toEpochMilli(), bytes(id), value());
    record
        .headers()
        .add("delay-topic", bytes(target))
        .add("delay-id", bytes(id))
        .add(timeHeader, bytes(time));
    unsent.add(record);
  }

  private void deliver(String id, RecordMetadata origin, Duration delay) {
    long due = origin.timestamp() + delay.toMillis();
    var position = new RecordOrigin(origin.topic(), origin.partition(), origin.offset());
    var record = new ProducerRecord<>(target, null, due, bytes(id), value());
    record
        .headers()
        .add("delayed-id", bytes(id + "@" + due))
        .add("delayed-until", bytes(String.valueOf(due)))
        .add("delayed-created", bytes(String.valueOf(origin.timestamp())))
        .add("delayed-origin", bytes(position.toString()));
    unsent.add(record);
  }

  private List<RecordMetadata> flush() {
    List<RecordMetadata> written = RecordWriter.write(producer, unsent);
    unsent.clear();
    return written;
  }

  private byte[] value() {
    byte[] value = new byte[VALUE_BYTES];
    random.nextBytes(value);
    return value;
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    try (site) {
      producer.close();
    }
  }
}
