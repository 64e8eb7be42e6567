package io.delayline.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.util.JsonRecyclerPools;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes and decodes bundles. A bundle is a version byte followed by a CBOR sequence (RFC 8742) of
 * parts. A part is the array {@code [count, raw bytes, compressed (0 or 1), content]}. The content
 * is a CBOR sequence of messages ({@link MessageCodec}), stored as a zstd frame if that is smaller.
 *
 * <p>The decoder treats its input as untrusted: it uses bounded memory, and either returns the
 * messages of one due second or throws a checked exception. Thread-safe.
 */
public final class BundleCodec {
  /** The maximum uncompressed size of a bundle. Guards against decompression bombs. */
  public static final int MAX_RAW_BYTES = 16 * 1024 * 1024;

  /** The maximum chunks per payload; exceeds {@link #MAX_RAW_BYTES} in chunks of 398 KiB. */
  public static final int MAX_CHUNKS = 64;

  /** Ten times the limit of {@link BundlePacker}; bounds the per-message heap overhead. */
  static final int MAX_MESSAGES = 10_000;

  /** The maximum size of a part's CBOR array and field headers. */
  public static final int PART_OVERHEAD_BYTES = 1 + 5 + 5 + 1 + 5;

  private static final int PART_FIELDS = 4;
  private static final int COMPRESSION_LEVEL = Zstd.defaultCompressionLevel();

  /** Three nested arrays: the message, its headers and one header. */
  private static final int MAX_DEPTH = 3;

