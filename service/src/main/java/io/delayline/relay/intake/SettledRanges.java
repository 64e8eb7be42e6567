package io.delayline.relay.intake;

import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DeferrableRecords;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/**
 * The settled records that lie behind unsettled ones, which a committed offset cannot express. They
 * are stored in the commit's metadata, and the next owner skips them. Each list holds ascending
 * offsets: the first of a range, the one after its last, and so on.
 *
 * @param polled ranges in which every record is settled
 * @param readAhead ranges in which every record is settled unless it is deferrable
 */
public record SettledRanges(List<Long> polled, List<Long> readAhead) {
  public static final SettledRanges NONE = new SettledRanges(List.of(), List.of());

  /** Brokers accept 4,096 bytes of metadata by default; the other fields need under 200. */
  static final int MAX_ENCODED_CHARS = 3_850;

  /** Bounds the memory for decoding. */
  private static final int MAX_BOUNDS = 200_000;

  public boolean contains(SourceRecord record) {
    long offset = record.origin().offset();
    return contains(polled, offset)
        || (contains(readAhead, offset)
            && record.skipped() == null
            && !DeferrableRecords.isDeferrable(record));
  }

  static boolean contains(List<Long> bounds, long offset) {
    int index = Collections.binarySearch(bounds, offset);
    return index >= 0 ? index % 2 == 0 : (-index - 1) % 2 == 1;
  }

  /** Returns the offset after the last range, or 0. */
  public long end() {
    return Math.max(
        polled.isEmpty() ? 0 : polled.getLast(), readAhead.isEmpty() ? 0 : readAhead.getLast());
  }

  /** Returns the ranges of both that the committed offsets do not already cover. */
  SettledRanges union(SettledRanges other, PartitionOffsets committed) {
    return new SettledRanges(
        union(List.of(polled, other.polled), committed.next()),
        union(List.of(readAhead, other.readAhead), committed.readAhead()));
  }

  private static List<Long> union(List<List<Long>> lists, long from) {
    TreeMap<Long, Integer> opened = new TreeMap<>();
    for (List<Long> bounds : lists) {
      for (int i = 0; i < bounds.size(); i++) {
        opened.merge(Math.max(from, bounds.get(i)), i % 2 == 0 ? 1 : -1, Integer::sum);
      }
    }
    List<Long> union = new ArrayList<>();
    int open = 0;
    for (var bound : opened.entrySet()) {
      if ((open == 0) != (open + bound.getValue() == 0)) {
        union.add(bound.getKey());
      }
      open += bound.getValue();
    }
    return union;
  }

  /** Drops the last ranges until the rest fits the metadata. Their records are repeated. */
  SettledRanges fitted() {
    return fittedBeside(0);
  }

  /** Like {@link #fitted}, but leaves room for this many further characters. */
  public SettledRanges fittedBeside(int chars) {
    if (end() == 0
        || (polled.size() + readAhead.size() <= MAX_BOUNDS
            && encode().length() + chars <= MAX_ENCODED_CHARS)) {
      return this;
    }
    return polled.size() > readAhead.size()
        ? new SettledRanges(shortened(polled), readAhead).fittedBeside(chars)
        : new SettledRanges(polled, shortened(readAhead)).fittedBeside(chars);
  }

  private static List<Long> shortened(List<Long> bounds) {
    return bounds.subList(0, bounds.size() / 2 * 7 / 8 * 2);
  }

  /**
   * Returns the stored form: unpadded base64url of a zlib stream with both lists. Each offset is an
   * unsigned LEB128 difference to the previous one, starting from -1, and a zero ends a list.
   */
  public String encode() {
    var bytes = new ByteArrayOutputStream();
    try (var deflater = new Deflater();
        var out = new DeflaterOutputStream(bytes, deflater)) {
      deflater.setStrategy(Deflater.FILTERED); // Made for small, randomly distributed values.
      write(polled, out);
      write(readAhead, out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toByteArray());
  }

  private static void write(List<Long> bounds, OutputStream out) throws IOException {
    long previous = -1;
    for (long bound : bounds) {
      long rest = bound - previous;
      for (; rest >= 0x80; rest >>>= 7) {
        out.write((int) (rest & 0x7f) | 0x80);
      }
      out.write((int) rest);
      previous = bound;
    }
    out.write(0);
  }

  /** Returns no ranges for text that is not valid, which causes only duplicates. */
  public static SettledRanges decode(String text) {
    try (var in =
        new InflaterInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(text)))) {
      var ranges = new SettledRanges(read(in), read(in));
      return in.read() < 0 ? ranges : NONE; // Reading to the end verifies the checksum.
    } catch (IOException | IllegalArgumentException e) {
      return NONE;
    }
  }

  private static List<Long> read(InputStream in) throws IOException {
    List<Long> bounds = new ArrayList<>();
    long bound = -1;
    for (long step = readNumber(in); step > 0; step = readNumber(in)) {
      bound += step;
      if (bound < 0 || bounds.size() == MAX_BOUNDS) {
        throw new IOException("too many or too high offsets");
      }
      bounds.add(bound);
    }
    return bounds.subList(0, bounds.size() / 2 * 2);
  }

  private static long readNumber(InputStream in) throws IOException {
    long number = 0;
    for (int shift = 0; shift < Long.SIZE - 1; shift += 7) {
      int next = in.read();
      number |= (next & 0x7fL) << shift;
      if ((next & 0x80) == 0) {
        return number;
      }
    }
    throw new IOException("a number does not end");
  }
}
