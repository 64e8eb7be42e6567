package io.delayline.relay.payload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.MessageCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourceRecord;
import io.delayline.relay.payload.ChunkStore.Chunk;
import io.delayline.relay.payload.PayloadChunker.ChunkedMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class PayloadChunkerTest {
  private static final int CHUNK_BYTES = 1_000;
  private static final Instant EXPIRES = SampleMessages.NOON.plus(Duration.ofDays(22));
  private static final DelayedMessage LARGE = SampleMessages.message(1, SampleMessages.NOON, 2_500);

  private final BundleCodec codec = new BundleCodec();
  private final PayloadChunker chunker =
      new PayloadChunker(codec, CHUNK_BYTES, PayloadOffloader.NONE);

  private static ChunkedMessage cut(
      PayloadChunker chunker, DelayedMessage message, Instant expiresAt) {
    return chunker.split(message, SampleMessages.bundle(message), expiresAt);
  }

  private static List<byte[]> pieces(ChunkedMessage cut) {
    return new ArrayList<>(cut.chunks().stream().map(Chunk::bytes).toList());
  }

  private static String id(ChunkedMessage cut) {
    return cut.reference().chunks().map(ChunkReference::id).orElseThrow();
  }

  @Test
  void roundTripsRandomMessages() throws Exception {
    Random random = new Random(3);
    for (int i = 0; i < 200; i++) {
      DelayedMessage message = SampleMessages.edgeCase(random, SampleMessages.SECOND);
      ChunkedMessage cut =
          cut(
              new PayloadChunker(codec, 50 + random.nextInt(500), PayloadOffloader.NONE),
              message,
              EXPIRES);
      DelayedMessage whole = chunker.join(cut.reference(), pieces(cut));
      assertThat(codec.write(whole)).isEqualTo(codec.write(message));
    }
  }

  @Test
  void boundsChunkAndReferenceSizes() throws Exception {
    ChunkedMessage cut = cut(chunker, LARGE, EXPIRES);
    assertThat(cut.chunks())
        .hasSize(3)
        .allSatisfy(chunk -> {
          assertThat(chunk.bytes()).hasSizeBetween(1, CHUNK_BYTES);
          assertThat(chunk.expiresAt()).isEqualTo(EXPIRES);
        });
    assertThat(codec.write(cut.reference())).hasSizeLessThan(200);
    assertThat((long) codec.write(cut.reference()).length)
        .isLessThanOrEqualTo(MessageCodec.upperBound(cut.reference()));
    assertThat(codec.decode(SampleMessages.bundle(cut.reference())))
        .singleElement()
        .returns(cut.reference().chunks(), DelayedMessage::chunks)
        .returns(LARGE.id(), DelayedMessage::id)
        .returns(LARGE.target(), DelayedMessage::target);
  }

  /** A reread record overwrites its own chunks, never those of another record. */
  @Test
  void derivesChunkKeysFromTheContent() {
    String id = id(cut(chunker, LARGE, EXPIRES));
    assertThat(id(cut(chunker, SampleMessages.message(1, SampleMessages.NOON, 2_500), Instant.MAX)))
        .isEqualTo(id);
    SourceRecord source = LARGE.source();
    SourceRecord later = // the same offset in a recreated topic
        new SourceRecord(
            source.origin(),
            source.timestamp().plusMillis(1),
            source.key(),
            source.value(),
            source.headers());
    assertThat(id(cut(chunker, new DelayedMessage(later, LARGE.target(), LARGE.id()), EXPIRES)))
        .isNotEqualTo(id);
    assertThat(
            id(
                cut(
                    chunker,
                    SampleMessages.message(1, SampleMessages.NOON.plusMillis(1), 2_500),
                    EXPIRES)))
        .isNotEqualTo(id);
    assertThat(
            id(
                cut(
                    new PayloadChunker(codec, CHUNK_BYTES - 1, PayloadOffloader.NONE),
                    LARGE,
                    EXPIRES)))
        .as("different chunk size")
        .isNotEqualTo(id);
  }

  @Test
  void rejectsCorruptOrForeignChunks() {
    ChunkedMessage cut = cut(chunker, LARGE, EXPIRES);
    List<byte[]> changed = pieces(cut);
    changed.set(1, changed.get(1).clone());
    changed.get(1)[500]++;
    assertUnreadable(cut.reference(), changed, "does not match its checksum");
    assertUnreadable(cut.reference(), pieces(cut).subList(0, 2), "does not match its checksum");
    assertUnreadable(cut.reference(), List.of(new byte[0]), "does not match its checksum");
    ChunkedMessage other =
        cut(chunker, SampleMessages.message(2, SampleMessages.NOON, 2_500), EXPIRES);
    DelayedMessage forged = LARGE.storedIn(other.reference().chunks().orElseThrow());
    assertUnreadable(forged, pieces(other), "belongs to another record");
  }

  private void assertUnreadable(DelayedMessage reference, List<byte[]> pieces, String reason) {
    assertThatExceptionOfType(UnreadableBundleException.class)
        .isThrownBy(() -> chunker.join(reference, pieces))
        .withMessageContaining(reason);
  }

  /** The chunk count bounds the cost of loading a forged reference. */
  @Test
  void rejectsInvalidReferences() throws Exception {
    String id = "ab".repeat(32);
    assertThat(codec.decode(SampleMessages.bundle(stored(id, BundleCodec.MAX_CHUNKS)))).hasSize(1);
    for (DelayedMessage forged :
        List.of(
            stored(id, BundleCodec.MAX_CHUNKS + 1),
            stored(id, 0),
            stored(id + "ab", 1),
            stored("", 1))) {
      assertThatExceptionOfType(UnreadableBundleException.class)
          .isThrownBy(() -> codec.decode(SampleMessages.bundle(forged)));
    }
  }

  private static DelayedMessage stored(String id, int count) {
    return LARGE.storedIn(new ChunkReference(id, count, 1, EXPIRES));
  }
}
