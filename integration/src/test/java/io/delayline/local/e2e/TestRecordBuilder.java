package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.local.Timing;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/** Builds a record for a delay topic. */
final class TestRecordBuilder {
  private static final long TIMEOUT_SECONDS = Timing.TIMEOUT.toSeconds();

  private final List<Header> headers = new ArrayList<>();
  private byte @Nullable [] key;
  private byte @Nullable [] value = "value".getBytes(UTF_8);
  private @Nullable Long timestamp;
  private @Nullable Integer partition;

  /** Starts a record with a target and a time header. */
  static TestRecordBuilder to(String target, String timeHeader, String time) {
    return new TestRecordBuilder().header("delay-topic", target).header(timeHeader, time);
  }

  TestRecordBuilder header(String name, String text) {
    return header(name, text.getBytes(UTF_8));
  }

  TestRecordBuilder header(String name, byte @Nullable [] bytes) {
    headers.add(new RecordHeader(name, bytes));
    return this;
  }

  TestRecordBuilder key(byte @Nullable [] bytes) {
    key = bytes;
    return this;
  }

  TestRecordBuilder value(byte @Nullable [] bytes) {
    value = bytes;
    return this;
  }

  TestRecordBuilder value(String text) {
    return value(text.getBytes(UTF_8));
  }

  /** Sets the timestamp in epoch milliseconds. Defaults to the producer's clock. */
  TestRecordBuilder timestamp(long millis) {
    timestamp = millis;
    return this;
  }

  TestRecordBuilder partition(int number) {
    partition = number;
    return this;
  }

  ProducerRecord<byte[], byte[]> build(String topic) {
    return new ProducerRecord<>(topic, partition, timestamp, key, value, headers);
  }

  /** Sends the record and waits for the acknowledgement. */
  RecordMetadata send(KafkaProducer<byte[], byte[]> producer, String topic) {
    try {
      return producer.send(build(topic)).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IllegalStateException("Cannot produce to topic " + topic, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted", e);
    }
  }
}
