package io.delayline.loadtest.capacity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.relay.park.AdaptiveRateLimiter;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the size model with the relay's real packing. */
class RecordSizeModelTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final int KEY_BYTES = 10;

  private final BundlePacker packer =
      new BundlePacker(new BundleCodec(), DefaultSettings.BUNDLE_BYTES);

  @ParameterizedTest
  @ValueSource(ints = {200, 1_000, 10_000, 60_000, 200_000})
  void matchesTheRelaysBundleSizes(int bytes) {
    RecordSizeModel size = new RecordSizeModel(bytes, 1);
    BundlePacker.PackedBundle packed =
        packer.pack(messages(2_000_000 / bytes, bytes, 1)).getFirst();
    int records = packed.messages().size();
    assertThat(size.maxRecordsPerBundle()).isCloseTo(records, withinPercentage(5));
    assertThat(size.base64Bytes(records))
        .isCloseTo((double) BundleBase64.size(packed.bundle().size()), withinPercentage(8));
    assertThat(size.writeUnits(records))
        .isCloseTo(AdaptiveRateLimiter.writeUnits(packed.bundle()), withinPercentage(8));
  }

  @Test
  void compressionFitsMoreRecordsPerBundle() {
    List<DelayedMessage> messages = messages(2_000, 1_000, 0.25);
    int uncompressed = new RecordSizeModel(1_000, 1).maxRecordsPerBundle();
    RecordSizeModel size = new RecordSizeModel(1_000, 0.25);
    assertThat(size.maxRecordsPerBundle())
        .isCloseTo(packer.pack(messages).getFirst().messages().size(), withinPercentage(5))
        .isGreaterThan(2 * uncompressed);
  }

  @Test
  void matchesAWorkedExample() {
    RecordSizeModel size = new RecordSizeModel(1_000, 1);
    assertThat(size.maxRecordsPerBundle()).as("46,062 bytes, 1,100 each").isEqualTo(41);
    assertThat(size.writeUnits(1)).as("1,318 bytes").isEqualTo(2);
    assertThat(size.writeUnits(41)).as("41,878 bytes").isEqualTo(41);
    assertThat(size.base64Bytes(41)).as("41,678 bytes in base64").isEqualTo(55_572);
    assertThat(new RecordSizeModel(1, 0.01).maxRecordsPerBundle())
        .as("the record limit of a bundle")
        .isLessThanOrEqualTo(1_000);
  }

  @Test
  void rejectsValuesOutsideTheModel() {
    assertThatThrownBy(() -> new RecordSizeModel(17_000_000, 1)).hasMessageContaining("16,777,216");
    assertThatThrownBy(() -> new RecordSizeModel(1_000, 0)).hasMessageContaining("Compression");
    assertThatThrownBy(() -> new RecordSizeModel(1_000, 1, 1, 1_023))
        .hasMessageContaining("--bundle-bytes");
    assertThatThrownBy(() -> new RecordSizeModel(1_000, 1, 1, 1_048_577))
        .hasMessageContaining("--bundle-bytes");
  }

  /**
   * Creates messages whose values start with the given fraction of random bytes, followed by
   * padding.
   */
  private static List<DelayedMessage> messages(int count, int bytes, double randomFraction) {
    Random random = new Random(bytes);
    return IntStream.range(0, Math.max(count, 2))
        .mapToObj(i -> {
          byte[] value = new byte[bytes - KEY_BYTES];
          random.nextBytes(value);
          Arrays.fill(value, (int) (value.length * randomFraction), value.length, (byte) 'x');
          byte[] key = new byte[KEY_BYTES];
          random.nextBytes(key);
          return message(123_456_789L + i, key, value);
        })
        .toList();
  }

  private static DelayedMessage message(long offset, byte[] key, byte[] value) {
    SourceRecord source =
        new SourceRecord(
            new RecordOrigin("delay", 12, offset),
            NOON,
            key,
            value,
            List.of(
                new Header("delay-topic", "orders".getBytes(UTF_8)),
                new Header("delay-for", "30m".getBytes(UTF_8))));
    return new DelayedMessage(
        source,
        new DeliveryTarget("orders", null),
        new MessageId(source.origin().toString(), NOON));
  }
}
