package io.delayline.feature.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.compat.FixtureMessages;
import io.delayline.model.Bundle;
import io.delayline.model.DelayIdBloomFilter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SliceReference;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every later release must read the fixtures in {@code s3-tier/}. They are never regenerated. */
class SliceFormatTest {
  private static final List<List<DelayedMessage>> SLICES =
      List.of(
          FixtureMessages.compressible(),
          Stream.concat(
                  Stream.of(SampleMessages.message(9, FixtureMessages.DUE.minusSeconds(600), 100)),
                  FixtureMessages.edgeCases().stream())
              .sorted(Comparator.comparing(DelayedMessage::due))
              .toList());

  private static byte[] fixture(String name) throws IOException {
    try (InputStream in = SliceFormatTest.class.getResourceAsStream("/s3-tier/" + name)) {
      return Base64.getMimeDecoder().decode(Objects.requireNonNull(in).readAllBytes());
    }
  }

  @Test
  void readsTheStoredReferencesAndTheirObject() throws Exception {
    List<SliceReference> references =
        SliceReferenceCodec.decode(new Bundle(fixture("references.base64")));
    var bucket = new FakeObjectStore();
    bucket.objects().put(references.getFirst().range().key(), fixture("object.base64"));

    assertThat(references).hasSameSizeAs(SLICES);
    for (int i = 0; i < SLICES.size(); i++) {
      SliceReference reference = references.get(i);
      List<DelayedMessage> expected = SLICES.get(i);
      assertThat(new SliceReader(bucket, new BundleCodec()).read(reference))
          .usingRecursiveComparison()
          .isEqualTo(expected);
      assertThat(reference.range().bucket()).isEqualTo("delayline-fixture");
      assertThat(reference.firstDue()).isEqualTo(expected.getFirst().due());
      assertThat(reference.lastDue()).isEqualTo(expected.getLast().due());
      assertThat(reference.count()).isEqualTo(expected.size());
      assertThat(reference.ids().bits()).isEqualTo(DelayIdBloomFilter.of(expected).bits());
    }
    assertThat(SliceReferenceCodec.encode(references).bytes())
        .isEqualTo(fixture("references.base64"));
  }

  @Test
  void damagedReferencesDecodeOrAreUnreadable() throws IOException {
    Random random = new Random(1);
    byte[] intact = fixture("references.base64");
    for (int i = 0; i < 2_000; i++) {
      byte[] bytes =
          Arrays.copyOf(intact, i % 2 == 0 ? intact.length : random.nextInt(2, intact.length));
      bytes[random.nextInt(1, bytes.length)] = (byte) random.nextInt();
      try {
        assertThat(SliceReferenceCodec.decode(new Bundle(bytes))).isNotEmpty();
      } catch (UnreadableBundleException e) {
        assertThat(e).message().isNotBlank();
      }
    }
  }
}
