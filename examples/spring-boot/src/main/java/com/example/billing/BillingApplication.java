package com.example.billing;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.spring.DelayedRetryRecoverer;
import java.time.InstantSource;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.converter.ByteArrayJacksonJsonMessageConverter;
import org.springframework.kafka.support.converter.ConversionException;
import org.springframework.kafka.support.converter.RecordMessageConverter;
import org.springframework.util.backoff.FixedBackOff;

@SpringBootApplication
public class BillingApplication {
  /** Each topic has a retry topic that only this service reads, so no other group sees a retry. */
  static final String RETRY_SUFFIX = ".billing-retry";

  /** Not a dead-letter topic of the relay, whose commands expect its own headers there. */
  static final String REJECTED = "billing.rejected";

  private static final int ANY_PARTITION = -1;

  public static void main(String[] args) {
    SpringApplication.run(BillingApplication.class, args);
  }

  @Bean
  DelayedRecordFactory delayedRecords() {
    return new DelayedRecordFactory("delay");
  }

  @Bean
  InstantSource clock() {
    return InstantSource.system();
  }

  @Bean
  RecordMessageConverter jsonConverter() {
    return new ByteArrayJacksonJsonMessageConverter();
  }

  /**
   * Hands a record whose listener throws to the relay's policy {@code DELAYLINE_RETRY_MAIL}, or
   * dead-letters it at once if no retry can help. Both keep the record's bytes.
   */
  @Bean
  DefaultErrorHandler errorHandler(ProducerFactory<?, ?> producers, DelayedRecordFactory records) {
    var raw = new ByteArraySerializer();
    var settings = producers.getConfigurationProperties();
    var bytes = new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(settings, raw, raw));
    var deadLetters =
        new DeadLetterPublishingRecoverer(
            bytes, (record, failure) -> new TopicPartition(REJECTED, ANY_PARTITION));
    ConsumerRecordRecoverer recoverer =
        (record, failure) -> {
          if (isPermanent(failure)) {
            deadLetters.accept(record, failure);
          } else {
            new DelayedRetryRecoverer(bytes, records, "mail", retryTopicOf(record.topic()))
                .accept(record, failure);
          }
        };
    return new DefaultErrorHandler(recoverer, new FixedBackOff(0, 0));
  }

  private static boolean isPermanent(Throwable failure) {
    return failure instanceof ConversionException
        || failure instanceof Mailer.InvalidAddressException
        || (failure.getCause() != null && isPermanent(failure.getCause()));
  }

  private static String retryTopicOf(String topic) {
    return topic.endsWith(RETRY_SUFFIX) ? topic : topic + RETRY_SUFFIX;
  }
}
