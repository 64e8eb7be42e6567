package io.delayline.codec;

import io.delayline.model.Bundle;
import java.util.Base64;

/**
 * Converts bundles to and from Base64, whose characters are all valid in an SQS message body and
 * take one byte each.
 */
public final class BundleBase64 {
  private BundleBase64() {}

  public static String of(Bundle bundle) {
    return Base64.getEncoder().encodeToString(bundle.bytes());
  }

  /** Decodes Base64 without validating the bundle's content. */
  public static Bundle parse(String text) throws UnreadableBundleException {
    try {
      return new Bundle(Base64.getDecoder().decode(text));
    } catch (IllegalArgumentException e) {
      throw new UnreadableBundleException(
          "The body is not a bundle in base64: " + e.getMessage(), e);
    }
  }

  public static long size(long bytes) {
    return (bytes + 2) / 3 * 4;
  }

  /** The maximum number of bytes whose Base64 form fits {@code textBytes}. */
  public static int capacity(int textBytes) {
    return textBytes / 4 * 3;
  }
}
