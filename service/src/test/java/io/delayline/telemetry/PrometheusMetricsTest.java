package io.delayline.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrometheusMetricsTest {
  @Test
  void exportsRelayAndJvmMeters() {
    try (PrometheusMetrics metrics = new PrometheusMetrics()) {
      metrics.registry().counter(MeterNames.DELIVERED, "way", "held").increment();
      LatenessMetric.register(metrics.registry()).record(Duration.ofMillis(20));
      assertThat(metrics.text())
          .contains(
              "delayline_records_delivered_total{way=\"held\"} 1.0",
              "delayline_lateness_seconds{quantile=\"0.5\"}",
              "delayline_lateness_seconds{quantile=\"0.99\"}",
              "delayline_lateness_seconds_count 1",
              "jvm_memory_used_bytes",
              "jvm_gc_",
              "jvm_threads_live_threads");
    }
  }

  @Test
  void suppliesPercentilesToTheStatusEndpoint() throws Exception {
    try (PrometheusMetrics metrics = new PrometheusMetrics()) {
      LatenessMetric.register(metrics.registry()).record(Duration.ofMillis(20));
      var report =
          new StatusEndpoint(
              metrics.registry(),
              () -> "RUNNING",
              List::of,
              List::of,
              List::of,
              List::of,
              new AwsPrices(1, 1, 1, 1));
      var lateness = new ObjectMapper().readTree(report.json()).get("latenessMillis");
      assertThat(lateness.get("max").asDouble()).isBetween(19.95, 20.05);
      assertThat(lateness.get("p99").asDouble()).isBetween(19.95, 20.05);
    }
  }

  @Test
  void everyMeterHasHelpText() throws Exception {
    try (PrometheusMetrics metrics = new PrometheusMetrics()) {
      List<String> names = DeclaredMeters.names();
      assertThat(names).hasSizeGreaterThan(40).doesNotHaveDuplicates();
      names.remove(MeterNames.LATENESS);
      names.forEach(name -> metrics.registry().counter(name, "kind", "any").increment());
      LatenessMetric.register(metrics.registry()).record(Duration.ofMillis(20));

      List<String> help = metrics.text().lines().filter(line -> line.startsWith("# HELP")).toList();
      assertThat(help)
          .hasSizeGreaterThan(names.size())
          .allSatisfy(line -> assertThat(line).matches("# HELP \\S+ \\S.*"));
    }
  }

  @Test
  void doesNotDescribeThirdPartyMeters() {
    assertThat(MeterNames.description("jvm.memory.used")).isEmpty();
  }
}
