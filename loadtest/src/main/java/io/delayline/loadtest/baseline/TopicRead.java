package io.delayline.loadtest.baseline;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the last 15 minutes of a topic with a plain consumer, as a baseline for a listing. */
public final class TopicRead {
  private TopicRead() {}

  /** Takes the bootstrap servers and the topic, and prints the number of records. */
  public static void main(String[] arguments) {
    Map<String, Object> settings = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
    var bytes = new ByteArrayDeserializer();
    try (var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
      long since = Instant.now().minus(Duration.ofMinutes(15)).toEpochMilli();
      Map<TopicPartition, Long> times =
          consumer.partitionsFor(arguments[1]).stream()
              .collect(
                  Collectors.toMap(
                      each -> new TopicPartition(each.topic(), each.partition()), _ -> since));
      Map<TopicPartition, Long> ends = consumer.endOffsets(times.keySet());
      consumer.assign(times.keySet());
      consumer
          .offsetsForTimes(times)
          .forEach((key, first) ->
              consumer.seek(key, first == null ? ends.getOrDefault(key, 0L) : first.offset()));
      long records = 0;
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        records += consumer.poll(Duration.ofMillis(500)).count();
      }
      System.out.println(records + " records");
    }
  }
}
