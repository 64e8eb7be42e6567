package io.delayline.local.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.World;
import io.delayline.local.drill.KafkaClients;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Sends records with each of Kafka's codecs, and compares the delivered bytes with them. */
final class CompressedRecords implements AutoCloseable {
  private static final List<String> CODECS = List.of("none", "gzip", "lz4", "snappy", "zstd");

  private final KafkaClients clients;
  private final String target;
  private final KafkaConsumer<byte[], byte[]> reader;
  private final Random random = new Random(0);
  private final Map<String, byte[]> sent = new HashMap<>();
  private final Set<String> missing = new TreeSet<>();

  CompressedRecords(KafkaClients clients, String target) {
    this.clients = clients;
    this.target = target;
    this.reader = clients.reader(List.of(target));
  }

  /** Sends one record with each codec. */
  void send(String delay, int bytes) {
    for (String codec : CODECS) {
      String key = "no. %d (%s, %d bytes, %s)".formatted(sent.size(), codec, bytes, delay);
      byte[] value = compressible(bytes);
      sent.put(key, value);
      missing.add(key);
      var record = new ProducerRecord<>(World.DELAY_TOPIC, key.getBytes(UTF_8), value);
      record.headers().add("delay-topic", target.getBytes(UTF_8));
      record.headers().add("delay-for", delay.getBytes(UTF_8));
      try (var producer = clients.producer(Map.of("compression.type", codec))) {
        var _ = producer.send(record);
      }
    }
  }

  /** A quarter of the value is zeros, because the codecs only copy what does not compress. */
  private byte[] compressible(int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    Arrays.fill(value, bytes / 4, bytes / 2, (byte) 0);
    return value;
  }

  /**
   * Reads the new deliveries, and returns the keys of the records that are still missing.
   *
   * @throws IllegalStateException if a delivered record differs from the one that was sent
   */
  Set<String> poll() {
    for (var record : reader.poll(Duration.ofSeconds(1))) {
      String key = new String(record.key(), UTF_8);
      if (!Arrays.equals(record.value(), sent.get(key))) {
        throw new IllegalStateException("The record " + key + " arrived with other bytes.");
      }
      missing.remove(key);
    }
    return new TreeSet<>(missing);
  }

  int count() {
    return sent.size();
  }

  @Override
  public void close() {
    reader.close();
  }
}
