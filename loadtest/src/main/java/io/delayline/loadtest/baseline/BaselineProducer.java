package io.delayline.loadtest.baseline;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.loadtest.deployment.LoadTestKafkaClients;
import io.delayline.loadtest.workload.RecordGenerator;
import io.delayline.local.Topics;
import io.delayline.local.World;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Produces the records of the drain baseline to a dedicated topic. */
final class BaselineProducer implements AutoCloseable {
  private static final String TOPIC = "raw";
  private static final int PARTITIONS = 8;
  private final KafkaProducer<byte[], byte[]> producer;
  private final byte[] value =
      RecordGenerator.random(RecordGenerator.KB).value(new SplittableRandom());

  BaselineProducer(World world) {
    world.topics().create(List.of(TOPIC), PARTITIONS, Topics.LOG_APPEND_TIME);
    this.producer = LoadTestKafkaClients.at(world.kafka().bootstrap()).producer();
  }

  /** Blocks until the broker has acknowledged all records. */
  void produce(int count) {
    List<Future<RecordMetadata>> sent =
        Stream.generate(() -> producer.send(new ProducerRecord<>(TOPIC, value)))
            .limit(count)
            .toList();
    sent.forEach(each -> Futures.await(each, "write to topic " + TOPIC));
  }

  @Override
  public void close() {
    producer.close();
  }
}
