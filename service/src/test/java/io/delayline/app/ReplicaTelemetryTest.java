package io.delayline.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.InstantTimeoutHost;
import io.delayline.health.CallFailureMonitor;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.StartupConnector;
import io.delayline.runtime.WorkerLoop;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ReplicaTelemetryTest {
  /** A malformed service response quoted in a reason. */
  private static final String HOSTILE =
      "SQS: \r\nlive\u0000\u001b[2J\u2028\ud83d " + "x".repeat(1_000_000);

  private final ReplicaLifecycle lifecycle = new ReplicaLifecycle();
  private final ReplicaTelemetry telemetry =
      ReplicaTelemetry.start(
          ReplicaFixture.config(Map.of("HTTP_PORT", "0")),
          lifecycle,
          new StartupConnector(lifecycle),
          new CallFailureMonitor(System::nanoTime));
  private final HttpClient client = HttpClient.newHttpClient();

  @AfterEach
  void close() {
    client.close();
    telemetry.close();
  }

  private HttpResponse<String> get(String path) throws Exception {
    URI uri = URI.create("http://localhost:" + telemetry.server().port() + path);
    return client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
  }

  private static Replica replica(ReplicaLifecycle lifecycle, WorkerLoop loop) {
    ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
    return new Replica(
        new Replica.LoopGroups(List.of(loop), List.of()),
        new Replica.StageControls(() -> {}, timeout -> {}, () -> 0, () -> {}),
        List.of(),
        lifecycle,
        new InstantTimeoutHost(clock));
  }

  @Test
  void truncatesAndSanitizesReasons() throws Exception {
    lifecycle.enter(ReplicaLifecycle.LifecycleState.RUNNING);
    lifecycle.addReadinessCheck(() -> Optional.of(HOSTILE));
    lifecycle.addProblemCheck(() -> Optional.of(HOSTILE));

    HttpResponse<String> ready = get("/health/ready");
    assertThat(ready.statusCode()).isEqualTo(503);
    assertThat(ready.body())
        .startsWith("not ready:\nSQS: \\r\\nlive\\u0000\\u001b[2J\\u2028\\ud83d")
        .hasSizeLessThan(2_000)
        .doesNotContainPattern("[\\p{Cntrl}\\u2028&&[^\\n]]");
    assertThat(ready.body().lines()).hasSize(4);
    assertThat(get("/health/live").body()).isEqualTo("live\n");

    HttpResponse<String> status = get("/api/status");
    assertThat(status.body()).hasSizeLessThan(5_000);
    JsonNode json = new ObjectMapper().readTree(status.body());
    assertThat(json.path("problems").path(0).asText())
        .hasSize(1_401)
        .doesNotContainPattern("\\p{Cntrl}");
  }

  @Test
  void isLiveUntilALoopDies() throws Exception {
    assertThat(get("/health/live").statusCode()).isEqualTo(200);
    assertThat(get("/health/ready").body()).contains("starting");
    assertThat(get("/health/started").body()).contains("starting");

    ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
    WorkerLoop dying =
        new WorkerLoop(
            "hold\r\n" + HOSTILE,
            () -> {
              throw new StackOverflowError();
            },
            new FakeSleeper(clock),
            new InstantTimeoutHost(clock));
    Replica replica = replica(lifecycle, dying);
    ClockSkewMonitor watch = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    telemetry.attach(
        replica, new DeliveryTimer(clock, clock::nanos, watch, new FakeSleeper(clock)), watch);
    assertThat(get("/health/live").statusCode()).isEqualTo(200);

    dying.run();
    assertThat(get("/health/live").statusCode()).isEqualTo(503);
    assertThat(get("/health/live").body())
        .startsWith("not live:\nhold\\r\\nSQS")
        .hasSizeLessThan(600);
    assertThat(get("/health/ready").statusCode()).isEqualTo(503);
  }

  /** A failing health check must not kill the replica during its graceful stop. */
  @Test
  void remainsStartedWhileStopping() throws Exception {
    for (var state :
        List.of(
            ReplicaLifecycle.LifecycleState.RUNNING, ReplicaLifecycle.LifecycleState.STOPPING)) {
      lifecycle.enter(state);
      assertThat(get("/health/started").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void theUnreadyMetricCountsAStartAndAFatalErrorButNotARequestedStop() throws Exception {
    assertThat(get("/metrics").body()).contains("delayline_unready 1.0");
    lifecycle.requestStop();
    lifecycle.enter(ReplicaLifecycle.LifecycleState.STOPPING);
    assertThat(get("/metrics").body()).contains("delayline_unready 0.0");
    lifecycle.fail("a loop has died");
    assertThat(get("/metrics").body()).contains("delayline_unready 1.0");
  }

  @Test
  void servesMetricsUntilClosed() throws Exception {
    telemetry.registry().counter("delayline.records.delivered", "way", "held").increment(7);
    lifecycle.enter(ReplicaLifecycle.LifecycleState.STOPPED);
    assertThat(get("/metrics").body()).contains("delivered_total{way=\"held\"} 7.0");
    assertThat(get("/health/ready").statusCode()).isEqualTo(503);
  }
}
