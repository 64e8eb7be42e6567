package com.example.reminders;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.delayline.client.testing.TestRelayExtension;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.Network;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.kafka.KafkaContainer;

/**
 * Runs the broker and the test relay in containers, so the machine needs no Java 25. Build the
 * image {@code delayline} first, then run {@code mvn test -Dtest=ReminderServiceContainerIT}.
 */
class ReminderServiceContainerIT {
  private static final int PORT = 8080;
  private static final Network network = Network.newNetwork();

  // On a busy machine, the container can run its start script while Testcontainers still writes it.
  private static final KafkaContainer kafka =
      new KafkaContainer("apache/kafka:4.4.0")
          .withNetwork(network)
          .withListener("kafka:19092")
          .withStartupAttempts(3);

  private static final GenericContainer<?> container =
      new GenericContainer<>(System.getProperty("delayline.image", "delayline"))
          .withNetwork(network)
          .withCommand(
              "test-relay",
              "--bootstrap=kafka:19092",
              "--bind=0.0.0.0",
              "--topic=" + ReminderService.TOPIC)
          .withExposedPorts(PORT)
          .waitingFor(Wait.forHttp("/clock"));

  @RegisterExtension
  static final TestRelayExtension relay =
      TestRelayExtension.attach(
          () -> URI.create("http://" + container.getHost() + ":" + container.getMappedPort(PORT)));

  @Test
  void remindsAfterThreeDays() throws Exception {
    try (var clients = new TestClients(kafka.getBootstrapServers())) {
      new ReminderService(clients.producer, relay.clock()).invoiceSent("A-1");

      relay.advance(Duration.ofHours(71));
      assertEquals(List.of(), clients.newReminders());

      // Docker's clock can be behind this machine's, so advance a little past the due time.
      relay.advance(Duration.ofHours(2));
      assertEquals(List.of("Please pay A-1"), clients.newReminders());
    }
  }

  @BeforeAll
  static void startContainers() {
    kafka.start();
    container.start();
  }

  @AfterAll
  static void stopContainers() {
    container.stop();
    kafka.stop();
    network.close();
  }
}
