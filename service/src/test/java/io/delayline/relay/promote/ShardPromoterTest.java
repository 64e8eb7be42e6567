package io.delayline.relay.promote;

import static io.delayline.relay.promote.PromoteFixture.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.SampleMessages;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.promote.TickMessage.Assignment;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.Allocations;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ShardPromoterTest {
  private final PromoteFixture fixture = new PromoteFixture();

  private void moveCursorElsewhere() {
    fixture.table.checkpoints().moveCursor(0, fixture.cursor(), Cursor.at(NOON + 500));
  }

  @Test
  void promotesOnlyRowsBelowFrontier() throws Exception {
    fixture.park(1, 0);
    fixture.park(2, 899_999);
    fixture.park(3, 900_000);
    fixture.frontier(900);
    assertThat(fixture.promote()).isTrue();

    assertThat(fixture.queued()).containsExactly(1L, 2L);
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON + 900));
    assertThat(fixture.counter(MeterNames.ROWS_PROMOTED)).isEqualTo(2);
    assertThat(fixture.counter(MeterNames.RECORDS_PROMOTED)).isEqualTo(2);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).as("no duplicates").hasSize(2);
  }

  @Test
  void promotesLargeRecordsWithoutDecodingOrJoiningThem() throws Exception {
    int size = 9_000_000;
    fixture.park(0, 0);
    fixture.frontier(1);
    fixture.promote(); // loads the classes
    fixture.park(SampleMessages.message(1, SampleMessages.NOON.plusSeconds(1), new byte[size]));
    fixture.park(SampleMessages.message(2, SampleMessages.NOON.plusSeconds(1), new byte[size]));
    fixture.frontier(2);

    assertThat(Allocations.of(fixture::promote)).isLessThan(size);
    assertThat(fixture.queued()).containsExactlyInAnyOrder(0L, 1L, 2L);
  }

  @Test
  void computesDelayAtSendTime() throws Exception {
    fixture.park(1, 600_000);
    fixture.frontier(900);
    fixture.advance(Duration.ofSeconds(100));
    fixture.promote();
    fixture.advance(Duration.ofSeconds(497));
    assertThat(fixture.queue.visible()).isZero();
    fixture.advance(Duration.ofSeconds(1));
    assertThat(fixture.queue.visible()).as("visible one lead time before it is due").isEqualTo(1);
  }

  @Test
  void paginatesWithinOneSecond() throws Exception {
    fixture.table.pageItems(2);
    for (int i = 0; i < 7; i++) {
      fixture.park(i, 60_000);
    }
    fixture.frontier(61);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).containsExactlyInAnyOrder(0L, 1L, 2L, 3L, 4L, 5L, 6L);
  }

  @Test
  void movesCursorInBoundedStepsWithinOneSecond() throws Exception {
    fixture.table.pageItems(30);
    LongStream.range(0, 1_000).forEach(i -> fixture.park(i, 60_000));
    fixture.frontier(61);
    int moves = fixture.table.calls(TableCall.MOVE_CURSOR);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.table.calls(TableCall.MOVE_CURSOR) - moves).isGreaterThanOrEqualTo(8);
    assertThat(fixture.queued()).hasSize(1_000).doesNotHaveDuplicates();
  }

  @Test
  void crossesEmptyRangeWithoutSendsInOneCursorMove() throws Exception {
    fixture.frontier(900);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queue.calls(FakeDelayQueue.QueueCall.SEND)).isZero();
    assertThat(fixture.table.calls(TableCall.READ_ROWS)).isEqualTo(900);
    assertThat(fixture.table.calls(TableCall.MOVE_CURSOR)).isEqualTo(1);
  }

  @Test
  void catchesUpOldestFirstAfterOutage() throws Exception {
    for (int hour = 0; hour < 3; hour++) {
      fixture.park(hour, Duration.ofHours(hour).toMillis());
    }
    fixture.advance(Duration.ofHours(3));
    fixture.frontier(3 * 3_600 + 900);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).containsExactly(0L, 1L, 2L);
    assertThat(fixture.queue.visible()).as("overdue: at once").isEqualTo(3);
  }

  @Test
  void duplicatesAtMostOnePageAfterLosingLease() throws Exception {
    LongStream.range(0, 250).forEach(i -> fixture.park(i, 1_000 * i));
    fixture.frontier(900);
    fixture.queue.afterSend(() -> {
      if (fixture.queue.size() > 100) {
        fixture.advance(PromoteFixture.VISIBILITY);
      }
    });
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.cursor()).as("one page").isEqualTo(Cursor.at(NOON + 100));

    fixture.queue.afterSend(() -> {});
    fixture.received().release(Duration.ZERO);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued().stream().distinct()).as("none is lost").hasSize(250);
    assertThat(fixture.queued()).as("at most one page is duplicated").hasSizeLessThanOrEqualTo(350);
  }

  @Test
  void makesProgressWhenNoLeaseLastsForAFullPage() throws Exception {
    LongStream.range(0, 250).forEach(i -> fixture.park(i, 1_000 * i));
    fixture.frontier(900);
    fixture.lease().release(Duration.ZERO);
    Duration visibility = PromoteFixture.VISIBILITY;
    var redelivered = fixture.ticks.receive(Duration.ofSeconds(1), visibility).orElseThrow();
    var endsAfter50Reads =
        new TickLease.TickLeasePolicy(
            visibility,
            fixture.clock::nanos,
            fixture.skewMonitor,
            () -> fixture.table.itemsRead(TableCall.READ_ROWS) >= 50);
    var lease =
        new TickLease(
            fixture.ticks, redelivered, endsAfter50Reads, fixture.clock.nanos(), visibility);

    assertThat(fixture.promoter.promote(new TickMessage.Assignment(fixture.now(), 0), lease))
        .isFalse();
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON + 16));
    assertThat(fixture.queued()).hasSize(16);
  }

  /** Reading full pages for 32 seconds at once could exhaust the heap. */
  @Test
  void readsAheadAtMostOneRowPerSecond() throws Exception {
    LongStream.range(0, 120).forEach(i -> fixture.park(i, 41_000 + 1_000 * (i / 3)));
    fixture.frontier(90);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).hasSize(120);
    assertThat(fixture.table.itemsRead(TableCall.READ_ROWS)).isLessThanOrEqualTo(120 + 32);
  }

  @Test
  void stopsIfAnotherPromoterMovedCursor() throws Exception {
    fixture.park(1, 60_000);
    fixture.park(2, 700_000);
    fixture.frontier(900);
    fixture.queue.afterSend(this::moveCursorElsewhere);
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON + 500));
    fixture.advance(PromoteFixture.RETENTION);
    assertThat(fixture.deleter.runOnce()).as("no row is deleted").isFalse();
  }

  @Test
  void readsCursorBackAfterUnknownMove() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(61);
    fixture.table.fail(
        TableCall.MOVE_CURSOR,
        CallFault.LOST_REQUEST,
        CallFault.THROTTLED,
        CallFault.LOST_RESPONSE);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).as("sent once").containsExactly(1L);
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON + 61));
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void stopsIfOvertakenDuringUnknownMove() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    fixture.queue.afterSend(() -> {
      moveCursorElsewhere();
      fixture.table.fail(TableCall.MOVE_CURSOR, CallFault.LOST_REQUEST);
    });
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON + 500));
    fixture.advance(PromoteFixture.RETENTION);
    assertThat(fixture.deleter.runOnce()).as("no row is deleted").isFalse();
  }

  @Test
  void stopsAtTimeLimitAndResumesWithNextAssignment() throws Exception {
    LongStream.range(0, 300).forEach(i -> fixture.park(i, 1_000 * i));
    fixture.frontier(900);
    fixture.queue.afterSend(() -> fixture.advance(Duration.ofSeconds(7)));
    assertThat(fixture.promote()).as("the assignment is complete").isTrue();
    assertThat(fixture.cursor().second()).isBetween(NOON + 1, NOON + 299);

    fixture.queue.afterSend(() -> {});
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).hasSize(300).doesNotHaveDuplicates();
  }

  @Test
  void discardsUnknownShardAndFailsIfFrontierIsUnreadable() throws Exception {
    TickLease lease = fixture.lease();
    assertThat(fixture.promoter.promote(new Assignment(SampleMessages.NOON, 99), lease)).isTrue();
    lease.complete();
    fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED);
    assertThatThrownBy(fixture::promote).isInstanceOf(ServiceUnavailableException.class);
  }

  @Test
  void keepsCursorIfReadFails() {
    fixture.park(1, 60_000);
    fixture.frontier(61);
    fixture.table.fail(TableCall.READ_ROWS, CallFault.THROTTLED);
    assertThatThrownBy(fixture::promote).isInstanceOf(ServiceUnavailableException.class);
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON));
  }

  @Test
  void promotesNothingDuringClockSkew() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(61);
    fixture.clock.step(Duration.ofMinutes(10));
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void deletesPromotedRowsInBackground() throws Exception {
    fixture.park(1, 0);
    fixture.park(2, 900_000);
    fixture.frontier(900);
    fixture.promote();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(2);
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowKeys()).containsExactly(fixture.key(900));
  }

  @Test
  void neverPromotesUndeletedRowAgain() throws Exception {
    fixture.park(1, 0);
    fixture.frontier(900);
    fixture.promote();
    fixture.table.fail(TableCall.DELETE_ROWS, CallFault.THROTTLED);
    fixture.deleteAfterRetention();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(1);
    fixture.advance(Duration.ofDays(9));
    fixture.frontier(9 * 86_400);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).isEqualTo(List.of(1L));
  }
}
