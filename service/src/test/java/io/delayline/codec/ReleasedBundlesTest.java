package io.delayline.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.delayline.compat.BundleDump;
import io.delayline.compat.FixtureMessages;
import io.delayline.compat.Released;
import io.delayline.model.Bundle;
import io.delayline.model.ChunkReference;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.relay.payload.PayloadOffloader;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** SQS message bodies and chunk contents are exchanged with the released version both ways. */
class ReleasedBundlesTest {
  private final BundleCodec codec = new BundleCodec();

  static Stream<Arguments> variants() {
    DelayedMessage single = FixtureMessages.incompressible(64);
    ChunkReference chunks =
        new ChunkReference("0123456789abcdef".repeat(4), 3, 1 << 20, FixtureMessages.EXPIRES_AT);
    List<DelayedMessage> reference = List.of(single.storedIn(chunks));
    return Stream.of(
        arguments("uncompressed", List.of(List.of(single))),
        arguments("compressed", List.of(FixtureMessages.compressible())),
        arguments("edge-cases", List.of(FixtureMessages.edgeCases())),
        arguments("chunk-reference", List.of(reference)),
        arguments("joined", List.of(List.of(single), FixtureMessages.compressible(), reference)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("variants")
  void readsAndWritesTheReleasedBody(String variant, List<List<DelayedMessage>> parts)
      throws Exception {
    String fixture = "sqs/bundle-" + variant + ".txt";
    String written = BundleBase64.of(Bundle.joined(parts.stream().map(this::pack).toList()));
    Released.recordIfRequested(fixture, List.of(written));
    String released = Released.lines(fixture).getFirst();

    assertThat(codec.decode(BundleBase64.parse(released)))
        .usingRecursiveComparison()
        .isEqualTo(parts.stream().flatMap(List::stream).toList());
    assertThat(BundleDump.of(written)).isEqualTo(BundleDump.of(released));
  }

  @Test
  void splitsAndReassemblesALargeMessageLikeTheReleasedVersion() throws Exception {
    String referenceFixture = "sqs/bundle-chunked-message.txt";
    String chunksFixture = "dynamodb/chunk-contents.txt";
    PayloadChunker chunking = new PayloadChunker(codec, 256, PayloadOffloader.NONE);
    DelayedMessage message = FixtureMessages.incompressible(600);

    var cut = chunking.split(message, pack(List.of(message)), FixtureMessages.EXPIRES_AT);

    Released.assertIdentical(
        referenceFixture, List.of(BundleBase64.of(pack(List.of(cut.reference())))));
    Released.assertIdentical(
        chunksFixture,
        cut.chunks().stream()
            .map(chunk ->
                "%s %d %s"
                    .formatted(
                        chunk.key().id(),
                        chunk.key().number(),
                        Base64.getEncoder().encodeToString(chunk.bytes())))
            .toList());

    DelayedMessage reference =
        codec.decode(BundleBase64.parse(Released.lines(referenceFixture).getFirst())).getFirst();
    List<byte[]> contents =
        Released.lines(chunksFixture).stream()
            .map(line -> Base64.getDecoder().decode(line.split(" ", -1)[2]))
            .toList();
    assertThat(chunking.join(reference, contents)).usingRecursiveComparison().isEqualTo(message);
  }

  @Test
  void readsAndWritesWaitingDeadLetters() throws Exception {
    String fixture = "0.9.0/sqs/waiting-dead-letters.txt";
    var record =
        new SourceRecord(
            new RecordOrigin("delay", 3, 9),
            FixtureMessages.CREATED,
            new byte[] {7},
            new byte[] {1, 0, -1},
            List.of(
                Header.of("delay-id", "größe 😀@#"),
                Header.of("delay-every", "often"),
                Header.of("delayed-escaped-own", "x"),
                Header.of("delayed-error", "EXPIRED")));
    List<Rejection> rejections =
        List.of(
            new Rejection(RejectReason.BAD_TIME, "No duration.", Optional.empty()),
            new Rejection(RejectReason.BAD_HEADER, "No policy.", Optional.of("orders.dlt")));
    String written =
        BundleBase64.of(
            pack(
                rejections.stream()
                    .map(rejection -> WaitingDeadLetter.of(record, rejection, FixtureMessages.DUE))
                    .toList()));
    Released.recordIfRequested(fixture, List.of(written));
    String released = Released.lines(fixture).getFirst();

    List<DelayedMessage> read = codec.decode(BundleBase64.parse(released));
    assertThat(read).allMatch(WaitingDeadLetter::is);
    assertThat(read).map(WaitingDeadLetter::rejectionOf).isEqualTo(rejections);
    assertThat(read)
        .map(WaitingDeadLetter::recordOf)
        .usingRecursiveFieldByFieldElementComparator()
        .containsExactly(record, record);
    assertThat(BundleDump.of(written)).isEqualTo(BundleDump.of(released));
  }

  private Bundle pack(List<DelayedMessage> messages) {
    return new BundlePacker(codec, 64 * 1024).pack(messages).getFirst().bundle();
  }
}
