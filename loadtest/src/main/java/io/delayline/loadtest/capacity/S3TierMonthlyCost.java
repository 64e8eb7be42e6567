package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.loadtest.capacity.S3TierModel.SlicePromotion;
import io.delayline.relay.park.ParkedStore;
import java.util.List;

/** The monthly cost of parking a steady load in the S3 tier, up to the SQS bundles. */
record S3TierMonthlyCost(
    S3TierModel model, S3TierUsagePerRecord usage, int shards, PriceList prices) {
  SlicePromotion promotion() {
    return model.promotion(usage, shards);
  }

  List<BillItem> lines() {
    SlicePromotion promotion = promotion();
    double puts = model.perSecond() * usage.puts();
    double slices = model.perSecond() * usage.slices();
    double batches = Math.max(puts, slices / ParkedStore.MAX_BATCH);
    double cursors = promotion.messages() + shards / DefaultSettings.TICK_SECONDS;
    double idle = shards - promotion.queries();
    return List.of(
        prices.monthly(
            UnitPrice.SQS,
            "promotion",
            promotion.messages() * S3TierUsagePerRecord.REQUESTS_PER_MESSAGE,
            "%s messages of references/s, sent, received and deleted"
                .formatted(number(promotion.messages()))),
        prices.monthly(UnitPrice.S3PUT, "parking", puts, number(puts) + " objects/s"),
        prices.monthly(
            UnitPrice.S3GET,
            "promotion",
            slices,
            "%s slices/s, one per %s"
                .formatted(number(slices), count(1 / usage.slices(), "record"))),
        prices.stored(
            UnitPrice.S3STORAGE,
            "storage",
            objectBytes(),
            model.delays().retentionDays(),
            usage.copies() == 1 ? "objects" : "mixed and regrouped objects"),
        prices.monthly(
            UnitPrice.WRITE, "parking", slices, "1 unit per slice; TTL deletions are free"),
        prices.monthly(UnitPrice.WRITE, "ticks", cursors, number(cursors) + " cursor updates/s"),
        prices.stored(
            UnitPrice.STORAGE,
            "storage",
            model.perSecond() * usage.rowBytes(),
            model.delays().meanDays() + DefaultSettings.TTL_GRACE_DAYS,
            "rows"),
        prices.monthly(UnitPrice.READ, "promotion", promotion.readUnits(), "the same rows"),
        prices.monthly(
            UnitPrice.READ,
            "idle",
            idle,
            "%s empty queries/s across %d shards".formatted(number(idle), shards)),
        prices.monthly(
            UnitPrice.READ,
            "ticks",
            batches,
            number(batches) + " row batches/s × 1 frontier read"));
  }

  /** Bytes per second to and from S3 and DynamoDB. */
  double traffic() {
    return 2 * (objectBytes() + model.perSecond() * usage.rowBytes() * NetworkRoute.BASE64_RATIO);
  }

  private double objectBytes() {
    return model.perSecond() * (sliceBytes(usage.windowSlices()) + sliceBytes(usage.mixedSlices()));
  }

  private double sliceBytes(double slicesPerRecord) {
    return slicesPerRecord == 0
        ? 0
        : slicesPerRecord * model.size().bundleBytes(1 / slicesPerRecord);
  }
}
