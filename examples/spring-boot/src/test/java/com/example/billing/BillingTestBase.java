package com.example.billing;

import static org.awaitility.Awaitility.await;

import io.delayline.client.testing.TestRelayExtension;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.test.context.bean.override.mockito.MockitoSpyBean;

/** The subclasses share one application context, with its broker and its test relay. */
@SpringBootTest
@EmbeddedKafka(
    partitions = 1,
    topics = {"delay", InvoiceService.TOPIC, DailyReport.TOPIC},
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
  @Autowired KafkaTemplate<String, String> kafka;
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
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> isConsumed(InvoiceService.TOPIC) && isConsumed(DailyReport.TOPIC));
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
