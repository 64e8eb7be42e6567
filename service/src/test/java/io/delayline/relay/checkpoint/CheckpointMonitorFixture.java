package io.delayline.relay.checkpoint;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.SampleMessages;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;

/** A monitor over a fake store, just after noon and before its first check. */
final class CheckpointMonitorFixture {
  static final Duration PERIOD = Duration.ofMinutes(1);
  static final Duration SHORT_DELAY_MAX = Duration.ofMinutes(15);
  static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(2);

  final ManualClock clock = new ManualClock(SampleMessages.NOON.plusMillis(700));
  final ClockSkewMonitor skewMonitor = new ClockSkewMonitor(clock, clock::nanos, MAX_CLOCK_SKEW);
  final TestTable table = new TestTable();
  final ShardCountCache shards = new ShardCountCache();
  final FakeSleeper sleeper = new FakeSleeper(clock);
  final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  final CheckpointMonitor monitor = monitorFor(table.checkpoints());

  CheckpointMonitor monitorFor(CheckpointStore other) {
    return new CheckpointMonitor(
            other,
            shards,
            clock,
            skewMonitor,
            PERIOD,
            SHORT_DELAY_MAX,
            MAX_CLOCK_SKEW,
            () -> {},
            sleeper)
        .withGauges(registry);
  }

  void observeAwsTime(Instant date) {
    skewMonitor.observe(date, skewMonitor.begin());
  }

  void confirmClock() {
    observeAwsTime(clock.instant());
  }

  void cursors(int number, Cursor at) {
    for (int shard = 0; shard < number; shard++) {
      table.checkpoints().createCursor(shard, at);
    }
  }

  /** Runs the monitor until it has read the frontier this many more times. */
  void runChecks(int times) throws InterruptedException {
    runChecks(monitor, times);
  }

  void runChecks(CheckpointMonitor target, int times) throws InterruptedException {
    int wanted = table.calls(TableCall.READ_FRONTIER) + times;
    while (table.calls(TableCall.READ_FRONTIER) < wanted) {
      target.runOnce();
    }
  }

  double gauge(String name) {
    return registry.get(name).gauge().value();
  }
}
