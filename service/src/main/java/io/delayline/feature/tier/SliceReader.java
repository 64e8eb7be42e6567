package io.delayline.feature.tier;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import io.delayline.runtime.CallPurpose;
import java.util.List;

/** Reads, verifies and decodes slices. Thread-safe. */
public record SliceReader(ObjectStore store, BundleCodec codec) {
  /** S3 has no checksum for a range, so a first mismatch may be damage in transit. */
  private static final int READS = 2;

  /**
   * Returns the messages of a slice, in due order.
   *
   * @throws UnreadableBundleException if the object is missing or corrupt
   * @throws io.delayline.model.ServiceUnavailableException if the read can be retried
   */
  public List<DelayedMessage> read(SliceReference slice) throws UnreadableBundleException {
    return read(slice, CallPurpose.PROMOTION);
  }

  List<DelayedMessage> read(SliceReference slice, CallPurpose purpose)
      throws UnreadableBundleException {
    for (int i = 0; i < READS; i++) {
      byte[] bytes =
          store
              .read(slice.range(), purpose)
              .orElseThrow(() -> unreadable(slice, "the object is missing"));
      if (SliceChecksum.of(bytes).equals(slice.checksum())) {
        return codec.decodeSlice(bytes);
      }
    }
    throw unreadable(slice, "the checksum does not match");
  }

  private static UnreadableBundleException unreadable(SliceReference slice, String cause) {
    return new UnreadableBundleException(
        "Cannot read %s (record count %d, due %s to %s): %s. Check the bucket's lifecycle rules and who else writes to it."
            .formatted(slice.range(), slice.count(), slice.firstDue(), slice.lastDue(), cause));
  }
}
