package io.delayline.feature.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.payload.PayloadChunker;
import io.delayline.relay.payload.PayloadDeleter;
import io.delayline.relay.payload.PayloadLoadResult;
import io.delayline.relay.payload.PayloadLoader;
import io.delayline.relay.payload.PayloadMetrics;
import io.delayline.relay.payload.PayloadRenewer;
import io.delayline.relay.payload.PayloadStorage;
import io.delayline.relay.payload.PayloadStorageFixture;
import io.delayline.relay.payload.PayloadWriter;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** S3 expires an object by the time of its last write. */
class S3PayloadRenewalTest {
  private static final Duration TTL_GRACE = Duration.ofDays(7);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final FakeObjectStore bucket = new FakeObjectStore();
  private final TestTable table = new TestTable();
  private final PayloadStorage payloads = payloads();
  private final PayloadRenewer renewer =
      new PayloadRenewer(payloads, clock, () -> new FakeSleeper(clock));
  private final DelayedMessage large = SampleMessages.message(1, SampleMessages.NOON, 500_000);

  @Test
  void writesTheObjectAgainOnceItsMessageIsOverdueByTheGracePeriod() throws Exception {
    List<DelayedMessage> stored = List.of(payloads.writer().store(large).message());
    clock.advance(TTL_GRACE.minusHours(1));
    assertThat(renewer.renew(stored, () -> true)).isEqualTo(stored);
    assertThat(bucket.puts()).isOne();

    clock.advance(Duration.ofHours(2));
    DelayedMessage renewed = renewer.renew(stored, () -> true).getFirst();

    assertThat(bucket.puts()).isEqualTo(2);
    clock.advance(Duration.ofDays(21));
    table.editor().expire(ItemKind.CHUNKS, clock.instant());
    List<PayloadLoadResult> results = new ArrayList<>();
    payloads.loader().load(renewed, () -> true, results::add);
    assertThat(results)
        .singleElement()
        .isInstanceOfSatisfying(
            PayloadLoadResult.Loaded.class,
            it -> assertThat(it.message().source().value()).isEqualTo(large.source().value()));
  }

  @Test
  void keepsTheReferenceWhileS3Fails() throws Exception {
    List<DelayedMessage> stored = List.of(payloads.writer().store(large).message());
    clock.advance(TTL_GRACE.plusHours(1));
    bucket.deny(_ -> true);

    assertThat(renewer.renew(stored, () -> true)).isEqualTo(stored);
  }

  private PayloadStorage payloads() {
    var codec = new BundleCodec();
    var registry = new SimpleMeterRegistry();
    var skew = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    var offloader =
        new S3PayloadOffloader(
            Optional.of(
                new SliceWriter(bucket, "bucket", codec, TTL_GRACE, new FakeHost(clock), skew)),
            new SliceReader(bucket, codec),
            new TableVersusS3Costs(AwsPrices.US_EAST_1, true),
            new TierMetrics(
                registry,
                LifecycleEventRecorder.NONE,
                new RateLimitedLogger(clock::nanos, _ -> {}),
                clock::nanos));
    ChunkStore store = table.chunks();
    var chunker = new PayloadChunker(codec, store.chunkBytes(), offloader);
    var metrics = new PayloadMetrics(registry);
    var limits = new PayloadWriter.PayloadLimits(100_000, TTL_GRACE);
    var schedule = new PayloadDeleter.DeletionSchedule(false, Runnable::run, Runnable::run);
    return new PayloadStorage(
        new PayloadWriter(store, chunker, new BundlePacker(codec, 61_440), limits, clock, metrics),
        new PayloadLoader(
            store, chunker, PayloadStorageFixture.ampleMemory(), Runnable::run, clock, metrics),
        new PayloadDeleter(store, schedule, metrics));
  }
}
