package io.delayline.adapter.aws.cloudwatch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import io.delayline.health.CallFailureMonitor;
import io.delayline.model.RejectReason;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.cloudwatch.model.Dimension;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;

class CloudWatchPublisherTest {
  private final MockClock clock = new MockClock();
  private final SimpleMeterRegistry source = new SimpleMeterRegistry();
  private final FakeCloudWatch cloudWatch = new FakeCloudWatch();
  private final CloudWatchPublisher metrics =
      new CloudWatchPublisher(
          CloudWatchMetricWriter.of("delayline", cloudWatch, source, "eu-central-1"),
          PublishedMetrics.all(List.of("orders")),
          source,
          clock,
          new CallFailureMonitor(clock::monotonicTime));

  @AfterEach
  void close() {
    metrics.close();
  }

  private void publishNextMinute() {
    clock.add(Duration.ofMinutes(1));
    metrics.publish();
  }

  private double value(String name) {
    return cloudWatch.last(name).stream()
        .filter(datum -> datum.dimensions().isEmpty())
        .mapToDouble(MetricDatum::value)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void publishesEachMinutesIncrease() {
    source.counter(MeterNames.DELIVERED, "way", "held").increment(3);
    source.counter(MeterNames.DELIVERED, "way", "queue").increment(4);
    publishNextMinute();
    assertThat(value(MeterNames.DELIVERED)).isEqualTo(7);
    assertThat(cloudWatch.requests.getLast().namespace()).isEqualTo("delayline");

    source.counter(MeterNames.DELIVERED, "way", "table").increment(2);
    publishNextMinute();
    assertThat(value(MeterNames.DELIVERED)).isEqualTo(2);
    publishNextMinute();
    assertThat(value(MeterNames.DELIVERED)).isZero();
  }

  @Test
  void publishesDimensionsOnlyWhenNonZero() {
    source.counter(MeterNames.REJECTED, "reason", RejectReason.BAD_TIME.name()).increment(2);
    source.counter(MeterNames.REJECTED, "reason", RejectReason.TOO_FAR.name()).increment(1);
    publishNextMinute();
    assertThat(value(MeterNames.REJECTED)).isEqualTo(3);
    assertThat(cloudWatch.last(MeterNames.REJECTED))
        .filteredOn(datum -> !datum.dimensions().isEmpty())
        .extracting(MetricDatum::dimensions, MetricDatum::value)
        .containsExactlyInAnyOrder(
            tuple(List.of(reason("BAD_TIME")), 2.0), tuple(List.of(reason("TOO_FAR")), 1.0));
    publishNextMinute();
    assertThat(cloudWatch.last(MeterNames.REJECTED)).hasSize(1);
  }

  @Test
  void publishesTheWaitForCancelsOnlyWhileItLasts() {
    var wait = new AtomicInteger();
    source.gauge(MeterNames.CANCEL_WAIT, wait);
    publishNextMinute();
    assertThat(cloudWatch.last(MeterNames.CANCEL_WAIT)).isEmpty();

    wait.set(70);
    publishNextMinute();
    assertThat(value(MeterNames.CANCEL_WAIT)).isEqualTo(70);

    wait.set(0);
    publishNextMinute();
    assertThat(cloudWatch.last(MeterNames.CANCEL_WAIT)).isEmpty();
  }

  @Test
  void splitsThrottlesByCauseAndAction() {
    String throttles = MeterNames.DYNAMODB_THROTTLES;
    source.counter(throttles, "action", "Query", "cause", "table").increment(2);
    source.counter(throttles, "action", "PutItem", "cause", "table").increment(1);
    publishNextMinute();
    assertThat(cloudWatch.last(throttles))
        .extracting(MetricDatum::dimensions, MetricDatum::value)
        .containsExactlyInAnyOrder(
            tuple(List.of(), 3.0),
            tuple(List.of(dimension("cause", "table")), 3.0),
            tuple(List.of(dimension("action", "Query")), 2.0),
            tuple(List.of(dimension("action", "PutItem")), 1.0));
  }

  private static Dimension reason(String name) {
    return dimension("reason", name);
  }

  private static Dimension dimension(String name, String value) {
    return Dimension.builder().name(name).value(value).build();
  }

  /** Publishing 0 instead would hide the gap from alarms on missing data. */
  @Test
  void skipsMissingAndNonFiniteGauges() {
    publishNextMinute();
    assertThat(cloudWatch.last(MeterNames.CURSOR_AGE)).isEmpty();
    source.gauge(MeterNames.HELD, Double.NaN);
    source.gauge(MeterNames.UNCOMMITTED, this, any -> Double.POSITIVE_INFINITY);
    AtomicInteger age = new AtomicInteger(61);
    source.gauge(MeterNames.CURSOR_AGE, age);
    publishNextMinute();
    assertThat(value(MeterNames.CURSOR_AGE)).isEqualTo(age.get());
    assertThat(cloudWatch.last(MeterNames.HELD)).isEmpty();
    assertThat(cloudWatch.last(MeterNames.UNCOMMITTED)).isEmpty();
  }

  @Test
  void publishesTheFullLatenessDistribution() {
    Random random = new Random(7);
    long[] late =
        random.longs(20_000, 0, 3).map(n -> 5 + random.nextInt(1 << (4 + 10 * (int) n))).toArray();
    Arrays.stream(late).forEach(millis -> metrics.delivered(Duration.ofMillis(millis)));
    publishNextMinute();
    List<MetricDatum> data = cloudWatch.last(MeterNames.LATENESS);
    assertThat(data).hasSizeGreaterThan(1);
    List<Double> sent = new ArrayList<>();
    for (MetricDatum datum : data) {
      for (int i = 0; i < datum.values().size(); i++) {
        for (int n = 0; n < datum.counts().get(i); n++) {
          sent.add(datum.values().get(i));
        }
      }
    }
    assertThat(sent).hasSize(late.length).isSorted();
    Arrays.sort(late);
    for (double share : new double[] {0.5, 0.9, 0.99, 0.999}) {
      int rank = (int) (share * late.length);
      double exact = (double) late[rank];
      assertThat(sent.get(rank)).isCloseTo(exact, within(1 + exact * 0.01));
    }
    publishNextMinute();
    assertThat(cloudWatch.last(MeterNames.LATENESS)).isEmpty();
  }

  @Test
  void publishesOnlyAlarmAndTargetMetricsOnRequest() {
    FakeCloudWatch reduced = new FakeCloudWatch();
    try (var publisher =
        new CloudWatchPublisher(
            CloudWatchMetricWriter.of("delayline", reduced, source, "eu-central-1"),
            PublishedMetrics.forAlarms(List.of("orders")),
            source,
            clock,
            new CallFailureMonitor(clock::monotonicTime))) {
      source.counter(MeterNames.PARKED).increment();
      source.counter(MeterNames.TARGET_LATE, "target", "orders").increment();
      publisher.delivered(Duration.ofMillis(20));
      clock.add(Duration.ofMinutes(1));
      publisher.publish();

      assertThat(reduced.last(MeterNames.LATE)).hasSize(1);
      assertThat(reduced.last(MeterNames.TARGET_LATE)).isNotEmpty();
      assertThat(reduced.last(MeterNames.PARKED)).isEmpty();
      assertThat(reduced.last(MeterNames.LATENESS)).isEmpty();
    }
  }

  @Test
  void publishesThePartialMinuteOnClose() {
    publishNextMinute();
    source.counter(MeterNames.ACCEPTED).increment(5);
    metrics.delivered(Duration.ofMillis(20));
    clock.add(Duration.ofSeconds(10));
    metrics.close();
    assertThat(value(MeterNames.ACCEPTED)).isEqualTo(5);
    assertThat(cloudWatch.last(MeterNames.LATENESS)).hasSize(1);
    assertThat(cloudWatch.closed).isTrue();
  }

  @Test
  void unknownTagValuesCreateNoMetrics() {
    int most = MetricsPage.maxMetricCount(PublishedMetrics.all(List.of("orders")));
    for (int step = 0; step < 60; step++) {
      for (int i = 0; i < 5_000 / 60 + 1; i++) {
        String some = step + "-" + i;
        source.counter(MeterNames.TARGET_DELIVERED, "target", "t" + some).increment();
        source.counter(MeterNames.REJECTED, "reason", "java.io.IOException: " + some).increment();
      }
      publishNextMinute();
    }
    assertThat(cloudWatch.requests).hasSize(60);
    assertThat(cloudWatch.metrics()).hasSizeBetween(20, most);
    assertThat(cloudWatch.metrics()).noneMatch(metric -> metric.contains("IOException"));
  }

  @Test
  void dropsAFailedMinuteAndPublishesTheNext() {
    cloudWatch.failing = true;
    source.counter(MeterNames.ACCEPTED).increment(5);
    publishNextMinute();
    cloudWatch.failing = false;
    source.counter(MeterNames.ACCEPTED).increment(2);
    publishNextMinute();
    assertThat(value(MeterNames.ACCEPTED)).isEqualTo(2);
  }
}
