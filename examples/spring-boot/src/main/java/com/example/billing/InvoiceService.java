package com.example.billing;

import io.delayline.client.DelayedHeaders;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.MessageHandle;
import io.delayline.client.Schedule;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionalEventListener;

/**
 * Reminds a customer of an invoice that is unpaid after three days.
 *
 * <p>The database and Kafka cannot commit together. This class schedules before the commit and
 * cancels after it, so a failure can leave a needless reminder but never lose one. The listener
 * drops a needless reminder by checking the database.
 */
@Service
public class InvoiceService {
  static final String TOPIC = "reminders";

  record InvoicePaid(MessageHandle<String> reminder) {}

  private final JdbcClient database;
  private final KafkaTemplate<String, String> kafka;
  private final DelayedRecordFactory records;
  private final ApplicationEventPublisher events;
  private final Mailer mailer;
  private final InstantSource clock;

  InvoiceService(
      JdbcClient database,
      KafkaTemplate<String, String> kafka,
      DelayedRecordFactory records,
      ApplicationEventPublisher events,
      Mailer mailer,
      InstantSource clock) {
    this.database = database;
    this.kafka = kafka;
    this.records = records;
    this.events = events;
    this.mailer = mailer;
    this.clock = clock;
  }

  @Transactional
  public void create(String id) {
    var schedule = Schedule.at(clock.instant().plus(Duration.ofDays(3))).withId(id);
    var reminder = records.schedule(new ProducerRecord<>(TOPIC, id, id), schedule);
    database
        .sql("INSERT INTO invoice (id, reminder) VALUES (?, ?)")
        .params(id, reminder.handle().toText())
        .update();
    // join() throws an unchecked exception, which rolls back. The checked one of get() would not.
    kafka.send(reminder.record()).join();
  }

  @Transactional
  public void pay(String id) {
    database.sql("UPDATE invoice SET paid = TRUE WHERE id = ?").param(id).update();
    reminderOf(id).map(InvoicePaid::new).ifPresent(events::publishEvent);
  }

  /** Runs only after a commit. Spring logs a failure, and the payment stays committed. */
  @TransactionalEventListener
  void cancelReminder(InvoicePaid invoice) {
    kafka.send(records.cancel(invoice.reminder()));
  }

  /** If the mailer throws, the update is rolled back and the error handler requests a retry. */
  @KafkaListener(topics = TOPIC)
  @Transactional
  public void remind(ConsumerRecord<String, String> reminder) {
    String id = reminder.value();
    var due = DelayedHeaders.of(reminder).due().orElseThrow();
    if (reminderOf(id).filter(stored -> !due.isBefore(stored.due())).isEmpty()) {
      return; // The attempt that sent this reminder was rolled back.
    }
    int updated =
        database
            .sql("UPDATE invoice SET reminded = TRUE WHERE id = ? AND NOT paid AND NOT reminded")
            .param(id)
            .update();
    if (updated == 1) {
      mailer.send("Please pay " + id);
    }
  }

  private Optional<MessageHandle<String>> reminderOf(String id) {
    return database
        .sql("SELECT reminder FROM invoice WHERE id = ?")
        .param(id)
        .query(String.class)
        .optional()
        .map(MessageHandle::parse);
  }
}
