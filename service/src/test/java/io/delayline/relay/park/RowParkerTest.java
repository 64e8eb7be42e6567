package io.delayline.relay.park;

import static io.delayline.relay.park.ParkFixture.dueIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.model.Bundle;
import io.delayline.model.DelayIdBloomFilter;
import io.delayline.model.ObjectRange;
import io.delayline.model.SendOutcome;
import io.delayline.model.SliceReference;
import io.delayline.relay.RelayListener;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RowParkerTest {
  private final ParkFixture fixture = new ParkFixture();

  @Test
  void parksRowsDueBeyondShortDelayLimit() {
    assertThat(fixture.parker.park(fixture.anHourAhead(3)))
        .hasSize(3)
        .containsOnly(SendOutcome.ACKNOWLEDGED);

    assertThat(fixture.parked()).containsExactly(0L, 1L, 2L);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.rowsWritten()).isEqualTo(3);
    assertThat(fixture.overflowed()).isZero();
  }

  @Test
  void overflowsUnprocessedRowsAndLowersRate() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.PARTLY_REFUSED);
    assertThat(fixture.parker.park(fixture.anHourAhead(4)))
        .hasSize(4)
        .containsOnly(SendOutcome.ACKNOWLEDGED);

    assertThat(fixture.parked()).containsExactly(0L, 2L);
    assertThat(fixture.queued()).containsExactly(1L, 3L);
    assertThat(fixture.overflowed()).isEqualTo(2);
    assertThat(fixture.overflows).hasValue(2);
    assertThat(fixture.rowsWritten()).isEqualTo(2);
    assertThat(fixture.rateLimiter.rate()).isLessThan(AdaptiveRateLimiter.MAX_RATE);
  }

  @Test
  void raisesRateOnlyAfterSuccess() {
    fixture.table.fail(
        TableCall.PUT_ROWS,
        Collections.nCopies(20, CallFault.LOST_REQUEST).toArray(CallFault[]::new));
    double slowest = AdaptiveRateLimiter.MAX_RATE;
    for (int second = 0; second < 20; second++) {
      fixture.parker.park(fixture.anHourAhead(1));
      assertThat(fixture.rateLimiter.rate()).as("after %d s", second).isLessThanOrEqualTo(slowest);
      slowest = fixture.rateLimiter.rate();
      fixture.clock.advance(Duration.ofSeconds(1));
    }
    assertThat(slowest).isLessThan(AdaptiveRateLimiter.MAX_RATE / 100);

    fixture.table.heal();
    fixture.parker.park(fixture.anHourAhead(1));
    assertThat(fixture.rateLimiter.rate()).isGreaterThan(slowest);
  }

  @Test
  void returnsRetriableIfTableAndQueueThrottle() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.THROTTLED);
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.THROTTLED);

    assertThat(fixture.parker.park(fixture.anHourAhead(1)))
        .singleElement()
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
    assertThat(fixture.overflowed()).isZero();
  }

  @Test
  void enqueuesRowThatNoLongerNeedsParking() {
    ParkedRow row = fixture.row(dueIn(1, Duration.ofMinutes(16)));
    fixture.clock.advance(Duration.ofMinutes(1));

    assertThat(fixture.parker.park(List.of(row))).containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.table.calls(TableCall.PUT_ROWS)).isZero();
    assertThat(fixture.queued()).containsExactly(1L);
    assertThat(fixture.overflowed()).as("a short delay is not an overflow").isZero();
  }

  /** A recovery looks for a queued slice only among the messages of its row's window. */
  @ParameterizedTest
  @CsvSource({"4, 0", "60, 1"})
  void notesAQueuedSliceAsOverflowIfItReachesBeyondItsWindow(int spanMinutes, int overflows) {
    ParkedRow row = fixture.row(dueIn(1, Duration.ofMinutes(16)));
    var slice =
        new SliceReference(
            new ObjectRange("bucket", "1d/" + "0".repeat(32), 0, 500),
            "0".repeat(32),
            row.due(),
            row.due().plus(Duration.ofMinutes(spanMinutes)),
            2,
            500,
            DelayIdBloomFilter.MATCH_ALL);
    Bundle reference = SliceReferenceCodec.encode(List.of(slice));
    fixture.clock.advance(Duration.ofMinutes(2));

    assertThat(
            fixture.parker.park(
                List.of(
                    new ParkedRow(
                        row.key(),
                        row.sortKey(),
                        row.due(),
                        2,
                        reference,
                        row.expiresAt(),
                        row.stamp()))))
        .containsExactly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.overflows).hasValue(overflows);
  }

  @Test
  void overflowsUntilCheckpointIsRead() {
    var parker =
        new RowParker(
            fixture.table.rows(),
            fixture.table.checkpoints(),
            fixture.rateLimiter,
            new ShardCountCache(),
            fixture.rollback,
            fixture.writer,
            fixture.clock,
            fixture.limits,
            new ParkMetrics(fixture.registry, RelayListener.NONE),
            () -> {});
    assertThat(parker.park(fixture.anHourAhead(2))).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.table.calls(TableCall.PUT_ROWS)).isZero();
    assertThat(fixture.queue.size()).isEqualTo(2);
  }

  @Test
  void overflowsAboveRateLimitWithoutWriting() {
    assertThat(fixture.rateLimiter.tryAcquire((int) AdaptiveRateLimiter.MAX_RATE)).isTrue();
    assertThat(fixture.parker.park(fixture.anHourAhead(2))).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.table.calls(TableCall.PUT_ROWS)).isZero();
    assertThat(fixture.overflowed()).isEqualTo(2);
  }

  @Test
  void rollsBackUnknownWriteAfterEnqueuing() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_RESPONSE);
    assertThat(fixture.parker.park(fixture.anHourAhead(2))).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.queued()).containsExactly(0L, 1L);
    assertThat(fixture.table.contents().rowCount()).as("rollback is asynchronous").isEqualTo(2);
    fixture.runRollbacks();
    assertThat(fixture.table.contents().rowCount()).isZero();
  }

  @Test
  void outcomeIsUnknownIfWriteIsUnknownAndSendFails() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_RESPONSE);
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.THROTTLED);

    assertThat(fixture.parker.park(fixture.anHourAhead(1))).allMatch(ParkFixture::isUnknown);
    assertThat(fixture.table.contents().rowCount())
        .as("the row stays until SQS has the bundle")
        .isEqualTo(1);
  }

  @Test
  void rollsBackUnknownWriteThatSqsPermanentlyRejects() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_RESPONSE);
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.PARTLY_REJECTED);

    List<SendOutcome> outcomes = fixture.parker.park(fixture.anHourAhead(2));
    assertThat(outcomes.getFirst()).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.getLast()).isInstanceOf(SendOutcome.PermanentFailure.class);
    fixture.runRollbacks();
    assertThat(fixture.table.contents().rowCount())
        .as("the caller handles the rejected bundle")
        .isZero();
  }

  @Test
  void doesNotEnqueueRowThatTablePermanentlyRejects() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.PARTLY_REJECTED);
    List<SendOutcome> outcomes = fixture.parker.park(fixture.anHourAhead(3));
    assertThat(outcomes.get(0)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.get(1)).isInstanceOf(SendOutcome.PermanentFailure.class);
    assertThat(outcomes.get(2)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.parked()).containsExactly(0L, 2L);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void probesWithOneRowAfterTimeout() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_REQUEST, CallFault.LOST_REQUEST);
    fixture.parker.park(fixture.anHourAhead(10));
    fixture.parker.park(fixture.anHourAhead(10));
    fixture.runRollbacks();
    assertThat(fixture.table.calls(TableCall.ROLL_BACK_ROW))
        .as("ten, then the probe")
        .isEqualTo(11);

    fixture.parker.park(fixture.anHourAhead(10));
    assertThat(fixture.parked()).as("the probe").containsExactly(0L);

    fixture.parker.park(fixture.anHourAhead(10));
    assertThat(fixture.table.contents().rowCount()).isEqualTo(10);
  }

  @Test
  void aHandoverSendsOnlyTheRowsThatMayBeInTheTable() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_REQUEST, CallFault.LOST_REQUEST);
    fixture.parker.park(fixture.anHourAhead(1));
    fixture.queue.purge();

    List<SendOutcome> outcomes = fixture.parker.park(fixture.anHourAhead(5), () -> false);

    assertThat(fixture.queued()).as("the probe").containsExactly(0L);
    assertThat(outcomes.subList(1, 5))
        .containsOnly(SendOutcome.notApplied("the partition is revoked"));
  }

  @Test
  void anErrorDuringTheProbeDoesNotEndParking() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_REQUEST);
    fixture.parker.park(fixture.anHourAhead(1));
    fixture.table.during(
        TableCall.PUT_ROWS,
        () -> {
          throw new StackOverflowError();
        });
    assertThatThrownBy(() -> fixture.parker.park(fixture.anHourAhead(1)))
        .isInstanceOf(StackOverflowError.class);

    fixture.table.during(TableCall.PUT_ROWS, () -> {});
    fixture.parker.park(fixture.anHourAhead(1));
    assertThat(fixture.parked()).containsExactly(0L);
  }

  @Test
  void throttlingDoesNotOpenCircuitBreaker() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.THROTTLED);
    fixture.parker.park(fixture.anHourAhead(10));
    fixture.parker.park(fixture.anHourAhead(10));
    assertThat(fixture.table.contents().rowCount()).isEqualTo(10);
  }

  @Test
  void overflowBypassesTable() {
    assertThat(fixture.parker.overflow(fixture.anHourAhead(2)))
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.queue.size()).isEqualTo(2);
    assertThat(fixture.table.calls(TableCall.PUT_ROWS)).isZero();
    assertThat(fixture.overflowed()).isEqualTo(2);
  }

  @Test
  void splitsByCountAndByBytes() {
    assertThat(fixture.parker.batches(fixture.anHourAhead(60)))
        .extracting(List::size)
        .containsExactly(25, 25, 10);
    List<ParkedRow> large = new ArrayList<>();
    for (int i = 0; i < 25; i++) {
      large.add(rowOf(i, 850_000));
    }
    assertThat(fixture.parker.batches(large)).extracting(List::size).containsExactly(18, 7);
  }

  private ParkedRow rowOf(int second, int bytes) {
    ParkedRow row = fixture.row(dueIn(second, Duration.ofHours(1).plusSeconds(second)));
    var bundle = new Bundle(new byte[bytes]);
    return new ParkedRow(row.key(), row.sortKey(), row.due(), 1, bundle, row.expiresAt(), 1);
  }

  @Test
  void splitsBatchAtDuplicateKey() {
    ParkedRow one = fixture.row(dueIn(1, Duration.ofHours(1)));
    ParkedRow again = fixture.row(dueIn(1, Duration.ofHours(1)));
    ParkedRow other = fixture.row(dueIn(2, Duration.ofHours(1)));
    assertThat(again.rowKey()).isEqualTo(one.rowKey());

    List<List<ParkedRow>> batches = fixture.parker.batches(List.of(one, other, again, other));
    assertThat(batches).containsExactly(List.of(one, other), List.of(again, other));
    batches.forEach(
        batch -> assertThat(fixture.parker.park(batch)).containsOnly(SendOutcome.ACKNOWLEDGED));
    assertThat(fixture.parked()).containsExactly(1L, 2L);
  }

  @Test
  void treatsStoreExceptionAsUnknownOutcome() {
    List<ParkedRow> rows = fixture.anHourAhead(2);
    InvocationHandler writeThenThrow =
        (_, _, _) -> {
          fixture.table.rows().put(rows);
          throw new IllegalStateException("simulated contract violation");
        };
    var breaking =
        (ParkedStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {ParkedStore.class}, writeThenThrow);

    assertThat(fixture.parkerFor(breaking).park(rows)).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.queue.size()).isEqualTo(2);
    assertThat(fixture.parked()).hasSize(2);
    fixture.runRollbacks();
    assertThat(fixture.table.calls(TableCall.ROLL_BACK_ROW)).isEqualTo(2);
    assertThat(fixture.parked()).isEmpty();
  }
}
