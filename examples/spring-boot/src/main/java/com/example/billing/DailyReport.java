package com.example.billing;

import io.delayline.client.DelayedHeaders;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.DuplicateFilter;
import io.delayline.client.Schedule;
import java.time.LocalDate;
import java.time.ZoneId;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.messaging.handler.annotation.Payload;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** Mails a report at 9:00 on weekdays. One instance of the service receives each occurrence. */
@Component
class DailyReport {
  static final String TOPIC = "reports";
  static final String RETRY_TOPIC = TOPIC + BillingApplication.RETRY_SUFFIX;
  static final String ID = "daily-report";
  static final ZoneId ZONE = ZoneId.of("Europe/Berlin");

  /** The value of a record, which is sent as JSON. */
  record Report(String title) {}

  private final JdbcClient database;
  private final KafkaTemplate<String, Object> kafka;
  private final DelayedRecordFactory records;
  private final Mailer mailer;

  DailyReport(
      JdbcClient database,
      KafkaTemplate<String, Object> kafka,
      DelayedRecordFactory records,
      Mailer mailer) {
    this.database = database;
    this.kafka = kafka;
    this.records = records;
    this.mailer = mailer;
  }

  /** Every instance does this at every start. A definition replaces the one with the same id. */
  @EventListener(ApplicationReadyEvent.class)
  void defineSeries() {
    var weekdays = Schedule.cron("0 9 * * MON-FRI", ZONE).withId(ID);
    var report = new ProducerRecord<String, Object>(TOPIC, ID, new Report("Open invoices"));
    kafka.send(records.delay(report, weekdays)).join();
  }

  /**
   * Mails each occurrence once, however many duplicates and retries it has. If the mailer throws,
   * the key is rolled back, so that the retry is not skipped.
   */
  @KafkaListener(topics = {TOPIC, RETRY_TOPIC})
  @Transactional
  public void mail(@Payload Report report, ConsumerRecord<?, ?> record) {
    if (DuplicateFilter.messageKeyOf(record).map(this::storeIfNew).orElse(true)) {
      var due = DelayedHeaders.of(record).due().orElseThrow();
      mailer.send(report.title() + " on " + LocalDate.ofInstant(due, ZONE));
    }
  }

  /** If two instances store a key at once, one of them fails, and its retry is skipped. */
  private boolean storeIfNew(String key) {
    String insert =
        """
        INSERT INTO handled_message (message_key) SELECT :key
        WHERE NOT EXISTS (SELECT 1 FROM handled_message WHERE message_key = :key)
        """;
    return database.sql(insert).param("key", key).update() == 1;
  }
}
