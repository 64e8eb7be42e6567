package io.delayline.local.image;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.World;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.producer.ProducerRecord;

/** The records that {@link AotCacheTrainer} sends. */
final class TrainingRecords {
  static final String TARGET = "training";

  /** One delay per path: delivery timer, SQS and DynamoDB. */
  private static final List<String> DELAYS = List.of("500ms", "3s", "10s");

  /** Enough for the indexer to share calls. */
  private static final int CANCELLED = 50;

  /** With the trainer's limit on the drain, a part of these is prefetched from the burst queue. */
  private static final int BURST = 4_000;

  /** A record of this size is cheaper in S3 than in the table. */
  private static final int LARGE_BYTES = 500_000;

  /** How many records of {@link #everyPath} arrive during the training, with the large one. */
  static final int DELIVERED = DELAYS.size() + BURST + 1;

  private static final int ROUND = 1_000;

  /** One timeout in this many is not cancelled. */
  private static final int UNPAID = 10;

  static final int CANCELS_PER_ROUND = ROUND - ROUND / UNPAID;

  private TrainingRecords() {}

  static List<ProducerRecord<byte[], byte[]>> steady(int ids) {
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    String due = String.valueOf(Instant.now().plusSeconds(3_600).toEpochMilli());
    for (int i = 0; i < ids; i++) {
      records.add(record(Map.of("delay-id", "timeout-" + i, "delay-until", due)));
      // Many different delays make many small bundles, and so many calls to SQS.
      records.add(record(Map.of("delay-id", "reminder-" + i, "delay-for", (3 + i % 10) + "s")));
    }
    for (int i = 0; i < ids; i++) {
      records.add(record(Map.of("delay-id", "timeout-" + i, "delay-cancel", "true")));
    }
    return records;
  }

  /** Returns a round of timeouts, mixed with the cancels for those of the previous round. */
  static List<ProducerRecord<byte[], byte[]>> timeouts(int round) {
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    Random random = new Random(round);
    for (int n = round * ROUND; n < (round + 1) * ROUND; n++) {
      byte[] value = new byte[500];
      random.nextBytes(value);
      String delay = n % UNPAID == 0 ? "6s" : n % 2 == 0 ? "1h" : "30s";
      records.add(record(Map.of("delay-id", "payment-" + n, "delay-for", delay), value));
      if (round > 0 && n % UNPAID != 0) {
        records.add(record(Map.of("delay-id", "payment-" + (n - ROUND), "delay-cancel", "true")));
      }
    }
    return records;
  }

  static List<ProducerRecord<byte[], byte[]>> everyPath() {
    List<ProducerRecord<byte[], byte[]>> records = new ArrayList<>();
    String soon = String.valueOf(Instant.now().plusSeconds(8).toEpochMilli());
    String later = String.valueOf(Instant.now().plusSeconds(3_600).toEpochMilli());
    DELAYS.forEach(delay -> records.add(record(Map.of("delay-id", delay, "delay-for", delay))));
    for (int i = 0; i < CANCELLED; i++) {
      String id = "order-" + i;
      records.add(record(Map.of("delay-id", id, "delay-for", "14m")));
      records.add(record(Map.of("delay-id", id, "delay-for", "1h", "delay-replaces", "any")));
      records.add(record(Map.of("delay-id", id, "delay-cancel", "true")));
      records.add(record(Map.of("delay-id", id, "delay-cancel", "true", "delay-until", later)));
    }
    for (int i = 0; i < BURST; i++) {
      records.add(record(Map.of("delay-until", soon)));
    }
    byte[] large = new byte[LARGE_BYTES];
    new Random(0).nextBytes(large);
    records.add(record(Map.of("delay-for", DELAYS.getLast()), large));
    return records;
  }

  private static ProducerRecord<byte[], byte[]> record(Map<String, String> headers) {
    return record(headers, new byte[1]);
  }

  private static ProducerRecord<byte[], byte[]> record(Map<String, String> headers, byte[] value) {
    byte[] key = headers.getOrDefault("delay-id", "burst").getBytes(UTF_8);
    ProducerRecord<byte[], byte[]> record = new ProducerRecord<>(World.DELAY_TOPIC, key, value);
    record.headers().add("delay-topic", TARGET.getBytes(UTF_8));
    headers.forEach((name, text) -> record.headers().add(name, text.getBytes(UTF_8)));
    return record;
  }
}
