package io.delayline.loadtest.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.Promise;
import io.delayline.local.drill.Site;
import io.delayline.model.HeaderNames;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Writes records with any headers, outside the ledger. The id is also the key and the value. */
final class RequestSender implements AutoCloseable {
  private final String delayTopic;
  private final KafkaProducer<byte[], byte[]> producer;

  RequestSender(Site site) {
    this.delayTopic = site.delayTopic();
    this.producer = site.kafka().producer(Map.of());
  }

  /** The ledger's entry for a record of this sender that must be delivered. */
  static Promise promise(String id, long due) {
    byte[] content = id.getBytes(UTF_8);
    return new Promise(
        id + "@" + due,
        due,
        Arrival.fingerprint(content, content),
        System.currentTimeMillis(),
        true);
  }

  /** Returns the due time that ends the id of a delivered record. */
  static Instant dueOf(Arrival arrival) {
    String id = arrival.delayedId();
    return Instant.ofEpochMilli(Long.parseLong(id.substring(id.lastIndexOf('@') + 1)));
  }

  void send(String target, String id, Map<String, String> headers) {
    send(target, id, headers, Instant.now());
  }

  /** Waits for the broker. */
  void send(String target, String id, Map<String, String> headers, Instant timestamp) {
    var record = record(delayTopic, target, id, headers, timestamp);
    Futures.await(producer.send(record), "write to " + delayTopic);
  }

  /** Builds the record that {@link #send} writes, for another producer or delay topic. */
  static ProducerRecord<byte[], byte[]> record(
      String delayTopic, String target, String id, Map<String, String> headers, Instant timestamp) {
    byte[] content = id.getBytes(UTF_8);
    var record = new ProducerRecord<>(delayTopic, null, timestamp.toEpochMilli(), content, content);
    record.headers().add(HeaderNames.TOPIC, target.getBytes(UTF_8)).add(HeaderNames.ID, content);
    headers.forEach((name, value) -> record.headers().add(name, value.getBytes(UTF_8)));
    return record;
  }

  @Override
  public void close() {
    producer.close();
  }
}
