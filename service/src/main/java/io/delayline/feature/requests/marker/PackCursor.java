package io.delayline.feature.requests.marker;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/**
 * Steps through the markers of a pack without creating objects for them, because every replica
 * reads all markers of a burst. {@link MarkerCodec} describes the format. Methods throw a
 * RuntimeException if the content is malformed.
 */
final class PackCursor {
  private final byte[] raw;
  private final ByteBuffer numbers;
  private int start;
  private int subjectEnd;
  private int topicEnd;
  private int end;
  private int targetStart;
  private long dueMillis;
  private boolean isPlain;
  private boolean resemblesPrevious;

  PackCursor(byte[] content) {
    this.raw = MarkerCodec.decompress(content);
    this.numbers = ByteBuffer.wrap(raw);
  }

  /** Moves to the next marker. Returns false if there is none. */
  boolean next() {
    if (end == raw.length) {
      return false;
    }
    int previousTopic = subjectEnd;
    int previousTopicEnd = topicEnd;
    boolean wasPlain = isPlain;
    start = end;
    subjectEnd = endOfText(start);
    topicEnd = endOfText(subjectEnd);
    end = topicEnd + Integer.BYTES + 2 * Long.BYTES;
    targetStart = after(' ', start + Short.BYTES);
    int lengthStart = after(' ', targetStart);
    int idStart = after(':', lengthStart);
    dueMillis = digits(start + Short.BYTES, targetStart - 1);
    isPlain = dueMillis >= 0 && digits(lengthStart, idStart - 1) == subjectEnd - idStart;
    resemblesPrevious =
        wasPlain
            && isPlain
            && Arrays.equals(raw, previousTopic, previousTopicEnd, raw, subjectEnd, topicEnd);
    return true;
  }

  private int endOfText(int index) {
    return index + Short.BYTES + numbers.getChar(index);
  }

  private int after(char separator, int from) {
    int index = from;
    while (raw[Objects.checkIndex(index, subjectEnd)] != separator) {
      index++;
    }
    return index + 1;
  }

  /** Parses a decimal number. Returns -1 if the range contains a character that is not a digit. */
  private long digits(int from, int to) {
    long number = 0;
    for (int i = from; i < to; i++) {
      if (raw[i] < '0' || raw[i] > '9') {
        return -1;
      }
      number = number * 10 + (raw[i] - '0');
    }
    return number;
  }

  CancelMarker decode() {
    return MarkerCodec.read(numbers.position(start));
  }

  /**
   * Returns whether the marker has the scope and the delay topic of the previous one, and both have
   * ASCII ids. The following methods apply only to such a marker.
   */
  boolean resemblesPrevious() {
    return resemblesPrevious;
  }

  long dueMillis() {
    return dueMillis;
  }

  long hash(SubjectHash hash) {
    return hash.of(dueMillis / 1_000, raw, targetStart, subjectEnd);
  }

  int partition() {
    return numbers.getInt(topicEnd);
  }

  long offset() {
    return numbers.getLong(topicEnd + Integer.BYTES);
  }

  long timestampMillis() {
    return numbers.getLong(end - Long.BYTES);
  }
}
