package com.example.billing;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.spring.DelayedRetryRecoverer;
import java.time.InstantSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.util.backoff.FixedBackOff;

@SpringBootApplication
public class BillingApplication {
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

  /** Hands a record whose listener throws to the relay's policy {@code DELAYLINE_RETRY_MAIL}. */
  @Bean
  DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> kafka, DelayedRecordFactory records) {
    var recoverer = new DelayedRetryRecoverer(kafka, records, "mail");
    return new DefaultErrorHandler(recoverer, new FixedBackOff(0, 0));
  }
}
