package io.delayline.adapter.aws.cloudwatch;

import io.delayline.GeneratedDocs;
import io.delayline.telemetry.DeclaredMeters;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricsPageTest {

  private static final List<PublishedMetric> METRICS = PublishedMetrics.all(List.of());

  @Test
  void pageMatchesTheDeclaredMeters() throws Exception {
    int always = METRICS.stream().mapToInt(MetricsPage::alwaysPublishedCount).sum();
    String count =
        "CloudWatch receives %d metrics at all times, and up to %d more."
            .formatted(always, MetricsPage.maxMetricCount(METRICS) - always);
    GeneratedDocs.assertCurrent(
        "operator/metrics.md", count + "\n\n" + MetricsPage.table(DeclaredMeters.names(), METRICS));
  }
}
