package io.delayline.codec;

/**
 * The size that a bundle declares for its messages, and that decoding does not exceed.
 *
 * @param rawBytes the uncompressed size, which can be thousands of times that of the bundle
 */
public record DecodedSize(int records, int rawBytes) {
  /** Whether the size exceeds what {@link BundlePacker} allows for several messages. */
  public boolean isLarge() {
    return rawBytes > BundlePacker.MAX_RAW_BYTES;
  }
}
