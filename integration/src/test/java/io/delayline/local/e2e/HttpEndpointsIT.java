package io.delayline.local.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.RelayProcess;
import io.delayline.local.Timing;
import io.delayline.local.World;
import io.delayline.local.drill.Counters;
import io.delayline.local.drill.Site;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica's health, status and metrics endpoints. */
@ExtendWith(SharedWorldExtension.class)
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
@Tag(Timing.TAG)
class HttpEndpointsIT {
  /** JSON pointers to the numeric status fields. */
  private static final List<String> NUMBERS =
      List.of(
          "/inFlight/intake/records",
          "/inFlight/intake/bytes",
          "/inFlight/drain/records",
          "/inFlight/drain/bytes",
          "/held",
          "/uncommitted",
          "/partitions/assigned",
          "/partitions/paused",
          "/latenessMillis/p50",
          "/latenessMillis/p99",
          "/latenessMillis/max",
          "/sqs/callsPerDelivered",
          "/sqs/billedUnitsPerDelivered",
          "/parking/recordsParked",
          "/parking/rowsWritten",
          "/parking/overflow",
          "/parking/writeUnitsPerSecond",
          "/promotion/recordsPromoted",
          "/promotion/rowsPromoted",
          "/promotion/rowsRemoved",
          "/promotion/rowsLeft",
          "/promotion/cursors/frontier",
          "/promotion/cursors/lowest",
          "/promotion/cursors/ageSeconds",
          "/promotion/ticks/lastPosted",
          "/promotion/ticks/lastReceived",
          "/dynamodb/writeUnits",
          "/dynamodb/readUnits",
          "/dynamodb/throttles",
          "/cost/shortPath/usd",
          "/cost/shortPath/usdPerMillion",
          "/cost/shortPath/perMessage/sqsUnits",
          "/cost/longPath/usd",
          "/cost/standing/usd",
          "/clockSkewSeconds");

  private static final String PAYLOAD = "a-payload-that-is-nobodys-business";

  private static final HttpClient http = HttpClient.newHttpClient();
  private static Site site;
  private static RelayProcess relay;

  @BeforeAll
  static void start(World world) {
    site = Site.in(world, "status");
    relay = site.start(ScaledTimes.EIGHT_SECONDS);
    relay.awaitReady(Site.START_LIMIT);
    String target = site.target("a", 1);
    try (KafkaProducer<byte[], byte[]> producer = site.kafka().producer(Map.of());
        TestConsumer mailbox = new TestConsumer(site.kafka(), List.of(target))) {
      send(producer, target, "100ms");
      // A cold relay can read a record so late that 7 s no longer take it through the queue.
      mailbox.awaitDistinct(1);
      send(producer, target, "7s");
      send(producer, target, "1h");
      mailbox.awaitDistinct(2);
    }
    Awaitility.await("the relay has counted the records")
        .atMost(Timing.TIMEOUT)
        .until(
            relay::status,
            status ->
                status.at("/records/accepted").asInt() >= 3
                    && status.at("/records/delivered").asInt() >= 2);
  }

  private static void send(KafkaProducer<byte[], byte[]> producer, String target, String delay) {
    TestRecordBuilder.to(target, "delay-for", delay)
        .value(PAYLOAD)
        .key(PAYLOAD.getBytes(UTF_8))
        .header("mine", PAYLOAD)
        .send(producer, site.delayTopic());
  }

  @AfterAll
  static void stop() {
    site.close();
  }

  @Test
  void statusContainsAllNumericFields() {
    JsonNode status = relay.status();
    for (String field : NUMBERS) {
      JsonNode value = status.at(field);
      assertThat(value.isNumber()).as("%s is a number: %s", field, status).isTrue();
      assertThat(Double.isFinite(value.asDouble())).as("%s is finite: %s", field, status).isTrue();
    }
    assertThat(status.at("/partitions/assigned").asInt()).isEqualTo(Site.PARTITIONS);
    assertThat(status.at("/records/accepted").asInt()).isEqualTo(3);
    assertThat(status.at("/records/delivered").asInt()).isEqualTo(2);
    Timing.assertInDrills(() ->
        assertThat(status.at("/latenessMillis/max").asDouble()).isPositive().isLessThan(2_000));
    assertThat(status.at("/sqs/callsPerDelivered").asDouble()).isPositive();
  }

