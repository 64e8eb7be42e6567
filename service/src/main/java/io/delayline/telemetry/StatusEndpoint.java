package io.delayline.telemetry;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.distribution.HistogramSnapshot;
import io.micrometer.core.instrument.distribution.ValueAtPercentile;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Builds the {@code /api/status} response from the meters. Missing meters count as 0, all numbers
 * are finite, and counters are totals since process start.
 */
public final class StatusEndpoint {
  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

  private final MeterRegistry registry;
  private final Supplier<String> state;
  private final Supplier<List<String>> whyNotReady;
  private final Supplier<List<String>> problems;
  private final Supplier<List<String>> notices;
  private final Supplier<List<String>> waitingTargets;
  private final CostCalculator.CounterSource counts;
  private final CostCalculator costCalculator;
  private final long start;

  public StatusEndpoint(
      MeterRegistry registry,
      Supplier<String> state,
      Supplier<List<String>> whyNotReady,
      Supplier<List<String>> problems,
      Supplier<List<String>> notices,
      Supplier<List<String>> waitingTargets,
      AwsPrices prices) {
    this.registry = registry;
    this.state = state;
    this.whyNotReady = whyNotReady;
    this.problems = problems;
    this.notices = notices;
    this.waitingTargets = waitingTargets;
    this.counts = CostCalculator.CounterSource.in(registry);
    this.costCalculator = new CostCalculator(counts, prices);
    this.start = registry.config().clock().monotonicTime();
  }

  public String json() {
    return toJson(status());
  }

  static String toJson(Object response) {
    try {
      return JSON.writeValueAsString(response) + "\n";
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("Cannot serialize the response as JSON", e);
    }
  }

  private ObjectNode status() {
    ObjectNode json = JSON.createObjectNode().put("state", state.get());
    whyNotReady.get().forEach(json.putArray("whyNotReady")::add);
    problems.get().forEach(json.putArray("problems")::add);
    notices.get().forEach(json.putArray("notices")::add);
    ObjectNode inFlight = json.putObject("inFlight");
    for (String side : List.of("intake", "drain")) {
      inFlight
          .putObject(side)
          .put("records", gauge(MeterNames.IN_FLIGHT_RECORDS, "side", side))
          .put("bytes", gauge(MeterNames.IN_FLIGHT_BYTES, "side", side));
    }
    json.put("held", gauge(MeterNames.HELD));
    json.put("uncommitted", gauge(MeterNames.UNCOMMITTED));
    json.put("cancelWaitSeconds", gauge(MeterNames.CANCEL_WAIT));
    waitingTargets.get().forEach(json.putArray("cancelWaitTargets")::add);
    json.putObject("partitions")
        .put("assigned", gauge(MeterNames.ASSIGNED))
        .put("paused", gauge(MeterNames.PAUSED));
    putLateness(json.putObject("latenessMillis"));
    json.putObject("records")
        .put("accepted", count(MeterNames.ACCEPTED))
        .put("delivered", count(MeterNames.DELIVERED))
        .put("rejected", count(MeterNames.REJECTED))
        .put("redelivered", count(MeterNames.REDELIVERED));
    json.putObject("parking")
        .put("recordsParked", count(MeterNames.PARKED))
        .put("rowsWritten", count(MeterNames.ROWS_WRITTEN))
        .put("overflow", count(MeterNames.OVERFLOW))
        .put("landed", count(MeterNames.LANDED))
        .put("recordsUnderWay", gauge(MeterNames.PARKING_RECORDS))
        .put("writeUnitsPerSecond", value(MeterNames.PARKING_RATE));
    putPromotion(json.putObject("promotion"));
    putSqs(json.putObject("sqs"));
    json.putObject("dynamodb")
        .put("calls", count(MeterNames.DYNAMODB_CALLS))
        .put("writeUnits", count(MeterNames.DYNAMODB_WRITE_UNITS))
        .put("readUnits", count(MeterNames.DYNAMODB_READ_UNITS))
        .put("failures", count(MeterNames.DYNAMODB_FAILURES)) // includes the throttles
        .put("throttles", count(MeterNames.DYNAMODB_THROTTLES));
    Duration uptime = Duration.ofNanos(registry.config().clock().monotonicTime() - start);
    json.putPOJO("cost", costCalculator.cost(uptime));
    return json.put("clockSkewSeconds", value(MeterNames.CLOCK_SKEW));
  }

