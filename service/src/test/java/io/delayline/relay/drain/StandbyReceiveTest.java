package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.queue.FakeDelayQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  @ParameterizedTest
  @CsvSource({"20, false", "300, true"})
  void standbyReceiverOfABusyQueueContinuesIfTheOtherReceivesAreStalled(
      int openMillis, boolean continues) {
    List<Boolean> results = new ArrayList<>();

    whileReceivesAreOpen(
        4,
        () -> {
          fixture.advance(Duration.ofMillis(openMillis));
          enqueue(1);
          results.add(fixture.drainer.receiveBacklog());
        });

    assertThat(results).containsExactly(continues);
  }

  private void whileReceivesAreOpen(int count, Runnable action) {
    var started = new AtomicInteger();
    fixture.queue.during(
        FakeDelayQueue.QueueCall.RECEIVE,
        () -> {
          int open = started.incrementAndGet();
          if (open < count) {
            fixture.drainer.runOnce();
          } else if (open == count) {
            action.run();
          }
        });
    fixture.drainer.runOnce();
  }
}
