package io.delayline.adapter.aws.cloudwatch;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import java.util.Collection;

/** Mirrors meters into another registry, summed over the tags that are not published. */
record MeterAggregator(MeterRegistry source, MeterRegistry target) {

  void register(PublishedMetric metric) {
    switch (metric.kind()) {
      case COUNTER -> {
        registerCounter(metric, Tags.empty());
        metric.dimensionTags().forEach(tags -> registerCounter(metric, tags));
      }
      case GAUGE, NONZERO_GAUGE -> {
        if (metric.hasDimensions()) {
          metric.dimensionTags().forEach(tags -> registerGauge(metric, tags));
        } else {
          registerGauge(metric, Tags.empty());
        }
      }
      case DISTRIBUTION -> {} // sent separately, from LatenessHistogram
    }
  }

  private void registerCounter(PublishedMetric metric, Tags tags) {
    FunctionCounter.builder(metric.meter(), source, all -> sum(all, metric.meter(), tags))
        .tags(tags)
        .baseUnit(metric.unit())
        .register(target);
  }

  private void registerGauge(PublishedMetric metric, Tags tags) {
    Gauge.builder(metric.meter(), source, all -> value(all, metric, tags))
        .tags(tags)
        .baseUnit(metric.unit())
        .strongReference(true)
        .register(target);
  }

  private static double sum(MeterRegistry all, String meter, Tags tags) {
    double counted =
        all.find(meter).tags(tags).counters().stream().mapToDouble(Counter::count).sum();
    return counted
        + all.find(meter).tags(tags).functionCounters().stream()
            .mapToDouble(FunctionCounter::count)
            .sum();
  }

  /** Returns NaN, which is not published, for a missing or non-finite gauge and an omitted 0. */
  private static double value(MeterRegistry all, PublishedMetric metric, Tags tags) {
    Collection<Gauge> gauges = all.find(metric.meter()).tags(tags).gauges();
    double sum = gauges.stream().mapToDouble(Gauge::value).sum();
    boolean isOmitted = sum == 0 && metric.kind() == PublishedMetric.MetricType.NONZERO_GAUGE;
    return gauges.isEmpty() || Double.isInfinite(sum) || isOmitted ? Double.NaN : sum;
  }
}
