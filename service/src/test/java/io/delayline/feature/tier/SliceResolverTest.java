package io.delayline.feature.tier;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.model.SliceReference;
import io.delayline.relay.BundleHandler;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.AdaptiveRateLimiter;
import io.delayline.relay.park.RowParker;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.QueueLagTracker;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SliceResolverTest {
  private static final Duration GRACE = Duration.ofDays(7);

  private final ManualClock clock = new ManualClock(NOON);
  private final FakeHost host = new FakeHost(clock);
  private final ClockSkewMonitor skew =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  private final BundleCodec codec = new BundleCodec();
  private final FakeObjectStore bucket = new FakeObjectStore();
  private final FakeDelayQueue queue = new FakeDelayQueue(clock);
  private final List<List<DelayedMessage>> packedGroups = new ArrayList<>();

  @ParameterizedTest
  @CsvSource({"1, 10", "2, 5"})
  void requeuesTheSlicesThatATooSmallFootprintLeavesNoMemoryFor(int divisor, int read)
      throws Exception {
    DelayedMessage message = SampleMessages.withHeaders(1, NOON, 1_000, Header.of("h", "v"));
    SliceReference written =
        new SliceWriter(bucket, "bucket", codec, GRACE, host, skew)
            .write(List.of(List.of(message)), CallPurpose.PARKING)
            .getFirst();
    var stored =
        new SliceReference(
            written.range(),
            written.checksum(),
            NOON,
            NOON,
            1,
            written.footprint() / divisor,
            written.ids());

    SendOutcome outcome = resolver().resolve(Collections.nCopies(10, stored), new HeldLease());

    assertThat(outcome).isEqualTo(SendOutcome.ACKNOWLEDGED);
    int records = 0;
    int references = 0;
    for (String body : queue.bodies()) {
      Bundle bundle = BundleBase64.parse(body);
      if (bundle.isReference()) {
        references += SliceReferenceCodec.decode(bundle).size();
      } else {
        records += codec.decode(bundle).size();
      }
    }
    assertThat(records).isEqualTo(read);
    assertThat(references).isEqualTo(10 - read);
  }

  /** The fake host reads one slice after the other. */
  @ParameterizedTest
  @CsvSource({"1000, 9, 1000", "1000, 1000, 10", "10, 3000, 2"})
  void hasTimeForAThousandQuickReadsButNotForManySlowOnes(int slices, int millisPerRead, int reads)
      throws Exception {
    SliceReference slice =
        new SliceWriter(bucket, "bucket", codec, GRACE, host, skew)
            .write(List.of(List.of(SampleMessages.message(1, NOON, 10))), CallPurpose.PARKING)
            .getFirst();
    bucket.deny(_ -> {
      clock.advance(Duration.ofMillis(millisPerRead));
      return false;
    });

    SendOutcome outcome = resolver().resolve(Collections.nCopies(slices, slice), new HeldLease());

    assertThat(outcome).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(bucket.reads()).isEqualTo(reads);
  }

  /** Each group that is packed costs an object, and a slice for each of its windows. */
  @ParameterizedTest
  @CsvSource({"3600, 1", "1, 2"})
  void packsTheRecordsOfSeveralWindowsInOneLargeGroup(int secondsApart, int groups)
      throws Exception {
    Instant tomorrow = NOON.plus(Duration.ofDays(1));
    List<List<DelayedMessage>> slices =
        IntStream.range(0, 6)
            .mapToObj(i -> tomorrow.plusSeconds((long) i * secondsApart))
            .map(due -> List.of(SampleMessages.message(due.getEpochSecond(), due, 1_000_000)))
            .toList();
    List<SliceReference> written =
        new SliceWriter(bucket, "bucket", codec, GRACE, host, skew)
            .write(slices, CallPurpose.PARKING);

    resolver().resolve(written, new HeldLease());

    assertThat(packedGroups).hasSize(groups);
    assertThat(packedGroups.stream().flatMap(List::stream)).hasSize(6);
  }

  @SuppressWarnings("NullAway") // nothing is parked or dead-lettered
  private SliceResolver resolver() {
    var limits = new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15));
    var writer = new QueueWriter(queue, Optional.empty(), clock, skew, limits, new Random(1));
    var metrics =
        new TierMetrics(
            new SimpleMeterRegistry(),
            LifecycleEventRecorder.NONE,
            new RateLimitedLogger(clock::nanos, _ -> {}),
            clock::nanos);
    var shards = new ShardCountCache();
    var forwarder =
        new SliceForwarder(
            codec,
            new BundlePacker(codec, 61_440),
            writer,
            group -> {
              packedGroups.add(group);
              return List.of();
            },
            new ReferenceRowFactory(new SliceSchedule(limits, clock), shards, GRACE, new Random(1)),
            new RowParker(
                null,
                null,
                new AdaptiveRateLimiter(clock::nanos),
                shards,
                null,
                writer,
                clock,
                limits,
                null,
                () -> {}),
            null,
            host,
            metrics);
    var lag = new QueueLagTracker(clock, clock::nanos, limits.lead());
    return new SliceResolver(
        new SliceReader(bucket, codec), forwarder, lag, 50_000_000, _ -> {}, host, metrics);
  }

  private static final class HeldLease implements BundleHandler.Lease {
    @Override
    public boolean begin() {
      return true;
    }

    @Override
    public boolean isHeld() {
      return true;
    }

    @Override
    public boolean isPossibleDuplicate() {
      return false;
    }

    @Override
    public void complete(SendOutcome outcome) {}
  }
}