  @Test
  void statusReportsParkingAndPromotion() {
    Awaitility.await("the record is parked and the checkpoint has been read")
        .atMost(Timing.TIMEOUT)
        .until(() ->
            relay.status().at("/parking/recordsParked").asInt() == 1
                && relay.status().at("/promotion/cursors/lowest").asLong() > 0
                && relay.status().at("/promotion/cursors/ageSeconds").asLong() <= 20);
    JsonNode status = relay.status();
    long now = Instant.now().getEpochSecond();
    assertThat(status.at("/parking/rowsWritten").asInt()).isEqualTo(1);
    Timing.assertInDrills(() -> {
      assertThat(status.at("/parking/overflow").asInt()).isZero();
      assertThat(status.at("/parking/writeUnitsPerSecond").asDouble()).isPositive();
    });
    assertThat(status.at("/promotion/recordsPromoted").asInt()).as("promoted records").isZero();
    assertThat(status.at("/promotion/cursors/frontier").asLong()).isBetween(now - 60, now + 10);
    assertThat(status.at("/promotion/cursors/lowest").asLong()).isBetween(now - 60, now + 10);
    assertThat(status.at("/promotion/cursors/ageSeconds").asLong()).isNotNegative();
    Timing.assertInDrills(() -> {
      assertThat(status.at("/promotion/ticks/lastPosted").asLong()).isBetween(now - 10, now + 1);
      assertThat(status.at("/promotion/ticks/lastReceived").asLong()).isBetween(now - 20, now + 1);
    });
    assertThat(status.at("/dynamodb/writeUnits").asInt()).isPositive();
    assertThat(status.at("/dynamodb/readUnits").asInt()).isPositive();
    assertThat(status.at("/dynamodb/throttles").asInt()).isZero();
  }

  /** Compares with a range, because the counters advance between reads. */
  @Test
  void costComponentsSumToTheBilledTotal() {
    double before = billed();
    JsonNode cost = relay.status().at("/cost");
    double parts =
        cost.at("/shortPath/usd").asDouble()
            + cost.at("/longPath/usd").asDouble()
            + cost.at("/standing/usd").asDouble();
    assertThat(parts).isPositive().isBetween(before - 1e-12, billed() + 1e-12);
  }

  /** In USD, by the default prices. */
  private static double billed() {
    Counters counters = Counters.of(List.of(relay));
    double fifo = counters.sum("delayline_sqs_billed_units_total", "purpose=\"ticks\"");
    return ((counters.sum("delayline_sqs_billed_units_total") - fifo) * 0.4
            + fifo * 0.5
            + counters.sum("delayline_dynamodb_write_units_total") * 0.625
            + counters.sum("delayline_dynamodb_read_units_total") * 0.125)
        / 1_000_000;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/health/started", "/health/live", "/health/ready", "/metrics", "/api/status"})
  void endpointsAreReadOnlyAndExposeNoRecordContent(String path) throws Exception {
    // A call that times out on a busy machine makes the relay unready for a moment.
    HttpResponse<String> get =
        Awaitility.await(path + " returns 200")
            .atMost(Timing.TIMEOUT)
            .until(
                () -> send(HttpRequest.newBuilder().GET(), path),
                response -> response.statusCode() == 200);
    assertThat(get.body()).doesNotContain(PAYLOAD);

    HttpResponse<String> post =
        send(HttpRequest.newBuilder().POST(BodyPublishers.ofString("{}")), path);
    assertThat(post.statusCode()).isEqualTo(405);
  }

  private static HttpResponse<String> send(HttpRequest.Builder request, String path)
      throws IOException, InterruptedException {
    return http.send(request.uri(relay.http().resolve(path)).build(), BodyHandlers.ofString());
  }

  @Test
  void metricsArePrometheusText() throws Exception {
    HttpResponse<String> response = send(HttpRequest.newBuilder().GET(), "/metrics");

    assertThat(response.headers().firstValue("content-type").orElse("")).startsWith("text/plain");
    assertThat(response.body().lines())
        .allMatch(line -> line.startsWith("# ") || line.matches("[a-zA-Z_:][^ ]*(\\{.*\\})? \\S+"));
    assertThat(response.body().lines().filter(line -> line.startsWith("# HELP")))
        .isNotEmpty()
        .allMatch(line -> line.matches("# HELP \\S+ \\S.*"));
    Counters counters = Counters.of(List.of(relay));
    assertThat(counters.sum("delayline_records_accepted_total")).isEqualTo(3);
    assertThat(counters.delivered()).isEqualTo(2);
    Timing.assertInDrills(() -> {
      assertThat(counters.sum("delayline_records_delivered_total", "way=\"held\"")).isEqualTo(1);
      assertThat(counters.sum("delayline_records_delivered_total", "way=\"queue\"")).isEqualTo(1);
    });
  }
}
