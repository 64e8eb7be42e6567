package com.example.reminders;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import java.time.Duration;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Reminds customers of unpaid invoices. Nothing in it knows about tests. */
public final class ReminderService {
  public static final String TOPIC = "reminders";

  private final DelayedRecordFactory records = new DelayedRecordFactory("delay");
  private final Producer<String, String> producer;
  private final InstantSource clock;

  /** In production, the clock is {@link InstantSource#system}. */
  public ReminderService(Producer<String, String> producer, InstantSource clock) {
    this.producer = producer;
    this.clock = clock;
  }

  /** Schedules a reminder for three days from now. */
  public void invoiceSent(String invoice) throws ExecutionException, InterruptedException {
    var reminder = new ProducerRecord<>(TOPIC, invoice, "Please pay " + invoice);
    var schedule = Schedule.at(clock.instant().plus(Duration.ofDays(3))).withId(invoice);
    producer.send(records.delay(reminder, schedule)).get();
  }

  /** Moves the reminder to the next midnight in UTC. */
  public void remindTomorrow(String invoice) throws ExecutionException, InterruptedException {
    var midnight = clock.instant().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1));
    var reminder = new ProducerRecord<>(TOPIC, invoice, "Please pay " + invoice + " today");
    producer.send(records.reschedule(reminder, Schedule.at(midnight).withId(invoice))).get();
  }

  /** Cancels the reminder. */
  public void invoicePaid(String invoice) throws ExecutionException, InterruptedException {
    producer.send(records.cancel(TOPIC, invoice, invoice)).get();
  }
}
