package io.delayline.loadtest.capacity;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.relay.park.AdaptiveRateLimiter;

/**
 * Estimates the stored size of records in bundles and rows.
 *
 * @param bytes the size of key, value and user headers
 * @param left compressed size divided by original size; 1 if incompressible
 * @param leftAlone the same ratio for a record that is compressed without others
 * @param bundleLimit the value of {@code DELAYLINE_BUNDLE_BYTES}
 */
record RecordSizeModel(int bytes, double left, double leftAlone, int bundleLimit) {
  /** The metadata of a bundle's first record: due time, id, target, origin and control headers. */
  static final int ENVELOPE_BYTES = 100;

  /** The compressed metadata of each further record; measured at 9 to 19 bytes. */
  private static final int COMPRESSED_ENVELOPE_BYTES = 14;

  /** The four {@code delayed-…} headers of a delivered record. */
  private static final int DELIVERED_BYTES = 150;

  /** The relay rejects larger records. */
  private static final int MAX_BYTES = 16 << 20;

  /** The memory overhead of a record with two control headers. */
  private static final double FOOTPRINT_BYTES = 440;

  static final double WRITE_UNIT_BYTES = 1024;

  /** DynamoDB bills one read unit per 4 KiB, rounded up. */
  static final double READ_UNIT_BYTES = 4096;

  RecordSizeModel {
    if (bytes < 1 || bytes > MAX_BYTES) {
      throw new IllegalArgumentException(
          "--size must be 1 to 16,777,216 bytes, but is " + bytes + ".");
    }
    if (!(left > 0 && left <= leftAlone && leftAlone <= 1)) {
      throw new IllegalArgumentException(
          "Compression (--compressed) must be above 0 %, and --compressed-alone between it and 100"
              + " %.");
    }
    if (bundleLimit < 1024 || bundleLimit > 1 << 20) {
      throw new IllegalArgumentException(
          "--bundle-bytes must be 1,024 to 1,048,576, but is " + bundleLimit + ".");
    }
  }

  RecordSizeModel(int bytes, double left, double leftAlone) {
    this(bytes, left, leftAlone, DefaultSettings.BUNDLE_BYTES);
  }

  RecordSizeModel(int bytes, double left) {
    this(bytes, left, left);
  }

  /** The memory that one record occupies in the relay. */
  double footprint() {
    return bytes + FOOTPRINT_BYTES;
  }

  /** The records that a memory limit admits; at least one. */
  double recordsIn(long memoryBytes) {
    return Math.max(1, Math.floor(memoryBytes / footprint()));
  }

  /** The number of records in a full bundle, packed part by part as the relay does. */
  int maxRecordsPerBundle() {
    int raw = bytes + ENVELOPE_BYTES;
    int chunk =
        Math.clamp(
            (capacity() - BundleCodec.PART_OVERHEAD_BYTES) / raw, 1, BundlePacker.MAX_MESSAGES);
    return chunk * parts(chunk);
  }

  /** The bytes that a bundle has for its parts. */
  private int capacity() {
    return BundleBase64.capacity(bundleLimit) - 1;
  }

  /** The number of parts that fit a bundle, given the records per part. */
  private int parts(double records) {
    double raw = records * (bytes + ENVELOPE_BYTES);
    double most = Math.min(BundlePacker.MAX_RAW_BYTES / raw, BundlePacker.MAX_MESSAGES / records);
    return Math.max(1, (int) Math.min(capacity() / partBytes(records), most));
  }

  /** The number of records in a full bundle of merged rows, given the records per row. */
  double maxRecordsPerMergedBundle(double records) {
    return records * parts(records);
  }

  /** A part is a group of records that are compressed together. */
  private double partBytes(double records) {
    return BundleCodec.PART_OVERHEAD_BYTES
        + ENVELOPE_BYTES
        + records * bytes * left
        + bytes * (leftAlone - left)
        + Math.max(0, records - 1) * COMPRESSED_ENVELOPE_BYTES;
  }

  /** The size of a bundle with {@code records} in each part. */
  double bundleBytes(double records, double parts) {
    return 1 + parts * partBytes(records);
  }

  /** The size of a single-part bundle. */
  double bundleBytes(double records) {
    return bundleBytes(records, 1);
  }

  /** The size of a bundle as an SQS message body. */
  double base64Bytes(double records) {
    return BundleBase64.size((long) Math.ceil(bundleBytes(records)));
  }

  double rowBytes(double records) {
    return bundleBytes(records) + AdaptiveRateLimiter.ITEM_OVERHEAD_BYTES;
  }

  /** DynamoDB bills one unit per KiB, rounded up, to write or delete a row. */
  double writeUnits(double records) {
    return Math.ceil(rowBytes(records) / WRITE_UNIT_BYTES);
  }

  double deliveredBytes() {
    return bytes + DELIVERED_BYTES;
  }
}
