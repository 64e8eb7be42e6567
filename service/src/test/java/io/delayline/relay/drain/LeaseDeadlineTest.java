package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The effect of slow SQS calls on lease deadlines. */
@Timeout(120)
class LeaseDeadlineTest {
  private final DrainFixture fixture = new DrainFixture();

  @AfterEach
  void nothingIsLeftInFlight() {
    fixture.assertNothingInFlight();
  }

  private void receive(long dueAfterMillis) {
    fixture.put(DrainFixture.dueAfter(1, dueAfterMillis));
    fixture.drainer.runOnce();
  }

  /** SQS starts the visibility timeout at an unknown point during the long poll. */
  @Test
  void countsTheLeaseFromBeforeTheReceive() throws Exception {
    fixture.queue.during(QueueCall.RECEIVE, () -> fixture.clock.advance(QueueDrainer.POLL_WAIT));
    receive(0);
    fixture.advance(
        DrainFixture.LEASE
            .minus(QueueDrainer.POLL_WAIT)
            .minus(DrainFixture.SEND_TIME)
            .plusNanos(1));
    fixture.timer.runOnce();
    fixture.batches.runAll();
    assertThat(fixture.emitter.attempts()).isEmpty();
  }

  /** SQS redelivers the bundle with a new receipt handle before the first delete. */
  @Test
  void deletesARedeliveredBundleWithTheNewestReceiptHandle() throws Exception {
    receive(0);
    fixture.timer.runOnce(); // settled, but not yet deleted
    fixture.advance(DrainFixture.LEASE);
    fixture.drainer.runOnce(); // the first receipt handle is now stale
    fixture.timer.runOnce();
    fixture.batches.runAll();
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.bundles("expired"))
        .as("the delete with the stale receipt handle")
        .isEqualTo(1);

    fixture.drain();
    assertThat(fixture.queue.calls(QueueCall.DELETE)).as("and no more deletes").isEqualTo(2);
  }

  /** Otherwise SQS timeouts would prolong the iteration until the liveness check fails. */
  @Test
  void stopsRenewingOnceTheLeasesHaveExpired() throws Exception {
    for (int i = 0; i < 60; i++) {
      fixture.put(DrainFixture.dueAfter(i, 0));
    }
    for (int i = 0; i < 6; i++) {
      fixture.drainer.runOnce();
    }
    assertThat(fixture.leases.size()).isEqualTo(60);
    fixture.advance(Duration.ofSeconds(6)); // 9 s are left
    for (int i = 0; i < 6; i++) {
      fixture.queue.fail(QueueCall.CHANGE_VISIBILITY, CallFault.LOST_REQUEST);
    }
    fixture.queue.during(
        QueueCall.CHANGE_VISIBILITY, () -> fixture.clock.advance(Duration.ofSeconds(4)));
    fixture.leases.runOnce();
    assertThat(fixture.queue.calls(QueueCall.CHANGE_VISIBILITY)).isEqualTo(3);

    fixture.timer.runOnce();
    fixture.batches.runAll();
  }

  /** The remaining bundles are visible anyway by then. */
  @Test
  void stopsReleasingOnceTheLeasesHaveExpired() throws Exception {
    for (int i = 0; i < 200; i++) {
      fixture.put(DrainFixture.dueAfter(i, 1_000));
    }
    for (int i = 0; i < 20; i++) {
      fixture.drainer.runOnce();
    }
    fixture.queue.during(
        QueueCall.CHANGE_VISIBILITY, () -> fixture.clock.advance(Duration.ofSeconds(4)));
    fixture.leases.releaseAll();
    assertThat(fixture.queue.calls(QueueCall.CHANGE_VISIBILITY)).isEqualTo(4);
    assertThat(fixture.queue.visible()).as("all of them").isEqualTo(200);

    fixture.timer.runOnce();
    fixture.batches.runAll();
    assertThat(fixture.emitter.attempts()).as("released to other replicas").isEmpty();
  }
}
