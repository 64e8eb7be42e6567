package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.DeliveryTimer;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The processor of the burst queue, which has a prefetch buffer. */
@Timeout(120)
class ReceivedBatchProcessorTest {
  private static final Duration NOT_DEFERRED = Duration.ofMillis(50);

  private final DrainFixture fixture = new DrainFixture(100_000_000, true);

  @Test
  void keepsAnEarlyBundleEncodedUntilItIsAlmostDue() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 5_000), DrainFixture.dueAfter(2, 5_001));
    fixture.drainer.runOnce();
    assertThat(fixture.budget.records()).isZero();

    fixture.advance(Duration.ofSeconds(4));
    fixture.prefetch.runOnce();
    assertThat(fixture.budget.records()).isEqualTo(2);
    fixture.finishBatches();
    assertThat(fixture.delivered()).containsExactly(1L, 2L);
    assertThat(fixture.queue.calls(QueueCall.SEND)).isZero();
    fixture.assertNothingInFlight();
  }

  @Test
  void schedulesABundleWithinTheLeadTimeAtOnce() {
    fixture.put(DrainFixture.dueAfter(1, 2_999));
    fixture.drainer.runOnce();

    assertThat(fixture.timer.size()).isOne();
  }

  @Test
  void requeuesABundleThatTheBufferRefuses() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 60_000));
    fixture.drain();

    assertThat(fixture.bundles("rerouted")).isOne();
    fixture.assertNothingInFlight();
  }

  @Test
  void reroutesNothingWhileTheClockIsSkewed() {
    fixture.clock.step(Duration.ofHours(-2));
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.drainer.runOnce();

    assertThat(fixture.timer.size()).isOne();
  }

  @Test
  void requeuesTheRemainderOfAPartlySettledBundleInsteadOfPrefetchingIt() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 7_200_000), DrainFixture.dueAfter(2, 7_200_001));
    fixture.parkOnlyTheFirstRecord();
    fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    fixture.drain();
    fixture.advance(Duration.ofSeconds(7_190));

    fixture.drainer.runOnce();
    assertThat(fixture.budget.records()).as("decoded, not prefetched").isEqualTo(2);
    fixture.finishBatches();
    assertThat(fixture.bundles("resent")).isOne();

    fixture.advance(Duration.ofSeconds(10));
    fixture.drain();
    assertThat(fixture.delivered()).containsExactly(2L);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void doesNotOpenAPrefetchedBundleWhoseLeaseHasEnded() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 17_000));
    fixture.drainer.runOnce();
    fixture.advance(Duration.ofSeconds(16));
    fixture.prefetch.runOnce();

    assertThat(fixture.timer.size()).isZero();
    fixture.finishBatches();
    assertThat(fixture.queue.visible()).isOne();
    fixture.assertNothingInFlight();
  }

  @Test
  void deadLettersAnUnreadableMessageOnceIfItsDeleteFails() throws Exception {
    fixture.queue.put("no bundle", Duration.ZERO);
    fixture.queue.fail(QueueCall.DELETE, CallFault.LOST_REQUEST);
    fixture.drain();
    fixture.advance(DrainFixture.LEASE);
    fixture.drain();

    assertThat(fixture.deadLetters.letters()).hasSize(1);
    assertThat(fixture.queue.size()).isZero();
    fixture.assertNothingInFlight();
  }

  @Test
  void leavesAReferenceToOtherReplicasWithoutTheS3Tier() throws Exception {
    fixture.queue.put("AgA=", Duration.ZERO);
    fixture.drain();

    assertThat(fixture.bundles("newer")).isOne();
    assertThat(fixture.deadLetters.letters()).isEmpty();
  }

  @Test
  void abandonsABatchThatGetsNoThread() {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.batches.shutdown();

    assertThatThrownBy(fixture.drainer::runOnce).isInstanceOf(RejectedExecutionException.class);
    fixture.assertNothingInFlight();
  }

  @Test
  void deletesABundleWithoutWaitingForALaterOneOfItsBatch() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.put(DrainFixture.dueAfter(2, 2_000));
    fixture.drainer.runOnce();
    fixture.timer.runOnce();
    fixture.duringSleeps(() -> {
      if (fixture.queue.calls(QueueCall.DELETE) > 0) {
        fixture.runTimer();
      }
    });
    fixture.batches.runAll();

    assertThat(fixture.queue.calls(QueueCall.DELETE)).isEqualTo(2);
  }

  @Test
  void wakesTheBufferWhenABundleCompletesAndWhenItsMemoryIsFree() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 5_000));
    fixture.drainer.runOnce();
    fixture.advance(Duration.ofSeconds(5));
    fixture.prefetch.runOnce();

    fixture.timer.runOnce();
    assertThat(fixture.prefetchSleeper.woken()).isTrue();
    fixture.prefetchSleeper.sleep(Duration.ZERO);
    fixture.finishBatches();
    assertThat(fixture.prefetchSleeper.woken()).isTrue();
  }

  @Test
  void deletesAtOnceOutsideABurst() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.drainer.runOnce();
    fixture.timer.runOnce();

    assertThat(timeToFinalize()).isLessThan(NOT_DEFERRED);
  }

  @Test
  void defersDeletesForAtMostHalfASecondOfABurst() throws Exception {
    sendBurst();
    fixture.duringSleeps(this::continueBurst);

    assertThat(timeToFinalize()).isBetween(Duration.ofMillis(500), Duration.ofMillis(600));
  }

  @Test
  void doesNotDeferTheRetryOfAFailedRecord() throws Exception {
    fixture.emitter.respondOnceWith("orders", SendOutcome.notApplied("no leader"));
    sendBurst();

    assertThat(timeToFinalize()).isLessThan(NOT_DEFERRED);
  }

  @Test
  void doesNotDeferADeleteNearTheEndOfTheLease() throws Exception {
    sendBurst();
    fixture.advance(Duration.ofSeconds(9));
    continueBurst();

    assertThat(timeToFinalize()).isLessThan(NOT_DEFERRED);
  }

  @Test
  void doesNotDeferADeleteWhileAPrefetchedBundleIsDue() throws Exception {
    sendBurst();
    var contents =
        new LeaseContents.Encoded(
            SampleMessages.bundle(DrainFixture.dueAfter(1, 0)), SampleMessages.NOON, 1, 1);
    fixture.prefetch.offer(new WaitingBundle(fixture.lease(contents, _ -> {}), contents, () -> {}));
    fixture.prefetch.runOnce();

    assertThat(timeToFinalize()).isLessThan(NOT_DEFERRED);
  }

  /** Receives and sends one bundle that is large enough to count as a burst. */
  private void sendBurst() {
    Instant due = SampleMessages.NOON.plusSeconds(1);
    fixture.put(
        IntStream.range(0, 1_000)
            .mapToObj(i -> SampleMessages.message(i, due, 0))
            .toArray(DelayedMessage[]::new));
    fixture.drainer.runOnce();
    fireUntil(due);
  }

  private void continueBurst() {
    Instant due = fixture.clock.instant().plusMillis(1);
    for (int i = 0; i < 1_000; i++) {
      fixture.timer.schedule(new IdleTask(due, DrainFixture.dueAfter(0, 0)));
    }
    fireUntil(due);
  }

  /** A task that follows at once keeps the timer from sleeping until the burst is over. */
  private void fireUntil(Instant due) {
    fixture.timer.schedule(new IdleTask(due.plusNanos(1), DrainFixture.dueAfter(0, 0)));
    fixture.runTimerDownTo(1);
    assertThat(fixture.timer.isInBurst()).isTrue();
  }

  private record IdleTask(Instant due, DelayedMessage message) implements DeliveryTimer.DueTask {
    @Override
    public void fire() {}
  }

  private Duration timeToFinalize() {
    long start = fixture.clock.nanos();
    fixture.batches.runAll();
    return Duration.ofNanos(fixture.clock.nanos() - start);
  }
}