  private final CBORFactory cbor =
      CBORFactory.builder()
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxStringLength(MAX_RAW_BYTES)
                  .build())
          // the default thread-local pool gives no reuse on virtual threads
          .recyclerPool(JsonRecyclerPools.newConcurrentDequePool())
          .build();

  private final MessageCodec messageCodec = new MessageCodec(cbor);

  /**
   * Encodes messages of one due second as one part.
   *
   * @throws IllegalArgumentException if the list is empty, exceeds the limits of {@link #decode} or
   *     spans several seconds
   */
  public EncodedBundlePart encode(List<DelayedMessage> messages) {
    if (spansSeveralSeconds(messages)) {
      throw new IllegalArgumentException("the messages of a part must be due in one second");
    }
    return encodePart(messages.stream().map(messageCodec::write).toList());
  }

  private static boolean spansSeveralSeconds(List<DelayedMessage> messages) {
    for (DelayedMessage message : messages) {
      if (message.dueSecond() != messages.getFirst().dueSecond()) {
        return true;
      }
    }
    return false;
  }

  /** Encodes one message, uncompressed. */
  public byte[] write(DelayedMessage message) {
    return messageCodec.write(message);
  }

  /** Builds a part from encoded messages. */
  EncodedBundlePart encodePart(List<byte[]> messages) {
    long rawBytes = messages.stream().mapToLong(bytes -> bytes.length).sum();
    if (messages.isEmpty() || messages.size() > MAX_MESSAGES || rawBytes > MAX_RAW_BYTES) {
      throw new IllegalArgumentException(
          "A part cannot hold " + messages.size() + " messages totalling " + rawBytes + " bytes");
    }
    byte[] raw = concatenate(messages);
    byte[] frame = Zstd.compress(raw, COMPRESSION_LEVEL);
    boolean smaller = frame.length < raw.length;
    byte[] bytes = encodePart(messages.size(), raw.length, smaller, smaller ? frame : raw);
    return new EncodedBundlePart(bytes, messages.size(), raw.length);
  }

  /** Makes at most one copy, because the arrays can be large. */
  public static byte[] concatenate(List<byte[]> arrays) {
    if (arrays.size() == 1) {
      return arrays.getFirst();
    }
    var joined = ByteBuffer.allocate(arrays.stream().mapToInt(bytes -> bytes.length).sum());
    arrays.forEach(joined::put);
    return joined.array();
  }

  private byte[] encodePart(int count, int rawBytes, boolean compressed, byte[] content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream(content.length + PART_OVERHEAD_BYTES);
    try (JsonGenerator array = cbor.createGenerator(out)) {
      array.writeStartArray(content, PART_FIELDS);
      array.writeNumber(count);
      array.writeNumber(rawBytes);
      array.writeNumber(compressed ? 1 : 0);
      array.writeBinary(content);
      array.writeEndArray();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot encode a bundle part", e);
    }
    return out.toByteArray();
  }

  /**
   * Decodes a bundle.
   *
   * @return at least one message, in order, all due in the same second
   * @throws NewerBundleVersionException if a newer release wrote the bundle
   * @throws UnreadableBundleException if the bundle is malformed
   */
  public List<DelayedMessage> decode(Bundle bundle)
      throws UnreadableBundleException, NewerBundleVersionException {
    return decode(bundle, true, Integer.MAX_VALUE).messages();
  }

  /**
   * Like {@link #decode}, but leaves keys, values and headers empty, so that it needs little memory
   * whatever their size. The messages must not be stored or sent.
   */
  public DecodedBundle decodeWithoutPayloads(Bundle bundle)
      throws UnreadableBundleException, NewerBundleVersionException {
    return decode(bundle, false, 0);
  }

  /**
   * Like {@link #decode}, but needs at most a few MB. If the result {@linkplain
   * DecodedBundle#isLarge is large}, its messages are incomplete and must not be stored or sent.
   */
  public DecodedBundle decodeUnlessLarge(Bundle bundle)
      throws UnreadableBundleException, NewerBundleVersionException {
    checkVersion(bundle);
    return readParts(bundle.bytes(), false, (_, _, _, _) -> {}) > BundlePacker.MAX_RAW_BYTES
        ? decodeWithoutPayloads(bundle)
        : decode(bundle, true, BundlePacker.MAX_HEADERS);
  }

  private DecodedBundle decode(Bundle bundle, boolean withPayloads, int maxHeaders)
      throws UnreadableBundleException, NewerBundleVersionException {
    checkVersion(bundle);
    DecodedBundle decoded = decodeParts(bundle.bytes(), withPayloads, maxHeaders);
    if (decoded.messages().isEmpty() || spansSeveralSeconds(decoded.messages())) {
      throw new UnreadableBundleException("The bundle's messages are not due in the same second.");
    }
    return decoded;
  }

  private static void checkVersion(Bundle bundle)
      throws UnreadableBundleException, NewerBundleVersionException {
    if (bundle.isNewer()) {
      throw new NewerBundleVersionException(bundle.version());
    }
    if (bundle.version() != Bundle.VERSION) {
      throw new UnreadableBundleException("Invalid bundle version " + bundle.version() + ".");
    }
  }

  /** Encodes a slice of an S3 object: a bundle whose messages may be due in different seconds. */
  public byte[] encodeSlice(List<DelayedMessage> messages) {
    return Bundle.of(
            List.of(encodePart(messages.stream().map(messageCodec::write).toList()).bytes()))
        .bytes();
  }

  /** Decodes the result of {@link #encodeSlice}. */
  public List<DelayedMessage> decodeSlice(byte[] bytes) throws UnreadableBundleException {
    return decodeParts(bytes, true, Integer.MAX_VALUE).messages();
  }

  private DecodedBundle decodeParts(byte[] bytes, boolean withPayloads, int maxHeaders)
      throws UnreadableBundleException {
    List<DelayedMessage> messages = new ArrayList<>();
    var headers = new HeaderCounter(maxHeaders);
    PartReader reader =
        (count, rawBytes, compressed, content) -> {
          try (JsonParser parser = openContent(rawBytes, compressed, content)) {
            readMessages(new CborReader(parser, withPayloads), count, headers, messages);
          }
        };
    int rawBytes = readParts(bytes, true, reader);
    long overhead = (long) messages.size() * SourceRecord.OVERHEAD_BYTES + headers.overheadBytes();
    return new DecodedBundle(messages, rawBytes, headers.count(), rawBytes + overhead);
  }

  private interface PartReader {
    void read(int count, int rawBytes, boolean compressed, byte[] content)
        throws IOException, UnreadableBundleException;
  }

  /** Returns the uncompressed size that the parts declare. */
  private int readParts(byte[] bytes, boolean withContent, PartReader reader)
      throws UnreadableBundleException {
    int records = 0;
    int rawBytes = 0;
    try (var parser = cbor.createParser(bytes, 1, bytes.length - 1)) {
      CborReader parts = new CborReader(parser, withContent);
      while (parts.nextArray()) {
        int count = parts.intValue("a count", 1, MAX_MESSAGES - records);
        int size = parts.intValue("a raw size", 1, MAX_RAW_BYTES - rawBytes);
        boolean compressed = parts.intValue("a compression flag", 0, 1) == 1;
        byte[] content = parts.bytes("a part's content");
        parts.endArray("a part");
        records += count;
        rawBytes += size;
        reader.read(count, size, compressed, content);
      }
    } catch (IOException | RuntimeException e) {
      // runtime exceptions too: on malformed input the libraries throw many kinds
      throw new UnreadableBundleException("Not a well-formed bundle: " + e.getMessage(), e);
    }
    return rawBytes;
  }

  private void readMessages(
      CborReader sequence, int count, HeaderCounter headers, List<DelayedMessage> messages)
      throws IOException, UnreadableBundleException {
    int before = messages.size();
    while (sequence.nextArray()) {
      if (messages.size() - before == count) {
        throw new UnreadableBundleException(
            "A part holds more than the " + count + " messages it declares.");
      }
      messages.add(messageCodec.read(sequence, headers));
    }
    if (messages.size() - before < count) {
      throw new UnreadableBundleException(
          "A part holds fewer than the " + count + " messages it declares.");
    }
  }

  /** A large frame is streamed, which is slower but needs no uncompressed copy. */
  private JsonParser openContent(int rawBytes, boolean compressed, byte[] content)
      throws IOException, UnreadableBundleException {
    if (!compressed) {
      if (content.length != rawBytes) {
        throw new UnreadableBundleException(
            "The bundle is corrupt: a part holds %d bytes instead of the declared %d."
                .formatted(content.length, rawBytes));
      }
      return cbor.createParser(content);
    }
    if (Zstd.getFrameContentSize(content) != rawBytes
        || Zstd.findFrameCompressedSize(content) != content.length) {
      throw new UnreadableBundleException(
          "A part's zstd frame is not the declared " + rawBytes + " bytes when decompressed.");
    }
    return rawBytes > BundlePacker.MAX_RAW_BYTES
        ? cbor.createParser(new ZstdInputStreamNoFinalizer(new ByteArrayInputStream(content)))
        : cbor.createParser(Zstd.decompress(content, rawBytes));
  }
}
