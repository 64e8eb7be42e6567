package io.delayline.adapter.aws.cloudwatch;

import io.delayline.runtime.MeterNames;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Renders the reference table of docs/operator/metrics.md. terraform/tests/alarms parses its rows.
 */
final class MetricsPage {
  private MetricsPage() {}

  /** The number of CloudWatch metrics that are published even when zero. */
  static int alwaysPublishedCount(PublishedMetric metric) {
    return switch (metric.kind()) {
      case COUNTER, DISTRIBUTION -> 1;
      case GAUGE -> metric.hasDimensions() ? 0 : 1;
      case NONZERO_GAUGE -> 0;
    };
  }

  /** The largest possible number of CloudWatch metrics. */
  static int maxMetricCount(List<PublishedMetric> metrics) {
    return metrics.stream()
        .mapToInt(metric -> totalCount(metric) + (int) metric.dimensionTags().count())
        .sum();
  }

  private static int totalCount(PublishedMetric metric) {
    return metric.kind() == PublishedMetric.MetricType.NONZERO_GAUGE
        ? 1
        : alwaysPublishedCount(metric);
  }

  /** One line for each meter. */
  static String table(Collection<String> meters, List<PublishedMetric> metrics) {
    Map<String, PublishedMetric> published =
        metrics.stream().collect(Collectors.toMap(PublishedMetric::meter, Function.identity()));
    return meters.stream()
        .sorted()
        .map(meter -> line(meter, published.get(meter)))
        .collect(
            Collectors.joining(
                "\n", "| Name | In CloudWatch | Description |\n|---|---|---|\n", "\n"));
  }

  private static String line(
      String meter, @org.jspecify.annotations.Nullable PublishedMetric metric) {
    return "| `%s` | %s | %s |"
        .formatted(
            meter,
            metric == null ? "" : published(metric),
            MeterNames.description(meter).orElseThrow());
  }

  private static String published(PublishedMetric metric) {
    String unit = metric.unit();
    String how =
        switch (metric.kind()) {
          case COUNTER -> unit + ", Sum";
          case GAUGE -> unit + ", Maximum";
          case NONZERO_GAUGE -> unit + ", Maximum; only above 0";
          case DISTRIBUTION -> unit + ", p99";
        };
    String splits =
        metric.dimensions().stream()
            .map(split -> "by `" + split.tag() + "`")
            .collect(Collectors.joining(", "));
    return splits.isEmpty() ? how : how + "; " + splits;
  }
}
