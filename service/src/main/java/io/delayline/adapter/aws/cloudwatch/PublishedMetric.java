package io.delayline.adapter.aws.cloudwatch;

import io.micrometer.core.instrument.Tags;
import java.util.List;
import java.util.stream.Stream;

/**
 * Describes how a meter is published to CloudWatch.
 *
 * @param meter the meter name; values are summed over all its tags
 * @param unit the CloudWatch unit name
 * @param dimensions dimensions, each published independently of the others
 */
record PublishedMetric(String meter, MetricType kind, String unit, List<TagDimension> dimensions) {
  private static final String COUNT = "Count";

  PublishedMetric {
    dimensions = List.copyOf(dimensions);
  }

  /** How a meter is read. */
  enum MetricType {
    /** The increase during the last minute. */
    COUNTER,

    /** The current value. */
    GAUGE,

    /** The current value unless it is 0. CloudWatch bills only the hours that have a value. */
    NONZERO_GAUGE,

    /**
     * Every value of the last minute, so that CloudWatch can compute percentiles across replicas.
     */
    DISTRIBUTION
  }

  /**
   * A CloudWatch dimension. Zero values are not sent and cost nothing. A gauge with a dimension has
   * no total, because its values may overlap.
   *
   * @param values all possible tag values, so that input cannot create metrics
   */
  record TagDimension(String tag, List<String> values) {
    TagDimension {
      values = List.copyOf(values);
    }
  }

  boolean hasDimensions() {
    return !dimensions.isEmpty();
  }

  /** Each dimension with each of its values. */
  Stream<Tags> dimensionTags() {
    return dimensions.stream()
        .flatMap(split -> split.values().stream().map(value -> Tags.of(split.tag(), value)));
  }

  static PublishedMetric counter(String meter) {
    return new PublishedMetric(meter, MetricType.COUNTER, COUNT, List.of());
  }

  static PublishedMetric gauge(String meter, String unit) {
    return new PublishedMetric(meter, MetricType.GAUGE, unit, List.of());
  }

  static PublishedMetric gauge(String meter) {
    return gauge(meter, COUNT);
  }

  static PublishedMetric nonzeroGauge(String meter, String unit) {
    return new PublishedMetric(meter, MetricType.NONZERO_GAUGE, unit, List.of());
  }

  PublishedMetric by(String tag, List<String> values) {
    Stream<TagDimension> more = Stream.of(new TagDimension(tag, values));
    return new PublishedMetric(
        meter, kind, unit, Stream.concat(dimensions.stream(), more).toList());
  }
}
