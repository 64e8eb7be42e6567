package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.WaitingDeadLetter;
import io.delayline.model.RejectReason;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourcePartition;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Routing of polled records, and the handling of failed attempts. */
@Timeout(120)
class RecordDispatcherTest {
  private static final SourcePartition ZERO = IntakeLoopFixture.ZERO;

  private final IntakeLoopFixture fixture = new IntakeLoopFixture();

  private long committed() {
    fixture.commit();
    return fixture.delayTopics.committed(ZERO);
  }

  private void assertNothingInFlight() {
    assertThat(fixture.budget.records()).isZero();
    assertThat(fixture.budget.bytes()).isZero();
  }

  @Test
  void routesToTimerQueueOrTableByDueTime() {
    fixture.write(ZERO, "orders", -5_000);
    fixture.write(ZERO, "orders", 2_000);
    fixture.write(ZERO, "orders", 2_001);
    fixture.write(ZERO, "orders", 900_000);
    fixture.write(ZERO, "orders", 902_001);
    fixture.write(ZERO, "orders", 8_640_000_000L);
    fixture.start();

    assertThat(fixture.timer.size()).isEqualTo(2);
    assertThat(fixture.queue.size()).isEqualTo(2);
    assertThat(fixture.table.contents().rowCount()).isEqualTo(2);
    assertThat(fixture.emitter.attempts()).isEmpty();
  }

