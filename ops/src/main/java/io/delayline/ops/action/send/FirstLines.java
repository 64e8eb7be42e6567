package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;

/**
 * A number for the first line of each key, in 16 bytes. Of the key it keeps only a hash of 63 bits,
 * so two of ten million keys are mistaken for each other in one of 180,000 inputs.
 */
final class FirstLines {
  /** A slot's share of the old and the new table while the table doubles. */
  private static final int PEAK_SLOT_BYTES = 24;

  private final long maxSlots;
  private final MessageDigest digest;

  /** Open addressing. Each slot has a hash other than 0, followed by the number. */
  private long[] table = new long[2 * 16];

  private int size;

  FirstLines(long maxBytes) {
    this.maxSlots = Long.highestOneBit(Math.min(maxBytes / PEAK_SLOT_BYTES, 1 << 29));
    try {
      this.digest = MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Whether two more keys fit. */
  boolean hasRoom() {
    return size + 2 <= maxSlots * 3 / 4;
  }

  /** Returns the number of the key's earlier line, or else notes this one. */
  Optional<Long> add(String key, long number) {
    long hash = hash(key);
    int at = slotOf(hash);
    if (table[at] != 0) {
      return firstAt(at);
    }
    table[at] = hash;
    table[at + 1] = number;
    if (++size > table.length / 2 * 3 / 4) {
      grow();
    }
    return Optional.empty();
  }

  Optional<Long> find(String key) {
    return size == 0 ? Optional.empty() : firstAt(slotOf(hash(key)));
  }

  private Optional<Long> firstAt(int at) {
    return table[at] == 0 ? Optional.empty() : Optional.of(table[at + 1]);
  }

  private long hash(String key) {
    return ByteBuffer.wrap(digest.digest(key.getBytes(UTF_8))).getLong() | Long.MIN_VALUE;
  }

  private int slotOf(long hash) {
    int mask = table.length - 1;
    int at = (int) (2 * hash) & mask;
    while (table[at] != 0 && table[at] != hash) {
      at = (at + 2) & mask;
    }
    return at;
  }

  private void grow() {
    long[] old = table;
    table = new long[2 * old.length];
    for (int from = 0; from < old.length; from += 2) {
      if (old[from] != 0) {
        System.arraycopy(old, from, table, slotOf(old[from]), 2);
      }
    }
  }
}