  /**
   * The cursors are the progress of all replicas, as this replica last read it; the ticks are its
   * own. Times are epoch seconds, and 0 before the first read or tick.
   */
  private void putPromotion(ObjectNode json) {
    json.put("recordsPromoted", count(MeterNames.RECORDS_PROMOTED))
        .put("rowsPromoted", count(MeterNames.ROWS_PROMOTED))
        .put("rowsRemoved", count(MeterNames.ROWS_REMOVED))
        .put("rowsLeft", count(MeterNames.ROWS_LEFT))
        .put("rowsAside", count(MeterNames.ROWS_ASIDE));
    json.putObject("cursors")
        .put("frontier", gauge(MeterNames.FRONTIER))
        .put("lowest", gauge(MeterNames.CURSOR_LOWEST))
        .put("ageSeconds", gauge(MeterNames.CURSOR_AGE));
    json.putObject("ticks")
        .put("posted", count(MeterNames.TICKS_POSTED))
        .put("received", count(MeterNames.TICKS_RECEIVED))
        .put("assignmentsReceived", count(MeterNames.ASSIGNMENTS_RECEIVED))
        .put("garbage", count(MeterNames.TICKS_GARBAGE))
        .put("lastPosted", gauge(MeterNames.TICK_POSTED_AT))
        .put("lastReceived", gauge(MeterNames.TICK_RECEIVED_AT));
  }

  /** The ratios use a divisor of 1 until a record is delivered. */
  private void putSqs(ObjectNode json) {
    double delivered = Math.max(1, count(MeterNames.DELIVERED));
    long calls = count(MeterNames.SQS_CALLS);
    long units = count(MeterNames.SQS_UNITS);
    json.put("calls", calls)
        .put("billedUnits", units)
        .put("failures", count(MeterNames.SQS_FAILURES))
        .put("callsPerDelivered", calls / delivered)
        .put("billedUnitsPerDelivered", units / delivered);
  }

  /** Covers the last minute; the values are null if it had no deliveries. */
  private void putLateness(ObjectNode json) {
    Timer timer = registry.find(MeterNames.LATENESS).timer();
    HistogramSnapshot snapshot = timer == null ? null : timer.takeSnapshot();
    // Real lateness is never 0, so a maximum of 0 means that the window is empty.
    if (snapshot == null || percentile(snapshot, LatenessMetric.MAX) == 0) {
      json.putNull("p50").putNull("p99").putNull("max");
    } else {
      json.put("p50", percentile(snapshot, LatenessMetric.MEDIAN))
          .put("p99", percentile(snapshot, LatenessMetric.P99))
          .put("max", percentile(snapshot, LatenessMetric.MAX));
    }
  }

  private static double percentile(HistogramSnapshot snapshot, double percentile) {
    return Arrays.stream(snapshot.percentileValues())
        .filter(value -> value.percentile() == percentile)
        .mapToDouble((ValueAtPercentile value) -> finite(value.value(TimeUnit.MILLISECONDS)))
        .findAny()
        .orElse(0);
  }

  private long gauge(String name, String... tags) {
    return Math.round(value(name, tags));
  }

  private double value(String name, String... tags) {
    Gauge gauge = registry.find(name).tags(tags).gauge();
    return gauge == null ? 0 : finite(gauge.value());
  }

  /** The sum over all tags. */
  private long count(String name) {
    return Math.round(counts.of(name));
  }

  private static double finite(double value) {
    return Double.isFinite(value) ? value : 0;
  }
}
