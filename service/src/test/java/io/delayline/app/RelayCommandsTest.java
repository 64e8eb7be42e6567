package io.delayline.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.ReplicaLifecycle;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Exit codes of a run that stops before it has connected. */
@Timeout(120)
class RelayCommandsTest {
  private static final Map<String, String> ACCESS =
      Map.of(
          "aws.region", "eu-central-1", "aws.accessKeyId", "test", "aws.secretAccessKey", "test");

  private final ReplicaLifecycle lifecycle = new ReplicaLifecycle();

  @BeforeEach
  void setDummyCredentials() {
    ACCESS.forEach(System::setProperty);
  }

  @AfterEach
  void clearCredentials() {
    ACCESS.keySet().forEach(System::clearProperty);
  }

  private int run() throws Exception {
    try (var broker = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      return RelayCommands.run(
          ReplicaFixture.config(
              Map.of(
                  "HTTP_PORT",
                  "0",
                  "KAFKA_BOOTSTRAP_SERVERS",
                  "127.0.0.1:" + broker.getLocalPort())),
          lifecycle);
    }
  }

  @Test
  void requestedStopExitsWith0() throws Exception {
    lifecycle.requestStop();
    assertThat(run()).isZero();
  }

  @Test
  void fatalFailureExitsWith2() throws Exception {
    lifecycle.fail("a loop has died");
    assertThat(run()).isEqualTo(2);
  }
}
