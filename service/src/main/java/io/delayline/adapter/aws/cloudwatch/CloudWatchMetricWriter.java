package io.delayline.adapter.aws.cloudwatch;

import io.delayline.adapter.aws.AwsCallMetrics;
import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import software.amazon.awssdk.services.cloudwatch.CloudWatchClient;
import software.amazon.awssdk.services.cloudwatch.model.MetricDatum;
import software.amazon.awssdk.services.cloudwatch.model.PutMetricDataResponse;
import software.amazon.awssdk.services.cloudwatch.model.StandardUnit;

/** Writes to one CloudWatch namespace, which CloudWatch creates on first use. */
record CloudWatchMetricWriter(
    String namespace, CloudWatchClient client, AwsResourceProbe probe, Runnable onClose)
    implements AutoCloseable {
  /** Short, because the final publication delays process exit. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(1);

  static CloudWatchMetricWriter of(
      String namespace, CloudWatchClient client, MeterRegistry registry, String region) {
    var meters =
        new AwsCallMetrics(registry, MeterNames.CLOUDWATCH_CALLS, MeterNames.CLOUDWATCH_FAILURES);
    String subject = "CloudWatch namespace '" + namespace + "'";
    return new CloudWatchMetricWriter(
        namespace, client, new AwsResourceProbe(meters, subject, region, Set.of()), client::close);
  }

  /**
   * Builds the client without calling CloudWatch.
   *
   * @throws io.delayline.runtime.ConfigurationException if the region or credentials are missing
   */
  static CloudWatchMetricWriter open(
      String namespace, ClockSkewMonitor skewMonitor, MeterRegistry registry) {
    AwsClientFactory factory = AwsClientFactory.fromEnvironment();
    CloudWatchClient client =
        factory.client(
            CloudWatchClient.builder(), skewMonitor, new AwsClientLimits(1, CALL_TIMEOUT));
    CloudWatchMetricWriter open = of(namespace, client, registry, factory.region());
    return new CloudWatchMetricWriter(
        namespace,
        client,
        open.probe(),
        () -> {
          client.close();
          factory.close();
        });
  }

  /**
   * Publishes up to 1,000 data points. Makes one attempt, because a retry could count them twice.
   *
   * @throws io.delayline.runtime.ConfigurationException if permission is denied
   * @throws io.delayline.model.ServiceUnavailableException if CloudWatch is unavailable
   */
  void put(List<MetricDatum> data) {
    probe.callOnce(CloudWatchAction.PUT_METRIC_DATA, putCall(data));
  }

  /** Tests the permission by publishing 0 to a counter that is always 0. */
  void verifyAccess(Instant now) {
    probe.call(
        CloudWatchAction.PUT_METRIC_DATA,
        putCall(
            List.of(
                MetricDatum.builder()
                    .metricName(MeterNames.EARLY)
                    .unit(StandardUnit.COUNT)
                    .timestamp(now)
                    .value(0.0)
                    .build())));
  }

  private Supplier<PutMetricDataResponse> putCall(List<MetricDatum> data) {
    return () -> client.putMetricData(request -> request.namespace(namespace).metricData(data));
  }

  @Override
  public void close() {
    onClose.run();
  }
}
