package io.delayline.feature.requests.intake;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/** A set of offsets that takes about one bit for each offset of its range. Not thread-safe. */
final class OffsetSet {
  private static final int BLOCK_OFFSETS = 4_096;

  private final Map<Long, BitSet> blocks = new HashMap<>();

  void add(long offset) {
    blocks.computeIfAbsent(offset / BLOCK_OFFSETS, _ -> new BitSet()).set(bitOf(offset));
  }

  /** Returns whether the offset was in the set. */
  boolean remove(long offset) {
    BitSet block = blocks.get(offset / BLOCK_OFFSETS);
    if (block == null || !block.get(bitOf(offset))) {
      return false;
    }
    block.clear(bitOf(offset));
    if (block.isEmpty()) {
      blocks.remove(offset / BLOCK_OFFSETS);
    }
    return true;
  }

  /** Returns the number of blocks, each of which takes at most 600 bytes. */
  int blocks() {
    return blocks.size();
  }

  private static int bitOf(long offset) {
    return (int) (offset % BLOCK_OFFSETS);
  }
}
