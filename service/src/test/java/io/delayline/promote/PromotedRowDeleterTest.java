package io.delayline.promote;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCounts;
import io.delayline.codec.SampleMessages;
import io.delayline.park.FakeParkedStore.ParkedStoreCall;
import io.delayline.park.ParkedRow;
import io.delayline.park.RowKey;
import io.delayline.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class PromotedRowDeleterTest {
  private final PromoteFixture fixture = new PromoteFixture();

  private List<DecodedRow> parked(int count) {
    return LongStream.range(0, count)
        .mapToObj(i -> inspected(fixture.park(i, 60_000 + i), 1))
        .toList();
  }

  private static DecodedRow inspected(ParkedRow row, int records) {
    return new DecodedRow(row.rowKey(), row.bundle(), row.due(), records, BundleCounts.NONE);
  }

  private void deleteAll() {
    while (fixture.deleter.runOnce()) {
      // Runs until no deletes are pending.
    }
  }

  @Test
  void deletesInCallsOfTwentyFive() {
    fixture.deleter.schedule(parked(60), List.of());
    deleteAll();
    assertThat(fixture.store.size()).isZero();
    assertThat(fixture.store.calls(ParkedStoreCall.DELETE)).isEqualTo(3);
    assertThat(fixture.counter(MeterNames.ROWS_REMOVED)).isEqualTo(60);
    assertThat(fixture.deleter.runOnce()).isFalse();
    assertThat(fixture.store.calls(ParkedStoreCall.DELETE)).as("no empty call").isEqualTo(3);
  }

  @Test
  void deletesNothingWhenDisabled() {
    PromotedRowDeleter idle =
        new PromotedRowDeleter(fixture.store, fixture.rateLimiter, fixture.metrics, false);
    idle.schedule(parked(3), List.of(new RowKey(fixture.key(0), "a")));
    assertThat(idle.runOnce()).isFalse();
    assertThat(fixture.store.size()).isEqualTo(3);
  }

  @Test
  void respectsRateLimit() {
    fixture.deleter.schedule(parked(3), List.of());
    assertThat(fixture.rateLimiter.tryAcquire(40_000)).isTrue();
    assertThat(fixture.deleter.runOnce()).isFalse();
    fixture.advance(Duration.ofSeconds(1));
    assertThat(fixture.deleter.runOnce()).isTrue();
    assertThat(fixture.store.size()).isZero();
  }

  @Test
  void leavesFailedDeletesToTtlAndLowersRate() {
    fixture.deleter.schedule(parked(4), List.of());
    fixture.store.fail(ParkedStoreCall.DELETE, CallFault.PARTLY_REFUSED);
    deleteAll();
    assertThat(fixture.store.size()).isEqualTo(2);
    assertThat(fixture.store.calls(ParkedStoreCall.DELETE)).isEqualTo(1);
    assertThat(fixture.counter(MeterNames.ROWS_REMOVED)).isEqualTo(2);
    assertThat(fixture.counter(MeterNames.ROWS_LEFT)).isEqualTo(2);
    double slow = fixture.rateLimiter.rate();
    assertThat(slow).isLessThan(40_000);

    fixture.advance(Duration.ofMinutes(1));
    assertThat(fixture.rateLimiter.rate()).as("unchanged while idle").isEqualTo(slow);
    fixture.deleter.schedule(parked(1), List.of());
    deleteAll();
    assertThat(fixture.rateLimiter.rate()).isGreaterThan(slow);
  }

  @Test
  void keepsRowsOfNewerVersion() {
    ParkedRow newer = fixture.park(1, 60_000);
    fixture.deleter.schedule(List.of(inspected(newer, 0)), List.of());
    assertThat(fixture.deleter.runOnce()).isFalse();
    assertThat(fixture.store.size()).isEqualTo(1);
  }

  @Test
  void neverRepeatsKeyInBatch() {
    List<DecodedRow> rows = parked(2);
    fixture.deleter.schedule(rows, List.of());
    fixture.deleter.schedule(rows, List.of());
    deleteAll();
    assertThat(fixture.store.size()).isZero();
  }

  @Test
  void deletesDeadLetteredRows() {
    ParkedRow row =
        fixture.park(SampleMessages.message(1, SampleMessages.NOON.plusSeconds(60), 10));
    fixture.deleter.schedule(List.of(), List.of(row.rowKey()));
    assertThat(fixture.deleter.runOnce()).isTrue();
    assertThat(fixture.store.size()).isZero();
  }
}
