package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.adapter.aws.sqs.SqsClients;
import io.delayline.adapter.aws.sqs.SqsTickQueue;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.promote.TickQueue;
import io.delayline.relay.promote.TickQueueContract;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the tick queue contract against the SQS adapter. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class TickQueueContractIT extends TickQueueContract {
  private static final ClockSkewMonitor SKEW_MONITOR =
      new ClockSkewMonitor(Clock.systemUTC(), System::nanoTime, Duration.ofSeconds(2));
  private static AwsApi server;
  private static SqsClients clients;

  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private String name = "";
  private SqsTickQueue queue;

  @BeforeAll
  static void connect() {
    server = Emulators.sqs();
    clients = SdkSettings.ofSqs(server, () -> SqsClients.create(SKEW_MONITOR, 1, 2));
  }

  @AfterAll
  static void disconnect() {
    clients.close();
    server.close();
  }

  @BeforeEach
  void freshQueue() {
    name = "ticks" + System.nanoTime() + ".fifo";
    new Queues(server.endpoint()).createTickQueue(name);
    queue = SqsTickQueue.open(clients, name, registry);
  }

  @Override
  protected TickQueue queue() {
    return queue;
  }

  @Override
  protected void pass(Duration time) {
    RealTime.pass(time);
  }

  @Test
  void opensTheLocalQueueWithoutWarnings() {
    assertThat(queue.warnings()).isEmpty();
    assertThat(queue.url()).endsWith(name);
  }

  @Test
  void rejectsAStandardQueue() {
    new Queues(server.endpoint()).createDelayQueue("standard");
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> SqsTickQueue.open(clients, "standard", registry))
        .withMessageContaining("'standard'")
        .withMessageContaining("FIFO");
  }

  @Test
  void reportsAMissingQueue() {
    assertThatExceptionOfType(ConfigurationException.class)
        .isThrownBy(() -> SqsTickQueue.open(clients, "nowhere.fifo", registry))
        .withMessageContaining("'nowhere.fifo'");
  }

  @Test
  void treatsAnUnreachableServerAsRetriable() {
    server.stop();
    try {
      var tick = new TickQueue.OutgoingTick("tick", "1", "tick");
      assertThat(queue.send(tick)).isInstanceOf(SendOutcome.Retriable.class);
      // A send on a stale pooled connection has an unknown outcome. A refused connection does not.
      Awaitility.await()
          .untilAsserted(() ->
              assertThat(queue.send(tick))
                  .isInstanceOfSatisfying(
                      SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse()));
      assertThatExceptionOfType(ServiceUnavailableException.class)
          .isThrownBy(() -> queue.receive(Duration.ZERO, VISIBILITY));
    } finally {
      server.start();
    }
  }
}
