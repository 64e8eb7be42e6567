package io.delayline.codec;

import com.fasterxml.jackson.core.JsonGenerator;
import io.delayline.model.ChunkReference;
import java.io.IOException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Encodes the optional last field of a message whose payload is stored in chunks: the CBOR array
 * {@code [payload hash, chunk count, heap bytes, expiry in epoch seconds]}.
 */
final class ChunkReferenceCodec {
  /** An upper bound on the encoded size of the hash, three numbers and their CBOR headers. */
  static final int MAX_BYTES = 64;

  private static final int FIELDS = 4;
  private static final int HASH_BYTES = 32;

  private ChunkReferenceCodec() {}

  static void write(JsonGenerator array, ChunkReference chunks) throws IOException {
    array.writeStartArray(chunks, FIELDS);
    array.writeBinary(HexFormat.of().parseHex(chunks.id()));
    array.writeNumber(chunks.count());
    array.writeNumber(chunks.footprint());
    array.writeNumber(chunks.expiresAt().getEpochSecond());
    array.writeEndArray();
  }

  /** Reads the optional chunk reference and the end of the message. */
  static Optional<ChunkReference> readAtEnd(CborReader message)
      throws IOException, UnreadableBundleException {
    if (message.endsOrStartsArray("the end of the message or a chunk reference")) {
      return Optional.empty();
    }
    byte[] hash = message.unskippedBytes("the payload hash");
    if (hash.length != HASH_BYTES) {
      throw new UnreadableBundleException(
          "The payload hash has " + hash.length + " bytes instead of " + HASH_BYTES + ".");
    }
    ChunkReference chunks =
        new ChunkReference(
            HexFormat.of().formatHex(hash),
            message.intValue("the number of chunks", 1, BundleCodec.MAX_CHUNKS),
            message.intValue("the payload size", 0, Integer.MAX_VALUE),
            Instant.ofEpochSecond(message.longValue("the chunk expiry time")));
    message.endArray("the chunk reference");
    message.endArray("the message");
    return Optional.of(chunks);
  }
}
