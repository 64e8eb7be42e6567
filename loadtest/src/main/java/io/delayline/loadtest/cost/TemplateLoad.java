package io.delayline.loadtest.cost;

import io.delayline.loadtest.capacity.TemplatePrediction;
import io.delayline.local.process.RelayJar;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A load of docs/operator/capacity.md: records of 1,000 incompressible bytes that are due within a
 * week.
 *
 * @param cancelledPercent if positive, all records have ids
 * @param period the time after which the calls of the relay repeat
 * @param preparation the time to store the earlier records, and for the replicas to learn the load
 */
record TemplateLoad(
    String template, long perDay, int cancelledPercent, Duration period, Duration preparation) {
  static final TemplateLoad SMALL = small(0);
  static final TemplateLoad SMALL_CANCELLED = small(90);

  /** A replica chooses its stripes by the previous window, so that window needs the full load. */
  static final TemplateLoad PROD =
      new TemplateLoad("prod", 100_000_000, 0, Duration.ofMinutes(5), Duration.ofMinutes(10));

  /**
   * A new replica writes its backlog counts more often for 20 minutes, which shows at this load.
   */
  private static TemplateLoad small(int cancelledPercent) {
    return new TemplateLoad(
        "small", 1_000_000, cancelledPercent, Duration.ofMinutes(10), Duration.ofMinutes(20));
  }

  double perSecond() {
    return (double) perDay / Duration.ofDays(1).toSeconds();
  }

  /** Reads the template from the checkout whose relay the load tests run. */
  TemplatePrediction prediction() {
    Path file = RelayJar.find().resolveSibling("../../terraform/env/" + template + ".tfvars");
    return TemplatePrediction.of(file.normalize(), perDay, cancelledPercent);
  }
}
