package io.delayline.model;

import java.util.OptionalLong;

/**
 * Parses non-negative integers strictly: one or more ASCII digits, without sign, whitespace or
 * separators.
 */
public final class WholeNumberParser {
  /** Every number of this many digits fits a long. */
  private static final int SAFE_DIGITS = 18;

  private WholeNumberParser() {}

  /** Parses a number, saturating at {@link Long#MAX_VALUE}; empty if invalid. */
  public static OptionalLong parse(String text) {
    for (int i = 0; i < text.length(); i++) {
      if (!isDigit(text.charAt(i))) {
        return OptionalLong.empty();
      }
    }
    return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(saturated(text));
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static long saturated(String digits) {
    int start = 0;
    while (start < digits.length() - 1 && digits.charAt(start) == '0') {
      start++;
    }
    return digits.length() - start > SAFE_DIGITS
        ? fromLong(digits.substring(start))
        : Long.parseLong(digits, start, digits.length(), 10);
  }

  private static long fromLong(String digits) {
    if (digits.length() > SAFE_DIGITS + 1) {
      return Long.MAX_VALUE;
    }
    long unsigned = Long.parseUnsignedLong(digits);
    return unsigned < 0 ? Long.MAX_VALUE : unsigned;
  }
}
