package com.example.billing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.clearInvocations;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;

import io.delayline.client.DelayedRecordFactory;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjusters;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The application defines the series once, at start-up. Every test begins with it. */
class DailyReportTest extends BillingTestBase {
  private final LocalDate friday =
      LocalDate.now().plusDays(2).with(TemporalAdjusters.next(DayOfWeek.FRIDAY));

  @Autowired private DelayedRecordFactory records;
  @Autowired private JdbcClient database;

  @BeforeEach
  void advanceToFridayMorning() {
    relay.advanceTo(friday.atTime(6, 0).atZone(DailyReport.ZONE).toInstant());
    awaitListeners();
    clearInvocations(mailer); // the reports on the way
    // Each test moves the clock through the same days, so their occurrences have the same keys.
    database.sql("DELETE FROM handled_message").update();
  }

  @Test
  void mailsOnWeekdaysOnly() {
    advance(Duration.ofDays(4));

    verify(mailer).send("Open invoices on " + friday);
    verify(mailer).send("Open invoices on " + friday.plusDays(3));
    verifyNoMoreInteractions(mailer);
  }

  @Test
  void mailsOnceIfAnOccurrenceArrivesTwiceAndItsFirstCopyFails() throws Exception {
    doThrow(new IllegalStateException("No mail server")).doNothing().when(mailer).send(any());
    long retries = endOffset(DailyReport.RETRY_TOPIC);
    advance(Duration.ofHours(3));
    var first = lastRecord(DailyReport.TOPIC);
    sendBytes(DailyReport.TOPIC, first.key(), first.value(), first.headers());
    advance(Duration.ofHours(1));

    assertThat(endOffset(DailyReport.RETRY_TOPIC)).isEqualTo(retries + 1);
    verify(mailer, times(2)).send("Open invoices on " + friday); // the failure and one mail
  }

  @Test
  void mailsNothingAfterAStop() {
    kafka.send(records.stop(DailyReport.TOPIC, DailyReport.ID, DailyReport.ID));
    advance(Duration.ofDays(4));

    verifyNoInteractions(mailer);
  }
}