  @Test
  void settlesHeldRecordAfterDeliveryAtDueTime() throws Exception {
    fixture.write(ZERO, "orders", 1_200);
    fixture.start();
    assertThat(committed()).isZero();
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
    }
    assertThat(fixture.emitter.delivered())
        .singleElement()
        .satisfies(e -> assertThat(e.at()).isEqualTo(e.message().due()));
    assertThat(committed()).isEqualTo(1);
    assertNothingInFlight();
  }

  @Test
  void packsBurstIntoFewBundlesAndCalls() {
    for (int i = 0; i < 5_000; i++) {
      fixture.write(i % 2 == 0 ? ZERO : IntakeLoopFixture.ONE, "orders", 60_000 + i % 1_000);
    }
    for (int i = 0; i < 40; i++) { // A paused partition resumes once its commit is confirmed.
      fixture.clock.advance(Duration.ofMillis(50));
      fixture.runIteration();
    }
    assertThat(fixture.budget.records()).isZero();
    assertThat(fixture.queue.calls(QueueCall.SEND)).as("calls").isLessThanOrEqualTo(50);
    assertThat(fixture.queue.size()).as("bundles").isLessThanOrEqualTo(100);
    assertThat(committed()).isEqualTo(2_500);
    assertThat(fixture.delayTopics.committed(IntakeLoopFixture.ONE)).isEqualTo(2_500);
  }

  @Test
  void bundlesRecordsAccumulatedBeforeFlush() {
    for (int poll = 0; poll < 5; poll++) {
      fixture.write(ZERO, "orders", 60_000 + poll);
      fixture.intake.runOnce();
    }
    assertThat(fixture.calls.waiting()).as("one call takes them all").isEqualTo(1);
    fixture.calls.runAll();

    assertThat(fixture.queue.calls(QueueCall.SEND)).as("calls").isEqualTo(1);
    assertThat(fixture.queue.size()).as("bundles").isEqualTo(1);
    assertThat(committed()).isEqualTo(5);
    assertNothingInFlight();
  }

  @Test
  void delaysBundleForItsEarliestRecord() {
    fixture.write(ZERO, "orders", 10_999);
    fixture.write(ZERO, "orders", 10_000);
    fixture.start();
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.clock.advance(Duration.ofSeconds(8));

    assertThat(fixture.queue.visible()).as("visible one lead time early").isEqualTo(1);
  }

  @Test
  void reroutesFailedSendAfterBackoff() throws Exception {
    fixture.write(ZERO, "orders", 10_000);
    fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED, CallFault.THROTTLED);
    fixture.start();
    fixture.runIteration();
    assertThat(fixture.queue.calls(QueueCall.SEND)).as("no retry during the backoff").isEqualTo(1);
    fixture.clock.advance(Duration.ofMillis(200));
    fixture.runIteration();
    assertThat(fixture.queue.calls(QueueCall.SEND)).isEqualTo(2);

    fixture.clock.advance(Duration.ofSeconds(8));
    fixture.runIteration();
    assertThat(fixture.queue.calls(QueueCall.SEND)).as("due within the lead by now").isEqualTo(2);
    assertThat(fixture.timer.size()).isEqualTo(1);
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
    }
    assertThat(committed()).isEqualTo(1);
    assertNothingInFlight();
  }

  @Test
  void enqueuesAndCommitsAfterFailedDelivery() throws Exception {
    fixture.emitter.respondWith("orders", SendOutcome.unknownOutcome("timed out after 8 s"));
    fixture.write(ZERO, "orders", 0);
    fixture.start();
    fixture.timer.runOnce();
    fixture.timer.runOnce();
    fixture.runIteration();

    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.queue.visible()).isEqualTo(1);
    assertThat(fixture.registry.counter(MeterNames.REDELIVERED).count()).isEqualTo(1);
    assertThat(committed()).isEqualTo(1);
    assertNothingInFlight();
  }

  @Test
  void countsNoDuplicateWhenDeliveryWasNotApplied() throws Exception {
    fixture.emitter.respondWith("orders", SendOutcome.notApplied("not enough replicas"));
    fixture.write(ZERO, "orders", 0);
    fixture.start();
    fixture.timer.runOnce();
    fixture.timer.runOnce();
    fixture.runIteration();

    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.registry.counter(MeterNames.REDELIVERED).count()).isZero();
  }

  @Test
  void splitsRejectedBundleAndDeadLettersOnlyBadRecord() {
    for (int i = 0; i < 4; i++) {
      fixture.write(ZERO, "orders", 60_000 + i);
    }
    fixture.queue.rejectOffset(2);
    fixture.start();
    for (int i = 0; i < 10; i++) {
      fixture.clock.advance(Duration.ofSeconds(1));
      fixture.runIteration();
    }
    assertThat(fixture.rejected()).containsExactly("UNREADABLE");
    assertThat(fixture.queue.size()).isEqualTo(3);
    assertThat(committed()).isEqualTo(4);
    assertNothingInFlight();
  }

  @Test
  void movesAFailedDeadLetterToTheQueue() throws Exception {
    fixture.deadLetters.respondOnceWith(SendOutcome.unknownOutcome("timeout"));
    fixture.write(ZERO, "__consumer_offsets", 1_000);
    fixture.start();
    fixture.runIteration();

    assertThat(fixture.rejected()).isEmpty();
    assertThat(new BundleCodec().decode(BundleBase64.parse(fixture.queue.bodies().getFirst())))
        .map(waiting -> WaitingDeadLetter.rejectionOf(waiting).reason())
        .containsExactly(RejectReason.BAD_TARGET);
    assertThat(committed()).isEqualTo(1);
    assertNothingInFlight();
  }

  @Test
  void retriesADeadLetterThatTheQueueRejectsWithItsOwnReason() {
    fixture.deadLetters.respondOnceWith(SendOutcome.notApplied("missing"));
    fixture.write(ZERO, "__consumer_offsets", 1_000);
    fixture.queue.rejectOffset(0);
    fixture.start();
    for (int i = 0; i < 5; i++) {
      fixture.clock.advance(Duration.ofSeconds(1));
      fixture.runIteration();
    }

    assertThat(fixture.rejected()).containsExactly("BAD_TARGET");
    assertThat(committed()).isEqualTo(1);
    assertNothingInFlight();
  }

  @Test
  void keepsRecordUncommittedWhenExecutorIsShutDown() {
    fixture.write(ZERO, "orders", 60_000);
    fixture.calls.shutdown();
    fixture.start();
    fixture.clock.advance(Duration.ofSeconds(1));
    fixture.runIteration();

    assertThat(fixture.budget.records()).isEqualTo(1);
    assertThat(committed()).isZero();
  }

  @Test
  void enqueuesHeldRecordsOnRevocation() throws Exception {
    fixture.write(ZERO, "orders", 1_500);
    fixture.write(ZERO, "orders", 60_000);
    fixture.start();
    fixture.calls.runImmediately();
    fixture.delayTopics.withhold(ZERO);
    fixture.runIteration();
    for (int i = 0; i < 5; i++) {
      fixture.timer.runOnce();
    }

    assertThat(fixture.emitter.attempts()).isEmpty();
    assertThat(fixture.queue.size()).isEqualTo(2);
    assertThat(fixture.delayTopics.committed(ZERO)).isEqualTo(2);
    assertNothingInFlight();
  }

  @Test
  void leavesHeldRecordsOfLostPartitionToNextOwner() throws Exception {
    fixture.write(ZERO, "orders", 1_500);
    fixture.start();
    fixture.delayTopics.expel(fixture.source);
    fixture.runIteration();
    assertThat(committed()).isZero();
    fixture.runIteration();
    while (fixture.timer.size() > 0) {
      fixture.timer.runOnce();
    }

    assertThat(fixture.emitter.attempts()).as("by the second assignment only").hasSize(1);
    assertThat(fixture.queue.size()).isZero();
    assertThat(committed()).isEqualTo(1);
    assertNothingInFlight();
  }

  @Test
  void dropsPendingRetriesOfRevokedPartition() {
    fixture.write(ZERO, "orders", 60_000);
    fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    fixture.start();
    fixture.delayTopics.withhold(ZERO);
    fixture.runIteration();
    fixture.clock.advance(Duration.ofSeconds(5));
    fixture.runIteration();

    assertThat(fixture.queue.calls(QueueCall.SEND)).isEqualTo(1);
    assertNothingInFlight();
  }
}
