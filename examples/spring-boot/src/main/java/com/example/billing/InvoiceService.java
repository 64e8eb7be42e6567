package com.example.billing;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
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
 * <p>The database and Kafka cannot commit together. This class schedules before the commit, and
 * moves or cancels after it. A failure can then leave a reminder that is needless or has its old
 * time, but never lose one. The listener drops a needless reminder by checking the database.
 */
@Service
public class InvoiceService {
  static final String TOPIC = "reminders";
  static final String RETRY_TOPIC = TOPIC + BillingApplication.RETRY_SUFFIX;

  /** The value of a record, which is sent as JSON. */
  public record Reminder(String invoice) {}

  record InvoicePaid(String id) {}

  record ReminderMoved(String id, Instant due) {}

  private final JdbcClient database;
  private final KafkaTemplate<String, Object> kafka;
  private final DelayedRecordFactory records;
  private final ApplicationEventPublisher events;
  private final Mailer mailer;
  private final InstantSource clock;

  InvoiceService(
      JdbcClient database,
      KafkaTemplate<String, Object> kafka,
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
    Instant due = clock.instant().plus(Duration.ofDays(3));
    database.sql("INSERT INTO invoice (id, remind_at) VALUES (?, ?)").params(id, due).update();
    // join() throws an unchecked exception, which rolls back. The checked one of get() would not.
    kafka.send(reminder(id, due)).join();
  }

  @Transactional
  public void remindAt(String id, Instant due) {
    database.sql("UPDATE invoice SET remind_at = ? WHERE id = ?").params(due, id).update();
    events.publishEvent(new ReminderMoved(id, due));
  }

  @Transactional
  public void pay(String id) {
    database.sql("UPDATE invoice SET paid = TRUE WHERE id = ?").param(id).update();
    events.publishEvent(new InvoicePaid(id));
  }

  /** Runs only after a commit. Spring logs a failure, and the change stays committed. */
  @TransactionalEventListener
  void moveReminder(ReminderMoved moved) {
    kafka.send(reminder(moved.id(), moved.due()));
  }

  @TransactionalEventListener
  void cancelReminder(InvoicePaid invoice) {
    kafka.send(records.cancel(TOPIC, invoice.id(), invoice.id()));
  }

  /** Replaces any pending reminder, including that of an attempt that was rolled back. */
  private ProducerRecord<String, Object> reminder(String id, Instant due) {
    var reminder = new ProducerRecord<String, Object>(TOPIC, id, new Reminder(id));
    return records.reschedule(reminder, Schedule.at(due).withId(id));
  }

  /**
   * Accepts a reminder at any time, because an operator may have moved it. If the mailer throws,
   * the update is rolled back and the error handler requests a retry. The cancel does not reach a
   * retry in its own topic, so only the database stops that after a payment.
   */
  @KafkaListener(topics = {TOPIC, RETRY_TOPIC})
  @Transactional
  public void remind(Reminder reminder) {
    String id = reminder.invoice();
    int updated =
        database
            .sql("UPDATE invoice SET reminded = TRUE WHERE id = ? AND NOT paid AND NOT reminded")
            .param(id)
            .update();
    if (updated == 1) {
      mailer.send("Please pay " + id);
    }
  }
}
