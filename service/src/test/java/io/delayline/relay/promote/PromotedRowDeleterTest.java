package io.delayline.relay.promote;

import static io.delayline.relay.promote.PromoteFixture.NOON;
import static io.delayline.relay.promote.PromoteFixture.RETENTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.BundleCounts;
import io.delayline.model.Bundle;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.park.ParkedRow;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.RowKey;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromotedRowDeleterTest {
  private static final Cursor START = Cursor.at(NOON);

  private final PromoteFixture fixture = new PromoteFixture();

  /** Parks rows in one partition, and returns them in the order of their keys. */
  private List<DecodedRow> parked(int count) {
    return LongStream.range(0, count)
        .mapToObj(i -> inspected(fixture.park(i, 60_000 + i)))
        .sorted(Comparator.comparing(row -> row.key().sortKey()))
        .toList();
  }

  private static DecodedRow inspected(ParkedRow row) {
    return new DecodedRow(row.rowKey(), row.bundle(), row.due(), 1, BundleCounts.NONE);
  }

  private void schedule(List<DecodedRow> rows) {
    fixture.deleter.schedule(START, rows, List.of());
  }

  private List<String> storedSortKeys() {
    return fixture.table.contents().rows(fixture.key(60)).stream()
        .map(StoredItem::sortKey)
        .toList();
  }

  private static List<String> sortKeys(List<DecodedRow> rows) {
    return rows.stream().map(row -> row.key().sortKey()).toList();
  }

  @Test
  void makesNoCallUntilTheRetentionHasPassed() {
    schedule(parked(3));
    fixture.advance(RETENTION.minusMillis(1));
    assertThat(fixture.deleter.runOnce()).isFalse();
    assertThat(fixture.table.calls(TableCall.READ_ROWS)).isZero();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(3);

    fixture.advance(Duration.ofMillis(1));
    fixture.deleteDueRows();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void ignoresAStepOfTheWallClock() {
    schedule(parked(3));
    fixture.clock.step(RETENTION.multipliedBy(2));
    assertThat(fixture.deleter.runOnce()).isFalse();
  }

  @Test
  void queriesEachPartitionOnceAndDeletesInCallsOfTwentyFive() {
    schedule(LongStream.range(0, 60).mapToObj(i -> inspected(fixture.park(i, i * 1_000))).toList());
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowCount()).isZero();
    assertThat(fixture.counter(MeterNames.ROWS_REMOVED)).isEqualTo(60);
    assertThat(fixture.deleter.runOnce()).isFalse();
    assertThat(fixture.table.calls(TableCall.READ_ROWS)).isEqualTo(60);
    assertThat(fixture.table.calls(TableCall.DELETE_ROWS)).isEqualTo(3);
  }

  /** The rows before belong to another replica, and the cursor may not have passed those after. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 100})
  void deletesOnlyItsOwnPartOfAPartition(int pageRows) {
    List<DecodedRow> rows = parked(9);
    fixture.table.pageItems(pageRows);
    var from = new Cursor(NOON + 60, rows.get(1).key().sortKey());
    fixture.deleter.schedule(from, rows.subList(2, 7), List.of());
    fixture.deleteAfterRetention();
    assertThat(storedSortKeys())
        .isEqualTo(sortKeys(List.of(rows.get(0), rows.get(1), rows.get(7), rows.get(8))));
  }

  @Test
  void startsALaterPartitionAtItsFirstRow() {
    fixture.deleter.schedule(new Cursor(NOON + 59, "zzz"), parked(2), List.of());
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void keepsEachPartOfAPartitionForItsOwnRetention() {
    List<DecodedRow> rows = parked(4);
    schedule(rows.subList(0, 2));
    fixture.advance(Duration.ofMinutes(1));
    var from = new Cursor(NOON + 60, rows.get(1).key().sortKey());
    fixture.deleter.schedule(from, rows.subList(2, 4), List.of());

    fixture.advance(RETENTION.minusMinutes(1));
    fixture.deleteDueRows();
    assertThat(storedSortKeys()).isEqualTo(sortKeys(rows.subList(2, 4)));
    fixture.advance(Duration.ofMinutes(1));
    fixture.deleteDueRows();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void leavesFurtherRowsToTtlWhenItIsFull() {
    List<DecodedRow> first = List.of(inspected(fixture.park(9, 0)));
    for (int i = 0; i < PromotedRowDeleter.MAX_RANGES; i++) {
      schedule(first);
    }
    schedule(parked(3));
    assertThat(fixture.deleter.runOnce()).as("nothing is deleted early").isFalse();
    assertThat(fixture.counter(MeterNames.ROWS_LEFT)).isEqualTo(3);

    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowKeys()).containsExactly(fixture.key(60));
  }

  @Test
  void deletesNothingWhenDisabled() {
    var idle =
        new PromotedRowDeleter(
            fixture.table.rows(),
            fixture.rateLimiter,
            fixture.metrics,
            fixture.clock::nanos,
            RETENTION,
            false);
    idle.schedule(START, parked(3), List.of(new RowKey(fixture.key(61), "a")));
    fixture.advance(RETENTION);
    assertThat(idle.runOnce()).isFalse();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(3);
  }

  @Test
  void rateLimitHoldsBackDeletesAndFurtherQueries() {
    schedule(parked(25));
    schedule(List.of(inspected(fixture.park(99, 61_000))));
    fixture.advance(RETENTION);
    assertThat(fixture.rateLimiter.tryAcquire(40_000)).isTrue();
    fixture.deleteDueRows();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(26);
    assertThat(fixture.table.calls(TableCall.READ_ROWS)).isEqualTo(1);

    fixture.advance(Duration.ofSeconds(1));
    fixture.deleteDueRows();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void leavesFailedDeletesToTtlAndLowersRate() {
    schedule(parked(4));
    fixture.table.fail(TableCall.DELETE_ROWS, CallFault.PARTLY_REFUSED);
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(2);
    assertThat(fixture.table.calls(TableCall.DELETE_ROWS)).isEqualTo(1);
    assertThat(fixture.counter(MeterNames.ROWS_REMOVED)).isEqualTo(2);
    assertThat(fixture.counter(MeterNames.ROWS_LEFT)).isEqualTo(2);
    double slow = fixture.rateLimiter.rate();
    assertThat(slow).isLessThan(40_000);

    fixture.advance(Duration.ofMinutes(1));
    assertThat(fixture.rateLimiter.rate()).as("unchanged while idle").isEqualTo(slow);
    schedule(parked(1));
    fixture.deleteAfterRetention();
    assertThat(fixture.rateLimiter.rate()).isGreaterThan(slow);
  }

  @Test
  void leavesRowsToTtlIfTheirQueryFails() {
    schedule(parked(4));
    schedule(List.of(inspected(fixture.park(9, 61_000))));
    fixture.table.fail(TableCall.READ_ROWS, CallFault.THROTTLED);
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowKeys()).containsExactly(fixture.key(60));
    assertThat(fixture.counter(MeterNames.ROWS_LEFT)).isEqualTo(4);
    assertThat(fixture.counter(MeterNames.ROWS_REMOVED)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(bytes = {Bundle.REFERENCE_VERSION, Bundle.LAST_VERSION})
  void keepsSliceReferencesAndRowsOfANewerVersion(byte version) {
    ParkedRow row = fixture.park(1, 60_000);
    var bundle = new Bundle(new byte[] {version, 1});
    var kept = new ParkedRow(row.key(), "a", row.due(), 1, bundle, row.expiresAt(), 1);
    fixture.table.rows().put(List.of(kept));
    schedule(List.of(inspected(kept)));
    fixture.deleteAfterRetention();
    assertThat(fixture.table.calls(TableCall.READ_ROWS)).as("no query for it alone").isZero();

    schedule(List.of(inspected(kept), inspected(row)));
    fixture.deleteAfterRetention();
    assertThat(storedSortKeys()).containsExactly("a");
  }

  @Test
  void neverRepeatsKeyInBatch() {
    List<DecodedRow> rows = parked(2);
    schedule(rows);
    schedule(rows);
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void deletesDeadLetteredRows() {
    fixture.deleter.schedule(START, List.of(), List.of(fixture.park(1, 60_000).rowKey()));
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }
}
