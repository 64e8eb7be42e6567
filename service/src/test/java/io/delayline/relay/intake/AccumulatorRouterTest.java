package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.model.SourcePartition;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Parking, overflow, and the isolation of short delays from a slow table. */
@Timeout(120)
class AccumulatorRouterTest {
  private static final SourcePartition ZERO = IntakeLoopFixture.ZERO;
  private static final long HOUR = 3_600_000;

  private final IntakeLoopFixture fixture = new IntakeLoopFixture();

  private void writeAnHourAhead(int count) {
    for (int i = 0; i < count; i++) {
      fixture.write(ZERO, "orders", HOUR + 1_000L * i);
    }
  }

  private void assertNothingInFlight() {
    assertThat(fixture.slots.records()).isZero();
    assertThat(fixture.slots.bytes()).isZero();
    assertThat(fixture.budget.records()).isZero();
    assertThat(fixture.budget.bytes()).isZero();
  }

  private long committed() {
    fixture.commit();
    return fixture.delayTopics.committed(ZERO);
  }

  @Test
  void holdsSlotsUntilRowsAreWritten() {
    writeAnHourAhead(30);
    fixture.intake.runOnce();
    assertThat(fixture.slots.records()).isEqualTo(30);
    fixture.calls.runAll();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(30);
    assertThat(fixture.table.calls(TableCall.PUT_ROWS)).isEqualTo(2);
    assertNothingInFlight();
    assertThat(committed()).isEqualTo(30);
  }

  @Test
  void hugeRecordsForTheQueueDoNotLinger() {
    var lingering = new IntakeLoopFixture(100_000_000, /* lingerEnds= */ false);
    for (int i = 0; i < 3; i++) {
      assertThat(lingering.queue.size()).isZero();
      lingering.write(ZERO, "orders", 60_000, new byte[11_000_000]);
      lingering.runIteration();
    }
    assertThat(lingering.queue.size()).isEqualTo(3);
  }

  @Test
  void overflowsAndCommitsWhileParkingIsFull() {
    fixture.slots.acquire(300, 0);
    writeAnHourAhead(10);
    fixture.start();
    assertThat(fixture.table.calls(TableCall.PUT_ROWS)).isZero();
    assertThat(fixture.queue.size()).isEqualTo(10);
    assertThat(committed()).isEqualTo(10);
    assertThat(fixture.slots.records()).isEqualTo(300);
    assertThat(fixture.registry.counter(MeterNames.OVERFLOW).count()).isPositive();

    fixture.slots.release(300, 0);
    writeAnHourAhead(10);
    fixture.runIteration();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(10);
    assertNothingInFlight();
  }

  @Test
  void parksWaitingOverflowWhenTheTableCatchesUp() {
    fixture.slots.acquire(300, 0);
    writeAnHourAhead(10);
    fixture.intake.runOnce();
    assertThat(fixture.slots.records()).isEqualTo(300);

    fixture.slots.release(300, 0);
    fixture.calls.runAll();

    assertThat(fixture.table.contents().rowCount()).isEqualTo(10);
    assertThat(fixture.queue.size()).isZero();
    assertNothingInFlight();
    assertThat(committed()).isEqualTo(10);
  }

  @Test
  void releasesSlotsAfterFailedWrite() {
    writeAnHourAhead(4);
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_RESPONSE);
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.THROTTLED);
    fixture.start();
    assertThat(fixture.slots.records()).isZero();
    assertThat(committed()).isZero();

    fixture.clock.advance(Duration.ofSeconds(1));
    fixture.runIteration();
    assertNothingInFlight();
    assertThat(committed()).isEqualTo(4);
    assertThat(fixture.registry.counter(MeterNames.REDELIVERED).count())
        .as("possible duplicates")
        .isEqualTo(4);
  }

  @Test
  void releasesSlotsWhenExecutorRejectsTask() {
    writeAnHourAhead(4);
    fixture.calls.shutdown();
    fixture.start();
    assertThat(fixture.slots.records()).isZero();
    fixture.calls.open();
    fixture.clock.advance(Duration.ofSeconds(1));
    fixture.runIteration();
    assertThat(fixture.table.contents().rowCount()).isEqualTo(4);
    assertNothingInFlight();
  }

  @Test
  void deadLettersOnlyPermanentlyRejectedRow() {
    fixture.write(ZERO, "orders", HOUR);
    fixture.write(ZERO, "orders", HOUR + 1_000);
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.PARTLY_REJECTED);
    fixture.start();
    fixture.clock.advance(Duration.ofSeconds(1));
    fixture.runIteration();
    assertThat(fixture.rejected()).containsExactly("UNREADABLE");
    assertThat(fixture.table.contents().rowCount()).isEqualTo(1);
    assertThat(committed()).isEqualTo(2);
    assertNothingInFlight();
  }

  @Test
  void shortDelaysDoNotWaitForTheTable() {
    writeAnHourAhead(20);
    fixture.write(ZERO, "orders", 60_000);
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.THROTTLED, CallFault.THROTTLED);
    fixture.start();
    assertThat(fixture.queue.size()).as("all overflow, and the short one").isEqualTo(21);
    assertThat(committed()).isEqualTo(21);
  }
}
