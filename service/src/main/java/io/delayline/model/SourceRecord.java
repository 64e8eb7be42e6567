package io.delayline.model;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A record exactly as read from the delay topic, preserved for delivery or dead-lettering. Key and
 * value may be null (tombstones are preserved), empty or any bytes.
 *
 * @param timestamp the record's own timestamp, millisecond precision
 * @param headers all headers as they came, the {@code delay-…} ones included, in order
 * @param skipped why key, value and headers were not read; null if they were
 */
@SuppressWarnings("ArrayRecordComponent") // payloads are never compared nor used as keys
public record SourceRecord(
    RecordOrigin origin,
    Instant timestamp,
    byte @Nullable [] key,
    byte @Nullable [] value,
    List<Header> headers,
    @Nullable Rejection skipped) {
  /** An upper estimate of a record's memory use beyond its payload. */
  public static final int OVERHEAD_BYTES = 256;

  /**
   * The most that a header takes beyond its name and value: two objects and two padded arrays, the
   * Kafka client's own header object, and a place in three lists.
   */
  public static final int HEADER_OVERHEAD_BYTES = 144;

  /**
   * This many headers of a record are charged less than the full overhead, because footprints are
   * stored and decide the size of slices. The limit on records in flight bounds the uncounted
   * memory.
   */
  private static final int USUAL_HEADERS = 4;

  private static final int USUAL_HEADER_OVERHEAD_BYTES = 64;

  // written out: javac drops the parameters' @Nullable from a compact constructor's class file
  public SourceRecord(
      RecordOrigin origin,
      Instant timestamp,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers,
      @Nullable Rejection skipped) {
    this.origin = origin;
    this.timestamp = timestamp;
    this.key = key;
    this.value = value;
    this.headers = List.copyOf(headers);
    this.skipped = skipped;
  }

  /** A record whose content was read. */
  public SourceRecord(
      RecordOrigin origin,
      Instant timestamp,
      byte @Nullable [] key,
      byte @Nullable [] value,
      List<Header> headers) {
    this(origin, timestamp, key, value, headers, null);
  }

  /** Memory that the record occupies while it is in flight, in bytes. */
  public long footprint() {
    long bytes = OVERHEAD_BYTES + size();
    for (int i = 0; i < headers.size(); i++) {
      bytes += i < USUAL_HEADERS ? USUAL_HEADER_OVERHEAD_BYTES : HEADER_OVERHEAD_BYTES;
      bytes += headers.get(i).name().length(); // a character can take two bytes
    }
    return bytes;
  }

  /** Bytes of key, value and headers; a header's name counts a byte for each character. */
  public long size() {
    long bytes = (long) length(key) + length(value);
    for (Header header : headers) {
      bytes += header.name().length() + length(header.value());
    }
    return bytes;
  }

  private static int length(byte @Nullable [] bytes) {
    return bytes == null ? 0 : bytes.length;
  }
}
