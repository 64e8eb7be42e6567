package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.Bundle;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.QueuedExecutor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class LeaseManagerTest {
  private static final LeaseContents REFERENCES =
      new LeaseContents.References(new Bundle(new byte[] {Bundle.REFERENCE_VERSION, 0}));

  private static final long MAX_AGE_SECONDS = 300;

  private final DrainFixture fixture = new DrainFixture();
  private final List<BundleLease> finished = new ArrayList<>();

  @Test
  void hangingRenewalsDoNotBlockTheOthers() throws Exception {
    var calls = new QueuedExecutor();
    var host =
        new FakeHost(fixture.clock) {
          @Override
          public Executor threads() {
            return calls;
          }
        };
    var sleeper = new FakeSleeper(new ManualClock(SampleMessages.NOON));
    var leases =
        new LeaseManager(
            fixture.queue, fixture.skewMonitor, host, sleeper, DrainFixture.LEASE_TIMES);
    for (int second = 0; second < 10; second++) {
      leases.add(fixture.lease(REFERENCES, finished::add));
      fixture.advance(Duration.ofSeconds(1));
      leases.runOnce();
    }

    assertThat(calls.waiting()).as("calls that have started and hang").isEqualTo(5);
  }

  @Test
  void aLostCallbackHoldsABundleOnlyForTheMaximumAge() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.drainer.runOnce();
    fixture.emitter.pauseResponses();
    fixture.timer.runOnce();

    runFor(MAX_AGE_SECONDS + 1);
    fixture.batches.runAll();
    fixture.assertNothingInFlight();

    fixture.emitter.resumeResponses();
    fixture.advance(Duration.ofSeconds(1));
    fixture.drain();
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.redelivered()).as("the first send may have arrived").isOne();
  }

  @Test
  void aTimeoutRequeuesOnlyTheRecordWithoutAnOutcome() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0), DrainFixture.dueAfter(2, 900));
    fixture.drainer.runOnce();
    fixture.timer.runOnce(); // the second record is never fired

    runFor(MAX_AGE_SECONDS + 1);
    fixture.batches.runAll();
    assertThat(fixture.bundles("resent")).isOne();

    fixture.advance(Duration.ofSeconds(1));
    fixture.drain();
    assertThat(fixture.delivered()).containsExactly(1L, 2L);
  }

  @Test
  void aTimedOutLeaseIsNotRenewedEvenIfItIsNeverFinalized() throws Exception {
    fixture.leases.add(fixture.lease(REFERENCES, finished::add));

    runFor(MAX_AGE_SECONDS);
    assertThat(finished).isEmpty();
    assertThat(fixture.queue.visible()).isZero();
    runFor(1 + DrainFixture.LEASE.toSeconds());
    assertThat(finished).hasSize(1);
    assertThat(fixture.queue.visible()).isOne();
  }

  @Test
  void slicesThatAreStillBeingWrittenKeepTheirLease() throws Exception {
    BundleLease lease = fixture.lease(REFERENCES, finished::add);
    fixture.leases.add(lease);
    var slices = new HandledBundleLease(lease);
    assertThat(slices.begin()).isTrue();

    for (int attempt = 0; attempt < 3; attempt++) {
      runFor(MAX_AGE_SECONDS - 10);
      assertThat(slices.isHeld()).isTrue();
    }
    slices.complete(SendOutcome.ACKNOWLEDGED);
    assertThat(lease.allSettled()).isTrue();
    assertThat(fixture.queue.calls(QueueCall.CHANGE_VISIBILITY)).isPositive();
  }

  private void runFor(long seconds) throws InterruptedException {
    for (int i = 0; i < seconds; i++) {
      fixture.advance(Duration.ofSeconds(1));
      fixture.leases.runOnce();
    }
  }
}
