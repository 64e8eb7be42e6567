package io.delayline.local.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.delayline.adapter.kafka.consumer.KafkaMessageSource;
import io.delayline.model.Header;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.MessageSourceContract;
import io.delayline.relay.intake.PartitionOffsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Order(1) // waits for most of its time
class KafkaMessageSourceIT extends MessageSourceContract {
  @RegisterExtension static final SharedKafkaExtension KAFKA = new SharedKafkaExtension();

  private final String group = SharedKafkaExtension.uniqueName("group");
  private final List<String> topics =
      List.of(KAFKA.createTopic("delay", 2, Map.of()), KAFKA.createTopic("delay", 2, Map.of()));
  private final KafkaProducer<byte[], byte[]> producer = producer(Map.of());

  @AfterEach
  void closeProducer() {
    producer.close();
  }

  @Test
  void theEndOfAPartitionIncludesAnOpenTransaction() {
    try (MessageSource source = open();
        var open = producer(Map.of("transactional.id", SharedKafkaExtension.uniqueName("open")))) {
      open.initTransactions();
      open.beginTransaction();
      SharedKafkaExtension.await(
          open.send(new ProducerRecord<>(topic(0), 0, new byte[1], new byte[1]))::get);

      await()
          .ignoreException(ServiceUnavailableException.class)
          .untilAsserted(() ->
              assertThat(source.readGroupProgress())
                  .containsEntry(
                      new SourcePartition(topic(0), 0),
                      new MessageSource.PartitionProgress(
                          OptionalLong.of(1), 0, PartitionOffsets.at(0))));
    }
  }

  /** A broker with outdated metadata gives the same answer as for a deleted topic. */
  @Test
  void leavesOutAnUnknownTopicOnlyAfterSomeTime() {
    try (MessageSource source =
        KafkaMessageSource.open(
            KAFKA.settings(),
            group,
            List.of(topic(0), SharedKafkaExtension.uniqueName("deleted")),
            Set.of())) {
      assertThatThrownBy(source::readGroupProgress).isInstanceOf(ServiceUnavailableException.class);

      await()
          .ignoreException(ServiceUnavailableException.class)
          .untilAsserted(() -> assertThat(source.readGroupProgress()).hasSize(2));
    }
  }

  @Override
  protected MessageSource open() {
    return KafkaMessageSource.open(KAFKA.settings(), group, topics, Set.of());
  }

  @Override
  protected String topic(int index) {
    return topics.get(index);
  }

  @Override
  @SuppressWarnings("NullAway") // Kafka takes null for the key and the value
  protected void write(
      SourcePartition partition,
      Instant timestamp,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers) {
    ProducerRecord<byte[], byte[]> record =
        new ProducerRecord<>(
            partition.topic(), partition.partition(), timestamp.toEpochMilli(), key, value);
    headers.forEach(header -> record.headers().add(header.name(), header.value()));
    SharedKafkaExtension.await(producer.send(record)::get);
  }

  @Override
  @SuppressWarnings("NullAway") // Kafka takes null for the key
  protected void writeAborted(SourcePartition partition, byte[] value) {
    try (KafkaProducer<byte[], byte[]> aborting =
        producer(Map.of("transactional.id", SharedKafkaExtension.uniqueName("aborting")))) {
      aborting.initTransactions();
      aborting.beginTransaction();
      SharedKafkaExtension.await(
          aborting.send(new ProducerRecord<>(partition.topic(), partition.partition(), null, value))
              ::get);
      aborting.abortTransaction();
    }
  }

  private static KafkaProducer<byte[], byte[]> producer(Map<String, Object> more) {
    Map<String, Object> settings = new HashMap<>(more);
    settings.put("bootstrap.servers", KAFKA.bootstrap());
    return new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
  }
}
