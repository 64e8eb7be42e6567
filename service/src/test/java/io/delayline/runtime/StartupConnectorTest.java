package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.CapturedLog;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class StartupConnectorTest {
  private final AtomicLong attempts = new AtomicLong();

  /** Each attempt takes 30 s. */
  private final StartupConnector connector =
      new StartupConnector(
          new ReplicaLifecycle(), () -> attempts.get() * Duration.ofSeconds(30).toNanos());

  @Test
  void retriesRejectedAccess() throws InterruptedException {
    assertThat(connector.connect("Kafka", failing(1, new AccessRejectedException("denied"))))
        .contains("open");
  }

  @Test
  void logsAConnectionOncePerServiceAndAfterEachWait() throws InterruptedException {
    try (var log = new CapturedLog(StartupConnector.class)) {
      connector.connect("SQS", () -> "delay queue");
      connector.connect("SQS", () -> "burst queue");
      assertThat(log.lines()).containsExactly("Connected to SQS");

      connector.connect("SQS", failing(1, new AccessRejectedException("denied")));
      assertThat(log.lines()).hasSize(3).endsWith("Connected to SQS");
    }
  }

  @Test
  void failsIfAccessIsStillRejectedAfterThirtySeconds() {
    var rejected = new AccessRejectedException("wrong password");

    assertThatThrownBy(() -> connector.connect("Kafka", failing(2, rejected))).isSameAs(rejected);
    assertThat(attempts).hasValue(2);
  }

  @Test
  void doesNotRetryAnyOtherConfigurationError() {
    var missing = new ConfigurationException("no such topic");

    assertThatThrownBy(() -> connector.connect("Kafka", failing(1, missing))).isSameAs(missing);
  }

  private Supplier<String> failing(int times, RuntimeException error) {
    return () -> {
      if (attempts.incrementAndGet() <= times) {
        throw error;
      }
      return "open";
    };
  }
}
