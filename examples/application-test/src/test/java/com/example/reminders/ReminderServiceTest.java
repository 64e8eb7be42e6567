package com.example.reminders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.delayline.client.testing.TestRelayExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Needs no Docker: the broker runs in this JVM, and the test relay in a child process. */
class ReminderServiceTest {
  private static EmbeddedBroker kafka;

  @RegisterExtension
  static final TestRelayExtension relay =
      TestRelayExtension.start(() -> kafka.bootstrapServers()).withTopics(ReminderService.TOPIC);

  private TestClients clients;
  private ReminderService service;

  @Test
  void remindsAfterThreeDays() throws Exception {
    service.invoiceSent("A-1");

    relay.advance(Duration.ofHours(71));
    assertEquals(List.of(), clients.newReminders());

    relay.advance(Duration.ofHours(1));
    assertEquals(List.of("Please pay A-1"), clients.newReminders());
  }

  @Test
  void doesNotRemindOfAPaidInvoice() throws Exception {
    service.invoiceSent("A-1");
    relay.advance(Duration.ofDays(2));
    service.invoicePaid("A-1");

    relay.advance(Duration.ofDays(30));
    assertEquals(List.of(), clients.newReminders());
  }

  @Test
  void remindsOnlyOnceAfterMovingTheReminder() throws Exception {
    relay.advance(Duration.ofDays(100));
    service.invoiceSent("A-1");
    service.remindTomorrow("A-1");

    relay.advance(Duration.ofDays(30));
    assertEquals(List.of("Please pay A-1 today"), clients.newReminders());
  }

  @Test
  void cancelsAReminderThatWasMoved() throws Exception {
    var midnight = relay.clock().instant().truncatedTo(ChronoUnit.DAYS);
    relay.advanceTo(midnight.plus(Duration.ofHours(36)));
    service.invoiceSent("A-1");
    service.remindTomorrow("A-1");
    service.remindTomorrow("A-1");
    service.invoicePaid("A-1");

    relay.advance(Duration.ofDays(30));
    assertEquals(List.of(), clients.newReminders());
  }

  @BeforeAll
  static void startKafka(@TempDir Path directory) throws Exception {
    kafka = new EmbeddedBroker(directory);
  }

  @BeforeEach
  void createService() {
    clients = new TestClients(kafka.bootstrapServers());
    service = new ReminderService(clients.producer, relay.clock());
  }

  @AfterEach
  void closeClients() {
    clients.close();
  }

  @AfterAll
  static void stopKafka() {
    kafka.close();
  }
}
