package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Releasing leases while their bundles are being requeued, parked or dead-lettered. */
@Timeout(120)
class LeaseReleaseTest {
  private static final long HOURS = 7_200_000;
  private static final long MINUTES = 600_000;

  private final DrainFixture fixture = new DrainFixture();

  @AfterEach
  void nothingIsLeftInFlight() {
    fixture.assertNothingInFlight();
  }

  private void releaseDuringSend() {
    fixture.queue.during(QueueCall.SEND, this::releaseAll);
  }

  private void releaseAll() {
    fixture.leases.releaseAll();
    assertThat(fixture.queue.visible()).as("a visible bundle would be moved twice").isZero();
  }

  @Test
  void doesNotReleaseABundleBeingRequeued() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, MINUTES), DrainFixture.dueAfter(2, MINUTES + 1));
    releaseDuringSend();
    fixture.drain();
    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.bundles("rerouted")).isEqualTo(1);
  }

  @Test
  void releasesTheOriginalWhenRequeueingFails() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, MINUTES));
    releaseDuringSend();
    fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    fixture.drain();
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.advance(Duration.ofSeconds(1));
    assertThat(fixture.queue.visible()).as("not only when its lease ends").isEqualTo(1);
  }

  @Test
  void marksTheWholeBatchInFlightBeforeTheFirstCall() throws Exception {
    for (int i = 0; i < 10; i++) {
      fixture.put(SampleMessages.message(i, SampleMessages.NOON.plusMillis(MINUTES), 300_000));
    }
    releaseDuringSend();
    fixture.drain();
    assertThat(fixture.queue.calls(QueueCall.SEND)).isGreaterThan(1);
    assertThat(fixture.queue.size()).isEqualTo(10);
  }

  @Test
  void doesNotReleaseABundleBeingParked() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, HOURS), DrainFixture.dueAfter(2, HOURS + 1));
    fixture.parking.during(this::releaseAll);
    fixture.drain();
    assertThat(fixture.parking.parked()).hasSize(2);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void requeuesTheRemainderOfAPartlyParkedBundle() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, HOURS), DrainFixture.dueAfter(2, HOURS + 1));
    fixture.parkOnlyTheFirstRecord();
    fixture.parking.during(this::releaseAll);
    fixture.drain();
    assertThat(fixture.queue.size()).as("only the remainder").isEqualTo(1);
    assertThat(fixture.parking.parked()).hasSize(1);

    fixture.assertRemainderIsParkedOnRedelivery();
  }

  @Test
  void doesNotRerouteReleasedBundles() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, MINUTES));
    fixture.put(DrainFixture.dueAfter(2, HOURS));
    fixture.drainer.runOnce();
    fixture.leases.releaseAll();
    fixture.batches.runAll();
    assertThat(fixture.queue.calls(QueueCall.SEND)).isZero();
    assertThat(fixture.parking.parked()).isEmpty();
    assertThat(fixture.queue.visible()).as("released to other replicas").isEqualTo(2);
  }

  @Test
  void doesNotReleaseABundleBeingDeadLettered() throws Exception {
    fixture.deadLetters.during(this::releaseAll);
    fixture.queue.put("no bundle", Duration.ZERO);
    fixture.drain();
    assertThat(fixture.deadLetters.letters()).hasSize(1);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void requeuesTheRemainderOfAPartlyDeliveredBundleOnce() throws Exception {
    fixture.topics.create("failing", 1);
    fixture.put(DrainFixture.dueAfter(1, 0), DrainFixture.dueAfter(2, 0));
    fixture.emitter.respondOnceWith("orders", SendOutcome.ACKNOWLEDGED);
    fixture.emitter.respondOnceWith("orders", SendOutcome.notApplied("no leader"));
    releaseDuringSend();
    fixture.drain();
    assertThat(fixture.queue.size()).as("only the remainder").isEqualTo(1);
    assertThat(fixture.delivered()).isEqualTo(List.of(1L));
  }
}
