package io.delayline.marker;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds markers by their subject. It keeps them encoded, in about 100 bytes each, which is a third
 * of their size as objects. Thread-safe.
 */
public final class MarkerIndex {
  private byte[] encoded = new byte[0];
  private int length;

  /**
   * Each entry has the hash of a marker's subject in its upper 32 bits, and the marker's offset in
   * its lower 32 bits.
   */
  private long[] entries = new long[0];

  private int count;
  private boolean isSorted = true;

  public synchronized void add(CancelMarker marker) {
    byte[] bytes = MarkerCodec.toBytes(marker);
    if (length + bytes.length > encoded.length) {
      encoded = Arrays.copyOf(encoded, length + length / 4 + bytes.length);
    }
    if (count == entries.length) {
      entries = Arrays.copyOf(entries, count + count / 4 + 1);
    }
    System.arraycopy(bytes, 0, encoded, length, bytes.length);
    entries[count++] = ((long) hash(marker.subject()) << Integer.SIZE) + length;
    length += bytes.length;
    isSorted = false;
  }

  /** Returns the markers for all messages with this key, and those for single ones. */
  public List<CancelMarker> markersOf(CancelKey subject) {
    return find(subject, subject::equals);
  }

  /** Like {@link #markersOf}, but for any millisecond of the subject's due second. */
  public List<CancelMarker> markersInSecondOf(CancelKey subject) {
    return find(subject, subject::equalsToTheSecond);
  }

  private static int hash(CancelKey subject) {
    int id = 31 * subject.topic().hashCode() + subject.id().delayId().hashCode();
    return 31 * id + Long.hashCode(subject.due().getEpochSecond());
  }

  private synchronized List<CancelMarker> find(CancelKey subject, Predicate<CancelKey> matches) {
    if (!isSorted) {
      Arrays.sort(entries, 0, count);
      isSorted = true;
    }
    int hash = hash(subject);
    int found = Arrays.binarySearch(entries, 0, count, (long) hash << Integer.SIZE);
    List<CancelMarker> markers = new ArrayList<>(1);
    for (int i = found < 0 ? -found - 1 : found;
        i < count && entries[i] >> Integer.SIZE == hash;
        i++) {
      CancelMarker marker = MarkerCodec.read(ByteBuffer.wrap(encoded).position((int) entries[i]));
      if (matches.test(marker.subject())) {
        markers.add(marker);
      }
    }
    return markers;
  }

  public synchronized long bytes() {
    return encoded.length + (long) Long.BYTES * entries.length;
  }
}
