package io.delayline.feature.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.compat.BundleDump;
import io.delayline.compat.FixtureMessages;
import io.delayline.compat.Released;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Route;
import io.delayline.model.SliceReference;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.ParkedRow;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** S3 objects, bundles of version 2 and reference rows are exchanged with 0.2.0 both ways. */
class ReleasedSlicesTest {
  private static final String OBJECT = "0.2.0/s3/object.txt";
  private static final String REFERENCES = "0.2.0/sqs/bundle-references.txt";
  private static final Duration GRACE = Duration.ofDays(7);

  /** Not compressed, so that the checksums and the key do not depend on the zstd version. */
  private static final List<List<DelayedMessage>> SLICES =
      List.of(
          List.of(FixtureMessages.incompressible(64)), List.of(FixtureMessages.incompressible(99)));

  private final BundleCodec codec = new BundleCodec();
  private final FakeObjectStore bucket = new FakeObjectStore();
  private final ManualClock clock = new ManualClock(FixtureMessages.DUE.minus(Duration.ofDays(1)));

  @Test
  void writesAndReadsTheReleasedObjectAndReferences() throws Exception {
    List<SliceReference> written = write();
    String key = written.getFirst().range().key();
    Released.assertIdentical(
        OBJECT, List.of(key, Base64.getEncoder().encodeToString(bucket.objects().get(key))));
    Released.assertIdentical(
        REFERENCES, List.of(BundleBase64.of(SliceReferenceCodec.encode(written))));

    FakeObjectStore released = new FakeObjectStore();
    released.objects().put(key, Base64.getDecoder().decode(Released.lines(OBJECT).getLast()));
    List<SliceReference> references =
        SliceReferenceCodec.decode(BundleBase64.parse(Released.lines(REFERENCES).getFirst()));
    assertThat(references)
        .map(reference -> new SliceReader(released, codec).read(reference))
        .usingRecursiveComparison()
        .isEqualTo(SLICES);
  }

  @Test
  void writesAndReadsTheReleasedCompressedSlice() throws Exception {
    String fixture = "0.2.0/s3/slice-compressed.txt";
    List<DelayedMessage> messages = FixtureMessages.compressible();
    String written = Base64.getEncoder().encodeToString(codec.encodeSlice(messages));
    Released.recordIfRequested(fixture, List.of(written));
    String released = Released.lines(fixture).getFirst();

    assertThat(BundleDump.of(written)).isEqualTo(BundleDump.of(released));
    assertThat(codec.decodeSlice(Base64.getDecoder().decode(released)))
        .usingRecursiveComparison()
        .isEqualTo(messages);
  }

  @Test
  void writesTheReleasedReferenceRow() {
    var limits = new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));
    var rows =
        new ReferenceRowFactory(
            new SliceSchedule(limits, clock), new ShardCountCache(), GRACE, new Random(1));

    ParkedRow row = rows.inWindow(write().getFirst());

    Released.assertIdentical(
        "0.2.0/s3/reference-row.txt",
        List.of(
            "pk " + row.key(),
            "sk " + row.sortKey(),
            "due " + row.due(),
            "count " + row.count(),
            "expiresAt " + row.expiresAt(),
            "bundle " + BundleBase64.of(row.bundle())));
  }

  private List<SliceReference> write() {
    var skew = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    return new SliceWriter(bucket, "delayline-fixture", codec, GRACE, new FakeHost(clock), skew)
        .write(SLICES, CallPurpose.PROMOTION);
  }
}
