package io.delayline.feature.backlog;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.SampleMessages;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.ReplicaLifecycle;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BacklogCounterTest {
  private static final Instant NOON = SampleMessages.NOON;
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final ManualClock clock = new ManualClock(NOON);
  private final TestTable table = new TestTable();
  private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
  private final BacklogCounter backlog = newCounter().withGauges(registry);

  private BacklogCounter newCounter() {
    var forecast = new ScalingForecast(Optional.empty(), 10_000, clock, new ReplicaLifecycle());
    return new BacklogCounter(table.backlog(), forecast, clock, clock::nanos);
  }

  private void accept(Duration delay) {
    backlog.accepted(
        SampleMessages.message(1, clock.instant().plus(delay), new byte[98])); // and key k1
  }

  private List<BacklogMinute> written() {
    return table.backlog().read(NOON.getEpochSecond(), Long.MAX_VALUE);
  }

  @Test
  void flushesASingleDistantCountAtOnceWithItsDueSecond() {
    accept(Duration.ofDays(3).plusSeconds(7));
    backlog.flushAndRefresh();
    assertThat(written())
        .containsExactly(new BacklogMinute(at(Duration.ofDays(3)), 1, 100, 1 << 7));
  }

  @Test
  void countsCancelsWithoutAWriteForEach() {
    Duration delay = Duration.ofDays(3);
    for (int i = 0; i < 1_000; i++) {
      accept(delay);
      if (i < 900) {
        backlog.cancelled(NOON.plus(delay));
      }
    }
    backlog.cancelled(NOON.plus(delay).plus(MINUTE)); // It names no message.
    backlog.flushAndRefresh();
    assertThat(table.calls(TableCall.ADD_BACKLOG)).isOne();
    assertThat(gauge(MeterNames.BACKLOG_RECORDS, "due", "7d")).isEqualTo(1_000);
    assertThat(gauge(MeterNames.BACKLOG_CANCELLED, "due", "7d")).isEqualTo(900);

    for (int repeat = 0; repeat < 900; repeat++) {
      backlog.cancelled(NOON.plus(delay));
    }
    backlog.close(MINUTE);
    assertThat(BacklogSummary.of(written(), NOON).amounts())
        .contains(new BacklogSummary.BucketTotal("7d", 1_000, 100_000, 1_000, 0));
  }

  @Test
  void flushesABatchWhenIntakePausesAndThenLimitsEarlyWrites() {
    acceptInDistantHours(1_500);
    backlog.flushAndRefresh();
    assertThat(table.calls(TableCall.ADD_BACKLOG)).isEqualTo(1);
    backlog.flushAndRefresh();
    assertThat(table.calls(TableCall.ADD_BACKLOG)).isEqualTo(1_000);
    clock.advance(Duration.ofSeconds(25));
    backlog.flushAndRefresh();
    assertThat(table.calls(TableCall.ADD_BACKLOG)).isEqualTo(1_005);
  }

  @Test
  void isExactHalfAMinuteAfterTheWritesStop() {
    acceptInDistantHours(5_000);
    backlog.flushAndRefresh();
    clock.advance(Duration.ofSeconds(30));
    backlog.flushAndRefresh();
    assertThat(written()).hasSize(5_000);
  }

  @Test
  void writesWithinTheBudgetWhileRecordsKeepArriving() {
    acceptInDistantHours(5_000);
    for (int second = 0; second < 300; second++) {
      if (second % 20 == 0) {
        accept(Duration.ofDays(30));
      }
      backlog.flushAndRefresh();
      clock.advance(Duration.ofSeconds(1));
    }
    assertThat(table.calls(TableCall.ADD_BACKLOG)).isLessThanOrEqualTo(1_000 + 300 / 5);
  }

  @Test
  void withoutBudgetFlushesNearCountsAfterAMinuteAndBatchesDistantOnes() {
    acceptInDistantHours(1_500);
    accept(Duration.ofMinutes(30));
    accept(Duration.ofHours(50));
    clock.advance(MINUTE);
    backlog.flushAndRefresh();
    long end = at(Duration.ofHours(50));
    assertThat(table.backlog().read(0, end))
        .containsExactly(new BacklogMinute(at(Duration.ofMinutes(30)), 1, 100, 1));
    accept(Duration.ofHours(50).minus(MINUTE));
    clock.advance(Duration.ofMinutes(29));
    backlog.flushAndRefresh();
    assertThat(table.backlog().read(end, end)).containsExactly(new BacklogMinute(end, 2, 200, 1));
    assertThat(table.calls(TableCall.ADD_BACKLOG))
        .as("two that were due, and one early write per call")
        .isEqualTo(4);
  }

  @Test
  void flushesADistantBurstAtOnceAlthoughOtherHoursUseTheEarlyWrites() {
    acceptInDistantHours(1_500);
    IntStream.range(0, 10_000).forEach(_ -> accept(Duration.ofDays(3)));
    backlog.flushAndRefresh();
    assertThat(written().getFirst())
        .isEqualTo(new BacklogMinute(at(Duration.ofDays(3)), 10_000, 1_000_000, 1));
  }

  private void acceptInDistantHours(int hours) {
    IntStream.range(0, hours).forEach(hour -> accept(Duration.ofDays(30).plusHours(hour)));
  }

  private static long at(Duration delay) {
    return NOON.plus(delay).getEpochSecond();
  }

  @Test
  void ignoresRecordsDueWithinAMinute() {
    accept(MINUTE);
    accept(Duration.ofSeconds(-5));
    backlog.close(MINUTE);
    assertThat(written()).isEmpty();
  }

  @Test
  void keepsCountsWhenFlushFails() {
    accept(Duration.ofMinutes(30));
    clock.advance(MINUTE);
    table.unavailable(true);
    backlog.flushAndRefresh();
    table.unavailable(false);
    clock.advance(MINUTE);
    backlog.flushAndRefresh();
    assertThat(written()).containsExactly(new BacklogMinute(at(Duration.ofMinutes(30)), 1, 100, 1));
  }

  @Test
  void flushesAllCountsOnClose() {
    accept(Duration.ofMinutes(30));
    accept(Duration.ofDays(300));
    backlog.close(MINUTE);
    assertThat(written()).hasSize(2);
  }

  @Test
  void publishesTotalsOfAllReplicas() {
    table.backlog().add(List.of(new BacklogMinute(at(Duration.ofMinutes(10)), 7, 700)));
    table.backlog().add(List.of(new BacklogMinute(at(Duration.ofDays(8)), 5, 500)));
    assertThat(gauge(MeterNames.BACKLOG_AS_OF)).isZero();
    backlog.flushAndRefresh();
    assertThat(gauge(MeterNames.BACKLOG_AS_OF)).isEqualTo(NOON.getEpochSecond());
    assertThat(gauge(MeterNames.BACKLOG_LAST)).isEqualTo(at(Duration.ofDays(8)));
    assertThat(gauge(MeterNames.BACKLOG_RECORDS, "due", "1m")).isZero();
    assertThat(gauge(MeterNames.BACKLOG_RECORDS, "due", "15m")).isEqualTo(7);
    assertThat(gauge(MeterNames.BACKLOG_BYTES, "due", "7d")).isEqualTo(700);
    assertThat(gauge(MeterNames.BACKLOG_RECORDS, "due", "later")).isEqualTo(5);
  }

  private long gauge(String name, String... tags) {
    return Math.round(registry.get(name).tags(tags).gauge().value());
  }

  @Test
  void proratesPartialMinutesAndExcludesPastOnes() {
    List<BacklogMinute> minutes =
        List.of(
            new BacklogMinute(at(Duration.ofMinutes(-1)), 1_000, 0),
            new BacklogMinute(at(Duration.ZERO), 60, 6_000),
            new BacklogMinute(at(MINUTE), 120, 0));
    BacklogSummary waiting = BacklogSummary.of(minutes, NOON.plusSeconds(15));
    assertThat(waiting.amounts().getFirst())
        .isEqualTo(new BacklogSummary.BucketTotal("1m", 45 + 30, 4_500, 0));
    assertThat(waiting.amounts().get(1).records()).isEqualTo(45 + 120);
    assertThat(waiting.last()).contains(NOON.plus(MINUTE));
    assertThat(BacklogSummary.of(minutes, NOON.plusSeconds(120)).last()).isEmpty();
  }
}
