package io.delayline.loadtest.capacity;

import io.delayline.loadtest.capacity.S3TierModel.SlicePromotion;
import io.delayline.loadtest.workload.DelayDistribution.DelayTier;
import io.delayline.loadtest.workload.Workload;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.Tuning;
import io.delayline.telemetry.BilledUsage;

/** Applies the capacity model to a load test of the S3 tier on one replica. */
public final class S3TierCostPrediction {
  private S3TierCostPrediction() {}

  /**
   * Predicts the billed units per record of the parked path. SQS and DynamoDB call counts are left
   * at zero.
   *
   * @param workload incompressible records at a limited rate, with one delay or range of delays
   * @param bytes the size of key and value
   */
  public static BilledUsage perRecord(Workload workload, int bytes, long windowSeconds) {
    DelayTier tier = workload.delays().tiers().getFirst();
    var delays =
        new DelayRange(
            tier.from().toSeconds(), tier.to().toSeconds(), tier.from().equals(tier.to()) ? 1 : 0);
    var model =
        new S3TierModel(
            new RecordSizeModel(bytes, 1), delays, workload.perSecond(), 1, windowSeconds);
    S3TierUsagePerRecord usage =
        model
            .choose(Double.POSITIVE_INFINITY, Tuning.INITIAL_SHARDS, PriceList.US_EAST_1)
            .orElseThrow();
    // A short run does not reach the steady state: its records become due more slowly than they
    // arrive.
    double due = workload.records() / (workload.duration().toSeconds() - delays.from());
    SlicePromotion promotion = model.promotion(usage, due, Tuning.INITIAL_SHARDS);
    WriteCallRates sends = promotion.sends();
    // The run uses the emulator directly, which fills its batches.
    DrainCallRates drain =
        DrainCallRates.of(
            new WriteCallRates(0, 0, 0, 0),
            sends,
            promotion.visibleTogether(),
            Tuning.RECEIVERS,
            DelayQueue.MAX_BATCH);
    double requests =
        promotion.messages() * S3TierUsagePerRecord.REQUESTS_PER_MESSAGE
            + sends.calls() * sends.billedRequests()
            + drain.receives() * drain.billedRequests()
            + drain.deletes();
    return new BilledUsage(
        0,
        requests / due,
        0,
        usage.slices(),
        promotion.readUnits() / due,
        usage.puts(),
        usage.slices());
  }
}
