package io.delayline.loadtest.baseline;

import io.delayline.ops.source.TopicScanner;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the last 15 minutes of a topic with a plain consumer, as a baseline for a listing. */
public final class TopicRead {
  private TopicRead() {}

  /** Takes the bootstrap servers and the topic, and prints the number of records. */
  public static void main(String[] arguments) {
    Map<String, Object> settings = Map.of(ConsumerConfig.BOOTSTRAP_SERVERS_CONFIG, arguments[0]);
    var bytes = new ByteArrayDeserializer();
    try (var consumer = new KafkaConsumer<>(settings, bytes, bytes)) {
      var records = new AtomicLong();
      var _ =
          new TopicScanner(consumer, arguments[1])
              .read(
                  Optional.of(Instant.now().minus(Duration.ofMinutes(15))),
                  TopicScanner.ScanLimit.NONE,
                  _ -> records.incrementAndGet() > 0);
      System.out.println(records + " records");
    }
  }
}
