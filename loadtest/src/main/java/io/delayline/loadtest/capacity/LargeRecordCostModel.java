package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import io.delayline.codec.BundleBase64;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.payload.ChunkStore;
import java.util.ArrayList;
import java.util.List;

/**
 * Models records that are too large for a bundle. The payload waits in table chunks, or in an
 * object with one small chunk, and a reference takes the record's path. All quantities are zero for
 * smaller records.
 */
record LargeRecordCostModel(RecordSizeModel size, AwsBillingChoices setup) {
  static final String PURPOSE = "payload";

  /** A SHA-256 hash and three numbers. */
  private static final RecordSizeModel REFERENCE = new RecordSizeModel(60, 1);

  boolean isLarge() {
    return size.base64Bytes(1)
        > Math.min(setup.queueMessageBytes(), BundleBase64.size(ChunkStore.MAX_CHUNK_BYTES));
  }

  /** The size of what is queued or parked. */
  RecordSizeModel bundled() {
    return isLarge() ? REFERENCE : size;
  }

  double writeUnits() {
    return Math.ceil(chunkBytes() / RecordSizeModel.WRITE_UNIT_BYTES);
  }

  double readUnits() {
    return Math.ceil(chunkBytes() / RecordSizeModel.READ_UNIT_BYTES);
  }

  /** Bytes per record to and from S3 and DynamoDB. */
  double traffic() {
    return 2
        * (chunkBytes() * NetworkRoute.BASE64_RATIO
            + (isLarge() && setup.s3() ? size.bundleBytes(1) : 0));
  }

  /** The cost of the given number of records. */
  List<BillItem> lines(
      double records, DelayRange delays, DesignAlternative design, PriceList prices) {
    if (!isLarge() || records == 0) {
      return List.of();
    }
    double perSecond = records / SteadyLoad.MONTH_SECONDS;
    double writes = writeUnits() * design.writesPerItem();
    double days =
        delays.meanDays()
            + (design == DesignAlternative.TTL ? DefaultSettings.KEPT_AFTER_DUE_DAYS : 0);
    String each = number(records) + " large records";
    List<BillItem> lines = new ArrayList<>();
    lines.add(
        prices.monthly(
            UnitPrice.WRITE, PURPOSE, perSecond * writes, each + " × " + count(writes, "unit")));
    lines.add(
        prices.monthly(
            UnitPrice.READ,
            PURPOSE,
            perSecond * readUnits(),
            each + " × " + count(readUnits(), "unit")));
    lines.add(
        prices.stored(UnitPrice.STORAGE, "storage", perSecond * chunkBytes(), days, "chunks"));
    if (setup.s3()) {
      lines.add(prices.monthly(UnitPrice.S3PUT, PURPOSE, perSecond, each));
      lines.add(prices.monthly(UnitPrice.S3GET, PURPOSE, perSecond, each));
      lines.add(
          prices.stored(
              UnitPrice.S3STORAGE,
              "storage",
              perSecond * size.bundleBytes(1),
              delays.retentionDays(),
              "large records"));
    }
    return lines;
  }

  private double chunkBytes() {
    if (!isLarge()) {
      return 0;
    }
    double chunks = Math.ceil(size.bundleBytes(1) / ChunkStore.MAX_CHUNK_BYTES);
    return setup.s3()
        ? S3TierUsagePerRecord.ROW_BYTES
        : size.bundleBytes(1) + chunks * AdaptiveRateLimiter.ITEM_OVERHEAD_BYTES;
  }
}
