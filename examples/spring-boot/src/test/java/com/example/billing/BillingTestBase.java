package com.example.billing;

import static org.awaitility.Awaitility.await;

import io.delayline.client.testing.TestRelayExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.kafka.test.utils.KafkaTestUtils;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** The subclasses share one application context, with its broker and its test relay. */
@SpringBootTest
@EmbeddedKafka(
    partitions = 1,
    topics = {
      "delay",
      InvoiceService.TOPIC,
      InvoiceService.RETRY_TOPIC,
      DailyReport.TOPIC,
      DailyReport.RETRY_TOPIC,
      BillingApplication.REJECTED
    },
    brokerProperties = "offsets.topic.num.partitions=1")
@Import(BillingTestBase.TestBeans.class)
@MockitoSpyBean(types = KafkaTemplate.class)
abstract class BillingTestBase {
  @TestConfiguration
  static class TestBeans {
    @Bean(destroyMethod = "stop")
    TestRelayExtension relay(EmbeddedKafkaBroker broker, ApplicationContext context) {
      return TestRelayExtension.start(broker.getBrokersAsString())
          .forApplicationStartedAt(Instant.ofEpochMilli(context.getStartupDate()))
          .withSetting("DELAYLINE_RETRY_MAIL", "10m,1h");
    }

    @Bean
    @Primary
    InstantSource testClock(TestRelayExtension relay) {
      return relay.clock();
    }

    @Bean
    Admin admin(KafkaAdmin settings) {
      return Admin.create(settings.getConfigurationProperties());
    }
  }

  @Autowired @RegisterExtension TestRelayExtension relay;
  @MockitoBean Mailer mailer;
  @Autowired KafkaTemplate<String, Object> kafka;
  @Autowired private ConsumerFactory<?, ?> consumers;
  @Autowired private Admin admin;

  /**
   * Moves the clock and waits for the listeners, so a test can also prove that nothing happened.
   */
  void advance(Duration duration) {
    kafka.flush();
    relay.advance(duration);
    awaitListeners();
  }

  void awaitListeners() {
    for (String topic : List.of(InvoiceService.TOPIC, DailyReport.TOPIC)) {
      await()
          .atMost(Duration.ofMinutes(1))
          .pollDelay(Duration.ZERO)
          .until(() -> isConsumed(topic) && isConsumed(topic + BillingApplication.RETRY_SUFFIX));
    }
  }

  @SuppressWarnings("unchecked") // as application.properties says
  ConsumerRecord<byte[], byte[]> lastRecord(String topic) throws Exception {
    var partition = new TopicPartition(topic, 0);
    try (var consumer = consumers.createConsumer("test", null)) {
      consumer.assign(List.of(partition));
      consumer.seek(partition, endOffset(topic) - 1);
      return (ConsumerRecord<byte[], byte[]>) KafkaTestUtils.getSingleRecord(consumer, topic);
    }
  }

  /** Writes a record as another service would, or as the relay does when it repeats one. */
  void sendBytes(String topic, byte[] key, byte[] value, Iterable<Header> headers) {
    var raw = new ByteArraySerializer();
    var settings = kafka.getProducerFactory().getConfigurationProperties();
    try (var producer = new KafkaProducer<>(settings, raw, raw)) {
      producer.send(new ProducerRecord<>(topic, null, key, value, headers));
    }
    awaitListeners();
  }

  /** Returns how many records the topic has received in all tests so far. */
  long endOffset(String topic) throws Exception {
    var partition = new TopicPartition(topic, 0);
    var offsets = admin.listOffsets(Map.of(partition, OffsetSpec.latest()));
    return offsets.partitionResult(partition).get().offset();
  }

  private boolean isConsumed(String topic) throws Exception {
    var offsets = admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get();
    var committed = offsets.get(new TopicPartition(topic, 0));
    return (committed == null ? 0 : committed.offset()) == endOffset(topic);
  }
}
