package io.delayline.feature.requests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.MarkerLimits;
import io.delayline.feature.requests.marker.MarkerShard;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.feature.requests.watermark.CancelWatermark;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ShardCacheTest {

  @Test
  void evictsShardsThatWereNeverLoaded() {
    var clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
    var table = new TestTable();
    var policy =
        new CancelPolicy(
            CancellationFixture.WINDOW,
            Duration.ofSeconds(2),
            Duration.ofDays(1),
            Duration.ofMinutes(1),
            MarkerLimits.withCache(1 << 20));
    var source =
        new MarkerSource(
            table.markers(),
            page -> page,
            policy.limits(),
            new MarkerMemory(1 << 20, clock),
            Runnable::run,
            Sleeper::real,
            new Random(1));
    var skew = new ClockSkewMonitor(clock, clock::nanos, policy.maxClockSkew());
    var cache =
        new ShardCache(
            source,
            new CancelWatermark(table.markers(), clock, skew, policy, WatermarkLimit.none()),
            clock);
    var first = cache.get(Lane.ALL, new MarkerShard(0, 0));
    assertThat(cache.get(Lane.ALL, new MarkerShard(0, 0))).isSameAs(first);

    for (int second = 1; second <= ShardCache.MAX_SHARDS; second++) {
      cache.get(Lane.ALL, new MarkerShard(second, 0));
    }
    assertThat(cache.get(Lane.ALL, new MarkerShard(0, 0))).isNotSameAs(first);
  }
}
