package com.example.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;
import org.mockito.ArgumentMatchers;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

class InvoiceServiceTest extends BillingTestBase {
  private static final Duration THREE_DAYS = Duration.ofDays(3);

  private final String id = UUID.randomUUID().toString();
  private final String reminder = "Please pay " + id;
  private final ProducerRecord<String, Object> copy =
      new ProducerRecord<>(InvoiceService.TOPIC, id, new InvoiceService.Reminder(id));

  @Autowired private InvoiceService invoices;
  @Autowired private TransactionTemplate transactions;
  @Autowired private JdbcClient database;
  @Autowired private DelayedRecordFactory records;

  @Test
  void remindsAfterThreeDays() {
    invoices.create(id);

    advance(Duration.ofHours(71));
    verify(mailer, never()).send(reminder);
    advance(Duration.ofHours(1));
    verify(mailer).send(reminder);
  }

  @Test
  void cancelsTheReminderOfAPaidInvoice() throws Exception {
    long delivered = endOffset(InvoiceService.TOPIC);
    invoices.create(id);
    advance(Duration.ofDays(2));
    invoices.pay(id);

    advance(THREE_DAYS);
    assertThat(endOffset(InvoiceService.TOPIC)).isEqualTo(delivered);
  }

  @Test
  void retriesAFailedMailAfterTenMinutes() {
    doThrow(new IllegalStateException("No mail server")).doNothing().when(mailer).send(reminder);
    invoices.create(id);

    advance(THREE_DAYS);
    advance(Duration.ofMinutes(8));
    verify(mailer).send(reminder);
    advance(Duration.ofMinutes(2));
    verify(mailer, times(2)).send(reminder);
  }

  @Test
  void rollsBackTheInvoiceIfTheSendFails() {
    failSends();

    assertThatThrownBy(() -> invoices.create(id)).hasRootCauseInstanceOf(TimeoutException.class);
    assertThat(database.sql("SELECT id FROM invoice").query(String.class).list())
        .doesNotContain(id);
  }

  @Test
  void dropsTheReminderOfAnInvoiceThatWasRolledBack() throws Exception {
    long delivered = endOffset(InvoiceService.TOPIC);
    rollBack(() -> invoices.create(id));

    advance(THREE_DAYS);
    assertThat(endOffset(InvoiceService.TOPIC)).isEqualTo(delivered + 1);
    verify(mailer, never()).send(reminder);
  }

  @Test
  void countsTheThreeDaysFromTheAttemptThatCommitted() {
    rollBack(() -> invoices.create(id));
    advance(Duration.ofDays(1));
    invoices.create(id);

    advance(Duration.ofDays(2));
    verify(mailer, never()).send(reminder);
    advance(Duration.ofDays(1));
    verify(mailer).send(reminder);
  }

  @Test
  void remindsOnceAtTheTimeOfTheLastCommittedMove() {
    invoices.create(id);
    invoices.remindAt(id, inDays(5));
    rollBack(() -> invoices.remindAt(id, inDays(1)));
    rollBack(() -> invoices.remindAt(id, inDays(9)));

    advance(Duration.ofDays(4));
    verify(mailer, never()).send(reminder);
    advance(Duration.ofDays(1));
    verify(mailer).send(reminder);
    advance(Duration.ofDays(5));
    verify(mailer).send(reminder);
  }

  @Test
  void remindsAtTheOldTimeIfSendingTheMoveFails() {
    invoices.create(id);
    failSends();
    invoices.remindAt(id, inDays(5));

    advance(THREE_DAYS);
    verify(mailer).send(reminder);
  }

  @Test
  void remindsOnceIfAnOperatorMovesTheReminderEarlier() {
    invoices.create(id);
    kafka.send(records.reschedule(copy, Schedule.at(inDays(1)).withId(id)));

    advance(Duration.ofDays(1));
    verify(mailer).send(reminder);
    advance(THREE_DAYS);
    verify(mailer).send(reminder);
  }

  @Test
  void keepsTheReminderIfThePaymentIsRolledBack() {
    invoices.create(id);
    rollBack(() -> invoices.pay(id));

    advance(THREE_DAYS);
    verify(mailer).send(reminder);
  }

  @Test
  void dropsTheReminderOfAPaidInvoiceIfTheCancelFails() throws Exception {
    long delivered = endOffset(InvoiceService.TOPIC);
    invoices.create(id);
    failSends();
    invoices.pay(id);

    advance(THREE_DAYS);
    assertThat(endOffset(InvoiceService.TOPIC)).isEqualTo(delivered + 1);
    verify(mailer, never()).send(reminder);
  }

  @Test
  void dropsADuplicateReminder() throws Exception {
    long delivered = endOffset(InvoiceService.TOPIC);
    invoices.create(id);
    advance(THREE_DAYS);
    kafka.send(records.delay(copy, Duration.ZERO));

    advance(Duration.ofSeconds(1));
    assertThat(endOffset(InvoiceService.TOPIC)).isEqualTo(delivered + 2);
    verify(mailer).send(reminder);
  }

  private Instant inDays(int days) {
    return relay.clock().instant().plus(Duration.ofDays(days));
  }

  private void rollBack(Runnable work) {
    transactions.executeWithoutResult(transaction -> {
      work.run();
      transaction.setRollbackOnly();
    });
  }

  private void failSends() {
    // The last send's callback still calls the spy, and Mockito would stub that call instead.
    kafka.flush();
    doReturn(CompletableFuture.failedFuture(new TimeoutException("No broker")))
        .when(kafka)
        .send(ArgumentMatchers.<ProducerRecord<String, Object>>any());
  }
}
