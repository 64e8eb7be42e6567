package io.delayline.ops.query.overview;

import io.delayline.runtime.MeterNames;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.List;

/** Builds what replicas report. */
final class ReplicaSamples {
  private ReplicaSamples() {}

  static ReplicaSample delivered(String address, int total) {
    return new ReplicaSample(
        address,
        running(address, 5).status(),
        counter(MeterNames.DELIVERED, total, "way", "queue"));
  }

  static ReplicaSample running(String address, double p99, String... whyNotReady) {
    return sample(address, p99, List.of(whyNotReady), List.of(whyNotReady), 0);
  }

  static ReplicaSample reporting(String address, String... problems) {
    return waiting(address, 0, problems);
  }

  static ReplicaSample waiting(String address, long seconds, String... problems) {
    return sample(address, 5, List.of(), List.of(problems), seconds);
  }

  private static ReplicaSample sample(
      String address,
      double p99,
      List<String> whyNotReady,
      List<String> problems,
      long waitSeconds) {
    var status =
        new ReplicaSample.Status(
            "RUNNING",
            whyNotReady,
            problems,
            0,
            new ReplicaSample.Partitions(1, 0),
            new ReplicaSample.Lateness(1.0, p99, p99),
            new ReplicaSample.Records(0, 0),
            0,
            waitSeconds);
    return new ReplicaSample(address, ValueOrError.of(status), CounterValues.ZERO);
  }

  static ReplicaSample unreachable(String address) {
    return new ReplicaSample(address, ValueOrError.failed("no response"), CounterValues.ZERO);
  }

  /** Goes through the relay's own Prometheus exporter. */
  static CounterValues counter(String meter, int value, String... tags) {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.counter(meter, tags).increment(value);
    return CounterValues.parse(registry.scrape());
  }
}
