package io.delayline.ops;

import static io.delayline.ops.OpsFixtures.NOON;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.feature.tier.ReferenceRowFactory;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.feature.tier.SliceWriter;
import io.delayline.feature.tier.TableVersusS3Costs;
import io.delayline.feature.tier.TierMetrics;
import io.delayline.feature.tier.TieredRowPacker;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Route;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.stored.SliceLocator;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.park.ParkedRowFactory;
import io.delayline.relay.park.ParkedRowFactory.PackedRow;
import io.delayline.relay.park.ParkedStore;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** A table of two shards and a bucket, filled at noon by the relay's own packer. */
public final class TierFixture {
  private final ManualClock clock = new ManualClock(NOON);
  private final Random random = new Random(1);
  public final FakeObjectStore bucket = new FakeObjectStore();
  public final SliceLocator locator;
  private final TieredRowPacker packer;
  private long offset;

  public TierFixture(ParkedStore table) {
    var schedule =
        new SliceSchedule(new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)), clock);
    locator = new SliceLocator(new StoredMessages(table, new BundleReader(() -> bucket)), schedule);
    var shards = new ShardCountCache();
    shards.update(new Frontier(0, 2));
    var codec = new BundleCodec();
    Duration grace = Duration.ofDays(7);
    var skew = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    packer =
        new TieredRowPacker(
            new ParkedRowFactory(new BundlePacker(codec, 61_440), 400_000, shards, grace, random),
            new SliceWriter(bucket, "bucket", codec, grace, new FakeHost(clock), skew),
            new ReferenceRowFactory(schedule, shards, grace, random),
            new TableVersusS3Costs(AwsPrices.US_EAST_1, true),
            64 << 20,
            new TierMetrics(
                new SimpleMeterRegistry(),
                LifecycleEventRecorder.NONE,
                new RateLimitedLogger(clock::nanos, _ -> {}),
                clock::nanos));
  }

  /**
   * Parks messages due from 13:00 to 14:00: in slices by window, then inline and in mixed slices.
   */
  public List<DelayedMessage> fill() {
    List<DelayedMessage> all = new ArrayList<>(park(packer.regroup(messages(200))));
    for (int flush = 0; flush < 10; flush++) {
      all.addAll(park(packer.of(messages(2))));
      all.addAll(park(packer.of(messages(100))));
    }
    return all;
  }

  /**
   * Parks further messages in the next window, in which a light load uses the latest mixed second.
   */
  public List<DelayedMessage> fillFiveMinutesLater() {
    clock.advance(Duration.ofMinutes(5));
    return park(packer.of(messages(100)));
  }

  /** Returns the row of a mixed slice with 100 messages, without storing the row. */
  public Bundle mixedRow() {
    return Stream.generate(() -> packer.of(messages(100)))
        .limit(10)
        .filter(rows -> rows.size() == 1)
        .findFirst()
        .orElseThrow()
        .getFirst()
        .row()
        .bundle();
  }

  private List<DelayedMessage> messages(int count) {
    return Stream.generate(() -> NOON.plusMillis(random.nextLong(3_600_000, 7_200_000)))
        .limit(count)
        .map(due -> SampleMessages.message(offset++, due, 100))
        .toList();
  }

  private List<DelayedMessage> park(List<PackedRow> rows) {
    rows.forEach(packed -> locator.rows().store().put(List.of(packed.row())));
    return rows.stream().flatMap(packed -> packed.messages().stream()).toList();
  }
}
