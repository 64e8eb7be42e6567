package io.delayline.model;

import java.util.Optional;

/** Where a record was read: its coordinates on the delay topic, unique for the topic's lifetime. */
public record RecordOrigin(String topic, int partition, long offset) {
  public RecordOrigin {
    if (partition < 0 || offset < 0) {
      throw new IllegalArgumentException("partition and offset must not be negative");
    }
  }

  /** Parses the form of {@link #toString}; empty if the text is malformed. */
  public static Optional<RecordOrigin> parse(String text) {
    int offset = text.lastIndexOf('-') + 1;
    int partition = text.lastIndexOf('-', offset - 2) + 1;
    return partition > 1
            && isNumber(text, partition, offset - 1, 9)
            && isNumber(text, offset, text.length(), 18)
        ? Optional.of(
            new RecordOrigin(
                text.substring(0, partition - 1),
                Integer.parseInt(text, partition, offset - 1, 10),
                Long.parseLong(text, offset, text.length(), 10)))
        : Optional.empty();
  }

  /** Every index entry that is read has an origin, and a pattern is much slower. */
  private static boolean isNumber(String text, int from, int to, int maxDigits) {
    for (int i = from; i < to; i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return from < to && to - from <= maxDigits;
  }

  /** The text form of the contract: {@code <topic>-<partition>-<offset>}. */
  @Override
  public String toString() {
    return topic + "-" + partition + "-" + offset;
  }
}
