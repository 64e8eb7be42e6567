package io.delayline.loadtest.capacity;

import io.delayline.telemetry.BilledUsage;
import java.nio.file.Path;

/**
 * What the model predicts for a Terraform template and records that are due within a week.
 *
 * @param bundleBytes the value of {@code DELAYLINE_BUNDLE_BYTES}
 * @param recordsPerSlice the size of a regrouped slice
 * @param perSecond all billed requests, including those of an idle installation. The SQS and
 *     DynamoDB call counts are left at zero.
 */
public record TemplatePrediction(
    int replicas, int taskMib, int bundleBytes, double recordsPerSlice, BilledUsage perSecond) {
  /**
   * Runs the model.
   *
   * @param cancelledPercent if positive, all records are in the id index
   */
  public static TemplatePrediction of(Path template, long perDay, int cancelledPercent) {
    CapacityEstimate estimate =
        CapacityCommand.estimate(
            "--tfvars=" + template,
            "--queued=0",
            "--parked-for=84h",
            "--burst=0",
            "--per-day=" + perDay,
            "--indexed=" + (cancelledPercent > 0 ? 100 : 0),
            "--cancelled=" + cancelledPercent);
    S3TierUsagePerRecord usage =
        MonthlyBill.tierUsageOf(estimate.load(), estimate.fleet(), estimate.setup())
            .orElseThrow(
                () -> new IllegalArgumentException(template + " must set s3_tier = \"on\"."));
    return new TemplatePrediction(
        estimate.fleet().replicas(),
        (int) (estimate.fleet().gb() * 1024),
        estimate.load().size().bundleLimit(),
        1 / usage.windowSlices(),
        new BilledUsage(
            0,
            rate(estimate, UnitPrice.SQS) + rate(estimate, UnitPrice.FIFO),
            0,
            rate(estimate, UnitPrice.WRITE),
            rate(estimate, UnitPrice.READ),
            rate(estimate, UnitPrice.S3PUT),
            rate(estimate, UnitPrice.S3GET)));
  }

  private static double rate(CapacityEstimate estimate, UnitPrice price) {
    return BillItem.quantity(estimate.month(), price) * 1e6 / SteadyLoad.MONTH_SECONDS;
  }
}
