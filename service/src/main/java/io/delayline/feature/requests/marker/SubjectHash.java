package io.delayline.feature.requests.marker;

import java.security.SecureRandom;

/**
 * A hash of a due second, a target and an id. It evaluates their bytes as a polynomial modulo the
 * prime 2^61 - 1, at a secret random point. Two different subjects of n words have the same hash
 * for at most n of these points, even if a sender chooses them to collide. SHA-256 would take most
 * of the time of reading a marker.
 */
final class SubjectHash {
  private static final int BITS = 61;
  private static final long PRIME = (1L << BITS) - 1;
  private static final int WORD_BYTES = 7;

  private final long point = new SecureRandom().nextLong(PRIME);

  /**
   * @param text has the target and the id in the given range
   */
  long of(long second, byte[] text, int from, int to) {
    long hash = next(next(0, to - from), second & PRIME);
    for (int start = from; start < to; start += WORD_BYTES) {
      long word = 0;
      for (int i = start; i < Math.min(to, start + WORD_BYTES); i++) {
        word = (word << Byte.SIZE) | Byte.toUnsignedLong(text[i]);
      }
      hash = next(hash, word);
    }
    return hash;
  }

  /** Returns (hash + word) * point. The bits above the 61st wrap around, because 2^61 equals 1. */
  private long next(long hash, long word) {
    long low = (hash + word) * point;
    long high = Math.multiplyHigh(hash + word, point);
    long sum = (low & PRIME) + ((high << (Long.SIZE - BITS)) | (low >>> BITS));
    return (sum & PRIME) + (sum >>> BITS);
  }
}
