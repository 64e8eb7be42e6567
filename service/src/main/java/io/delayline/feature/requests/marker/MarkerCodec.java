package io.delayline.feature.requests.marker;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdCompressCtx;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The content of a pack: a version byte, and a zstd frame of markers. A marker is its subject, and
 * the topic, partition, offset and timestamp of its position. Each text is UTF-8 after a 16-bit
 * length. The partition has 32 bits, and the other numbers 64. All numbers are big-endian.
 */
public final class MarkerCodec {
  public static final int MAX_MARKERS = 2_000;

  private static final byte VERSION = 1;
  private static final int MAX_PACK_BYTES = 64_000;
  private static final int MAX_MARKER_BYTES = 1_024;
  private static final int FIXED_BYTES = 2 * Short.BYTES + Integer.BYTES + 2 * Long.BYTES;

  private MarkerCodec() {}

  /** Returns the contents of as many packs as the markers need. */
  static List<byte[]> encode(List<CancelMarker> markers) {
    if (markers.size() <= MAX_MARKERS) {
      var raw = new ByteArrayOutputStream();
      markers.stream()
          .map(StoredMarker::of)
          .sorted(Comparator.comparing(StoredMarker::subject)) // Similar neighbours compress best.
          .forEach(marker -> raw.writeBytes(toBytes(marker)));
      byte[] frame = compress(raw.toByteArray());
      if (frame.length < MAX_PACK_BYTES) {
        return List.of(ByteBuffer.allocate(1 + frame.length).put(VERSION).put(frame).array());
      }
    }
    int half = markers.size() / 2;
    return Stream.of(markers.subList(0, half), markers.subList(half, markers.size()))
        .flatMap(part -> encode(part).stream())
        .toList();
  }

  /**
   * Compresses with a checksum, so that a corrupt pack is unreadable instead of decoding to wrong
   * markers.
   */
  private static byte[] compress(byte[] raw) {
    try (var zstd = new ZstdCompressCtx()) {
      return zstd.setChecksum(true).compress(raw);
    }
  }

  /** Throws a RuntimeException if the content is malformed. */
  static List<CancelMarker> decode(byte[] content) {
    ByteBuffer raw = ByteBuffer.wrap(decompress(content));
    List<CancelMarker> markers = new ArrayList<>();
    while (raw.hasRemaining()) {
      markers.add(read(raw));
    }
    return markers;
  }

  static byte[] decompress(byte[] content) {
    if (content.length == 0 || content[0] != VERSION) {
      throw new IllegalArgumentException("it does not start with format version " + VERSION);
    }
    byte[] frame = Arrays.copyOfRange(content, 1, content.length);
    long size = Zstd.getFrameContentSize(frame);
    if (size <= 0 || size > MAX_MARKERS * MAX_MARKER_BYTES) {
      throw new IllegalArgumentException("its zstd frame has an invalid size");
    }
    return Zstd.decompress(frame, (int) size);
  }

  /** Returns one marker as it is in a pack, before compression. */
  public static byte[] toBytes(CancelMarker marker) {
    return toBytes(StoredMarker.of(marker));
  }

  private static byte[] toBytes(StoredMarker marker) {
    RecordOrigin origin = marker.upTo().origin();
    byte[] subject = marker.subject().getBytes(UTF_8);
    byte[] topic = origin.topic().getBytes(UTF_8);
    return ByteBuffer.allocate(FIXED_BYTES + subject.length + topic.length)
        .putShort((short) subject.length)
        .put(subject)
        .putShort((short) topic.length)
        .put(topic)
        .putInt(origin.partition())
        .putLong(origin.offset())
        .putLong(marker.upTo().timestamp().toEpochMilli())
        .array();
  }

  /** Reads one marker, and advances the buffer. */
  static CancelMarker read(ByteBuffer raw) {
    String subject = readText(raw);
    var origin = new RecordOrigin(readText(raw), raw.getInt(), raw.getLong());
    return new StoredMarker(
            subject, new RecordPosition(Instant.ofEpochMilli(raw.getLong()), origin))
        .decode()
        .orElseThrow(() -> new IllegalArgumentException("a marker has an invalid subject"));
  }

  private static String readText(ByteBuffer raw) {
    byte[] text = new byte[raw.getShort()];
    raw.get(text);
    return new String(text, UTF_8);
  }
}
