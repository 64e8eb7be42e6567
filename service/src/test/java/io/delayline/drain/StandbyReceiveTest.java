package io.delayline.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.queue.FakeDelayQueue;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class StandbyReceiveTest {
  private final DrainFixture fixture = new DrainFixture();

  @Test
  void reportsABacklogAfterAFullReceive() {
    enqueue(10);

    fixture.drainer.runOnce();

    assertThat(fixture.backlogReports).isEqualTo(1);
  }

  @Test
  void reportsABacklogAfterAShortReceiveOfAMessageThatWaited() {
    enqueue(1);
    fixture.advance(Duration.ofMillis(300));

    fixture.drainer.runOnce();

    assertThat(fixture.backlogReports).isEqualTo(1);
  }

  @Test
  void reportsNoBacklogWhileTheRegularReceiversKeepUp() {
    for (int i = 0; i < 5; i++) {
      enqueue(2);
      fixture.drainer.runOnce();
    }

    assertThat(fixture.backlogReports).isZero();
  }

  @Test
  void standbyReceiverContinuesAfterShortReceivesUntilTheQueueIsEmpty() {
    enqueue(11);
    fixture.drainer.runOnce();

    assertThat(fixture.drainer.receiveBacklog()).isTrue();
    assertThat(fixture.drainer.receiveBacklog()).isFalse();
    assertThat(fixture.timer.size()).isEqualTo(11);
  }

  @Test
  void standbyReceiverAsksForAndReservesOnlyAsMuchAsSqsLastReturned() {
    enqueue(2);
    fixture.drainer.runOnce();
    enqueue(10);
    fixture.budget.acquire(1, 97_000_000);

    fixture.drainer.receiveBacklog();

    assertThat(fixture.queue.visible()).isEqualTo(8);
  }

  @Test
  void standbyReceiverNeedsMemoryForTenFullBundles() {
    enqueue(10);
    fixture.queueBudget.acquire(1, 91_000_000);

    assertThat(fixture.drainer.receiveBacklog()).isFalse();
    assertThat(fixture.queue.calls(FakeDelayQueue.QueueCall.RECEIVE)).isZero();

    fixture.drainer.runOnce();
    assertThat(fixture.timer.size()).isEqualTo(10);
  }

  @Test
  void whileSqsIsSlowOnlyRegularReceiversActivateAStandby() {
    enqueue(20);
    fixture.queue.during(
        FakeDelayQueue.QueueCall.RECEIVE, () -> fixture.advance(Duration.ofSeconds(1)));

    fixture.drainer.runOnce();
    assertThat(fixture.drainer.receiveBacklog()).isFalse();

    assertThat(fixture.backlogReports).isEqualTo(1);
  }

  private void enqueue(int bundles) {
    for (int i = 0; i < bundles; i++) {
      fixture.put(DrainFixture.dueAfter(i, 1_000));
    }
  }
}
