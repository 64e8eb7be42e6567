package io.delayline.cancel;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds markers by their subject. It keeps them encoded, in about 100 bytes each, which is a third
 * of their size as objects. Thread-safe.
 */
final class MarkerIndex {
  private byte[] encoded = new byte[0];
  private int length;

  /** The hash of each marker's cancel key in the upper half, and its offset in the lower. */
  private long[] entries = new long[0];

  private int count;
  private boolean isSorted = true;

  synchronized void add(CancelMarker marker) {
    byte[] bytes = MarkerCodec.toBytes(marker);
    if (length + bytes.length > encoded.length) {
      encoded = Arrays.copyOf(encoded, length + length / 4 + bytes.length);
    }
    if (count == entries.length) {
      entries = Arrays.copyOf(entries, count + count / 4 + 1);
    }
    System.arraycopy(bytes, 0, encoded, length, bytes.length);
    entries[count++] = ((long) marker.cancelKey().hashCode() << Integer.SIZE) + length;
    length += bytes.length;
    isSorted = false;
  }

  /** Returns the markers for all messages with this key, and those for single ones. */
  synchronized List<CancelMarker> markersOf(CancelKey subject) {
    if (!isSorted) {
      Arrays.sort(entries, 0, count);
      isSorted = true;
    }
    String key = subject.encoded();
    int hash = key.hashCode();
    int found = Arrays.binarySearch(entries, 0, count, (long) hash << Integer.SIZE);
    List<CancelMarker> markers = new ArrayList<>(1);
    for (int i = found < 0 ? -found - 1 : found;
        i < count && entries[i] >> Integer.SIZE == hash;
        i++) {
      CancelMarker marker = MarkerCodec.read(ByteBuffer.wrap(encoded).position((int) entries[i]));
      if (marker.cancelKey().equals(key)) {
        markers.add(marker);
      }
    }
    return markers;
  }

  synchronized long bytes() {
    return encoded.length + (long) Long.BYTES * entries.length;
  }
}
