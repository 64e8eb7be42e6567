package com.example.billing;

import static com.example.billing.BillingApplication.REJECTED;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

class ErrorHandlerTest extends BillingTestBase {
  private final String id = UUID.randomUUID().toString();
  private final String mail = "Please pay " + id;
  private final String withNewField = "{ \"invoice\": \"%s\", \"tone\": \"firm\" }".formatted(id);
  private long retries;

  @Autowired private InvoiceService invoices;

  @BeforeEach
  void createInvoice() throws Exception {
    invoices.create(id);
    retries = endOffset(InvoiceService.RETRY_TOPIC);
  }

  @Test
  void keepsTheBytesThroughItsOwnRetryTopicAndIntoTheDeadLetter() throws Exception {
    doThrow(new IllegalStateException("No mail server")).when(mailer).send(mail);
    long reminders = endOffset(InvoiceService.TOPIC);

    receive(withNewField);

    verify(mailer, times(3)).send(mail);
    assertThat(endOffset(InvoiceService.TOPIC)).isEqualTo(reminders + 1);
    assertLastRecord(InvoiceService.RETRY_TOPIC, withNewField);
    assertLastRecord("delay.dlt", withNewField);
  }

  @Test
  void neverRetriesAnInvalidAddress() throws Exception {
    doThrow(new Mailer.InvalidAddressException()).when(mailer).send(mail);

    receive(withNewField);

    assertThat(endOffset(InvoiceService.RETRY_TOPIC)).isEqualTo(retries);
    assertLastRecord(REJECTED, withNewField);
  }

  @Test
  void neverRetriesAnUnreadableValue() throws Exception {
    receive("not JSON");

    assertThat(endOffset(InvoiceService.RETRY_TOPIC)).isEqualTo(retries);
    assertLastRecord(REJECTED, "not JSON");
  }

  /** Sends a reminder, and goes through both steps of the retry policy and its dead letter. */
  private void receive(String value) {
    sendBytes(InvoiceService.TOPIC, id.getBytes(UTF_8), value.getBytes(UTF_8), List.of());
    advance(Duration.ofMinutes(10));
    advance(Duration.ofHours(1));
    advance(Duration.ofSeconds(1));
  }

  private void assertLastRecord(String topic, String value) throws Exception {
    var record = lastRecord(topic);
    assertThat(record.key()).asString(UTF_8).isEqualTo(id);
    assertThat(record.value()).asString(UTF_8).isEqualTo(value);
  }
}
