package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.Header;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class IntakeLoopTest {
  private static final SourcePartition ZERO = IntakeLoopFixture.ZERO;
  private static final SourcePartition ONE = IntakeLoopFixture.ONE;

  private final IntakeLoopFixture fixture = new IntakeLoopFixture();

  private double gauge(String name) {
    return fixture.registry.get(name).gauge().value();
  }

  private void deliverAllHeld() throws InterruptedException {
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
    }
  }

  @Test
  void commitsUpToFirstUnsettledOffset() throws Exception {
    fixture.write(ZERO, "orders", 60_000);
    fixture.write(ZERO, "orders", 1_500);
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.commit();
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
    assertThat(gauge(MeterNames.UNCOMMITTED)).as("the commit is unconfirmed").isEqualTo(3);
    fixture.runIteration();
    assertThat(gauge(MeterNames.UNCOMMITTED)).isEqualTo(2);

    deliverAllHeld();
    fixture.commit();
    fixture.runIteration();
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(3);
    assertThat(gauge(MeterNames.UNCOMMITTED)).isZero();
    assertThat(fixture.registry.counter(MeterNames.ACCEPTED).count()).isEqualTo(3);
    assertThat(fixture.accepted).hasSize(3);
  }

  @Test
  void retriesFailedCommitWithoutNewSettlements() {
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.source.failCommits(1);
    fixture.commit();
    assertThat(fixture.delayTopics.committed(ZERO)).isZero();
    fixture.commit();

    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(1);
  }

  @Test
  void pausesPartitionsWhileBudgetIsFull() throws Exception {
    fixture.start();
    fixture.budget.acquire(1_000, 0);
    fixture.write(ZERO, "orders", 1_000);
    fixture.runIteration();
    fixture.runIteration();
    assertThat(gauge(MeterNames.PAUSED)).isEqualTo(2);
    assertThat(fixture.timer.size()).isZero();

    fixture.budget.release(1_000, 0);
    fixture.runIteration();
    assertThat(fixture.timer.size()).isEqualTo(1);
    assertThat(gauge(MeterNames.PAUSED)).isZero();
  }

  @Test
  void pausesOnlyPartitionAtUncommittedLimit() throws Exception {
    for (int i = 0; i < IntakeLoopFixture.MAX_UNCOMMITTED; i++) {
      fixture.write(ZERO, "orders", 1_000);
    }
    fixture.start();
    fixture.write(ZERO, "orders", 60_000);
    fixture.write(ONE, "orders", 60_000);
    fixture.runIteration();
    assertThat(fixture.queue.size()).as("the other partition's").isEqualTo(1);
    assertThat(gauge(MeterNames.PAUSED)).isEqualTo(1);

    deliverAllHeld();
    fixture.runIteration();
    assertThat(fixture.queue.size()).as("paused until the commit is confirmed").isEqualTo(1);
    commitWhenFull();
    assertThat(fixture.queue.size()).isEqualTo(2);
  }

  private void fillPartition() {
    for (int i = 0; i < IntakeLoopFixture.MAX_UNCOMMITTED; i++) {
      fixture.write(ZERO, "orders", 60_000);
    }
    fixture.start();
    fixture.write(ZERO, "orders", 1_000);
  }

  /** Runs three iterations: to commit, to confirm the commit, and to resume polling. */
  private void commitWhenFull() {
    fixture.clock.advance(Duration.ofMillis(50));
    fixture.runIteration();
    fixture.runIteration();
    fixture.runIteration();
  }

  @Test
  void staysPausedUntilCommitIsAcknowledged() {
    fillPartition();
    fixture.source.failCommits(Integer.MAX_VALUE);
    for (int i = 0; i < 100; i++) {
      commitWhenFull();
    }
    assertThat(fixture.timer.size()).as("records polled while paused").isZero();
    assertThat(gauge(MeterNames.PAUSED)).isEqualTo(1);
    assertThat(gauge(MeterNames.UNCOMMITTED)).isEqualTo(IntakeLoopFixture.MAX_UNCOMMITTED);

    fixture.source.failCommits(0);
    fixture.commit();
    commitWhenFull();
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(IntakeLoopFixture.MAX_UNCOMMITTED);
    assertThat(fixture.timer.size()).as("resumed without newly settled records").isEqualTo(1);
  }

  @Test
  void commitsSoonerWhilePartitionIsPaused() {
    fixture.write(ONE, "orders", 60_000);
    fixture.start();
    fixture.clock.advance(Duration.ofMillis(50));
    fixture.runIteration();
    assertThat(fixture.delayTopics.committed(ONE))
        .as("the commit interval has not elapsed")
        .isZero();

    fillPartition();
    commitWhenFull();
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(IntakeLoopFixture.MAX_UNCOMMITTED);
    assertThat(fixture.timer.size()).isEqualTo(1);
  }

  @Test
  void rejectsOversizedRecordWithItsSize() {
    fixture.write(ZERO, "orders", 1_000, new byte[16 << 20]);
    fixture.write(ZERO, "orders", 60_000, new byte[1_000_000]); // compresses to almost nothing
    fixture.start();

    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .satisfies(letter -> {
          assertThat(letter.rejection().reason().name()).isEqualTo("TOO_LARGE");
          assertThat(letter.rejection().detail())
              .matches("The record is 16777\\d\\d\\d bytes .* the limit is 16777216\\. .*\\.");
        });
    assertThat(fixture.queue.size()).isEqualTo(1);
  }

  /** A send to a failing topic can block, which would stall all partitions. */
  @Test
  void sendsDeadLettersOffThePollingThread() {
    fixture.write(ZERO, "no topic", 60_000);
    fixture.intake.runOnce(); // joins
    fixture.intake.runOnce();
    assertThat(fixture.deadLetters.letters()).as("sent while reading").isEmpty();
    assertThat(fixture.registry.get(MeterNames.UNCOMMITTED).gauge().value()).isEqualTo(1);

    fixture.calls.runAll();
    assertThat(fixture.deadLetters.letters()).hasSize(1);
  }

  @Test
  void propagatesPollFailureWithoutLosingRecords() {
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.write(ZERO, "orders", 60_000);
    fixture.source.failPolls(1);
    assertThatThrownBy(fixture.intake::runOnce).isInstanceOf(ServiceUnavailableException.class);
    fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    fixture.runIteration();
    fixture.clock.advance(Duration.ofSeconds(1));
    fixture.runIteration();
    fixture.commit();

    assertThat(fixture.queue.size()).isEqualTo(2);
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(2);
  }

  @Test
  void deadLettersMalformedRecordsWithoutBlockingPartition() {
    byte[] bytes = new byte[256];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) i;
    }
    fixture.delayTopics.add(ZERO, IntakeLoopFixture.NOON, bytes, null, List.of());
    fixture.delayTopics.add(
        ZERO, IntakeLoopFixture.NOON, null, bytes, List.of(new Header("", bytes)));
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.commit();

    assertThat(fixture.rejected()).hasSize(2);
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(3);
  }
}
