package io.delayline.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.CapturedLog;
import io.delayline.runtime.ReplicaLifecycle;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The log and the exit codes of a run that stops before it has connected. */
@Timeout(120)
class ReplicaRunnerTest {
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
      return ReplicaRunner.run(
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
  void logsTheVersionAndTheResourcesBeforeItConnects() throws Exception {
    lifecycle.requestStop();
    try (var log = new CapturedLog(ReplicaRunner.class)) {
      run();
      assertThat(log.lines())
          .singleElement()
          .asString()
          .matches("Delayline .+ is starting with Kafka 127.0.0.1:\\d+, delay topic delay, .*");
    }
  }

  @Test
  void namesEveryQueueAndStore() {
    var names =
        Map.of(
            "DELAY_QUEUE",
            "q",
            "BURST_QUEUE",
            "b",
            "TICK_QUEUE",
            "t.fifo",
            "TABLE",
            "rows",
            "S3_BUCKET",
            "slices");
    assertThat(ReplicaRunner.startLine(ReplicaFixture.config(names)))
        .endsWith("delay queue q, burst queue b, tick queue t.fifo, table rows, bucket slices");
  }

  @Test
  void fatalFailureExitsWith2() throws Exception {
    lifecycle.fail("a loop has died");
    assertThat(run()).isEqualTo(2);
  }
}
