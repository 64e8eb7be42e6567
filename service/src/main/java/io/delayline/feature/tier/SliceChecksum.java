package io.delayline.feature.tier;

import io.delayline.model.Sha256;
import java.util.HexFormat;

/** The first 128 bits of SHA-256, in hex. Verifies slices, and names objects and rows. */
final class SliceChecksum {
  private static final int BYTES = 16;

  private SliceChecksum() {}

  static String of(byte[] bytes) {
    return HexFormat.of().formatHex(Sha256.newDigest().digest(bytes), 0, BYTES);
  }
}
