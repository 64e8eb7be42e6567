package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.delayline.codec.SampleMessages;
import io.delayline.feature.burst.PrefetchBuffer;
import io.delayline.model.Bundle;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EarlyBundleBufferTest {
  private static final int DRAIN_BYTES = 400_000;
  private static final int DRAIN_RECORDS = 20_000;
  private static final int BUNDLE_BYTES = 10_000;

  private final DrainFixture drain = new DrainFixture();
  private final InFlightBudget drainBudget = new InFlightBudget(DRAIN_RECORDS, DRAIN_BYTES);
  private final InFlightBudget queueBudget = drainBudget.newChild();
  private final FakeSleeper sleeper = new FakeSleeper(new ManualClock(SampleMessages.NOON));
  private final PrefetchBuffer buffer =
      new PrefetchBuffer(
          drainBudget, queueBudget, drain.leases, drain.limits, drain.clock, sleeper);
  private final List<BundleLease> opened = new ArrayList<>();
  private final List<BundleLease> finished = new ArrayList<>();

  @Test
  void opensTheEarliestBundleASecondBeforeItIsDue() throws InterruptedException {
    offer(6_000, 1);
    BundleLease earliest = offer(5_000, 1);

    runAt(3_999);
    assertThat(opened).isEmpty();
    runAt(4_000);
    assertThat(opened).containsExactly(earliest);
  }

  @Test
  void usesAtMostThreeQuartersOfTheDrainsMemory() {
    int accepted = 0;
    while (buffer.offer(entry(5_000, 1, opened::add))) {
      accepted++;
    }

    assertThat(accepted).isEqualTo(27);
    assertThat(drainBudget.bytes()).isBetween(27L * BUNDLE_BYTES, DRAIN_BYTES * 3L / 4);
  }

  @Test
  void refusesABundleWhileOtherRecordsFillTheDrain() {
    drainBudget.acquire(1, DRAIN_BYTES - BUNDLE_BYTES);

    assertThat(buffer.offer(entry(5_000, 1, opened::add))).isFalse();
  }

  @Test
  void refusesABundleThatNoReplicaWouldHaveSentThisEarly() {
    assertThat(buffer.offer(entry(19_000, 1, opened::add))).isTrue();
    assertThat(buffer.offer(entry(19_001, 1, opened::add))).isFalse();
  }

  @Test
  void opensTheNextBundleWhenAnOpenOneIsDone() throws InterruptedException {
    BundleLease first = offer(5_000, 2_500);
    BundleLease second = offer(5_000, 2_500);
    BundleLease third = offer(5_000, 2_500);

    runAt(5_000);
    assertThat(opened).containsExactly(first, second);
    first.completeAll(SendOutcome.ACKNOWLEDGED);
    runAt(5_000);
    assertThat(opened).containsExactly(first, second, third);
  }

  @Test
  void aSlowTargetHoldsUpTheNextBundleOnlyBriefly() throws InterruptedException {
    BundleLease slow = offer(5_000, 5_000);
    BundleLease next = offer(5_000, 1);

    runAt(4_000);
    runAt(5_250);
    assertThat(opened).containsExactly(slow);
    runAt(5_251);
    assertThat(opened).containsExactly(slow, next);
  }

  @Test
  void hasPriorityOverReceiversOnlyWhileABundleWaitsForBudget() throws InterruptedException {
    BundleLease lease = offer(5_000, 1);
    queueBudget.acquire(DRAIN_RECORDS, 0);

    runAt(3_000);
    assertThat(buffer.hasPriority()).isFalse();
    runAt(4_000);
    assertThat(buffer.hasPriority()).isTrue();
    assertThat(opened).isEmpty();

    queueBudget.release(DRAIN_RECORDS, 0);
    runAt(4_000);
    assertThat(opened).containsExactly(lease);
    assertThat(buffer.hasPriority()).isFalse();
  }

  @Test
  void aStopMakesTheBundlesVisibleAndRefusesFurtherOnes() throws InterruptedException {
    BundleLease lease = offer(5_000, 1);

    buffer.stop();
    runAt(5_000);

    assertThat(drain.queue.visible()).isOne();
    assertLeftToSqs(lease);
    assertThat(buffer.offer(entry(6_000, 1, opened::add))).isFalse();
  }

  @Test
  void aBundleThatCannotBeOpenedIsNotSettled() {
    WaitingBundle entry =
        entry(
            5_000,
            1,
            _ -> {
              throw new IllegalStateException("decoding failed");
            });
    assertThat(buffer.offer(entry)).isTrue();

    assertThatIllegalStateException().isThrownBy(() -> runAt(5_000));

    assertLeftToSqs(entry.lease());
    assertThat(queueBudget.tryReserve(DRAIN_RECORDS, DRAIN_BYTES)).isTrue();
  }

  @Test
  void holdsAtMostTenThousandBundles() {
    var roomy = new InFlightBudget(DRAIN_RECORDS, Long.MAX_VALUE);
    var large = new PrefetchBuffer(roomy, roomy, drain.leases, drain.limits, drain.clock, sleeper);
    WaitingBundle entry = entry(5_000, 1, opened::add);

    assertThat(IntStream.range(0, 10_001).filter(_ -> large.offer(entry)).count())
        .isEqualTo(10_000);
  }

  @Test
  void hasPriorityWhileADueBundleWaitsForTheOpenOnes() throws InterruptedException {
    offer(5_000, 5_000);
    offer(5_000, 1);

    runAt(4_999);
    assertThat(buffer.hasPriority()).isFalse();
    runAt(5_000);
    assertThat(buffer.hasPriority()).isTrue();
  }

  @Test
  void losesPriorityOnceTheDueBundlesAreOpen() throws InterruptedException {
    BundleLease lease = offer(5_000, 1);

    runAt(5_000);

    assertThat(opened).containsExactly(lease);
    assertThat(buffer.hasPriority()).isFalse();
  }

  @Test
  void aSkewedClockMakesTheBundlesVisible() throws InterruptedException {
    BundleLease lease = offer(5_000, 1);

    drain.clock.step(Duration.ofSeconds(-10));
    buffer.runOnce();

    assertThat(drain.queue.calls(QueueCall.CHANGE_VISIBILITY)).isOne();
    assertLeftToSqs(lease);
  }

  @Test
  void progressWakesTheLoopOnlyWhileABundleWaitsForRoom() throws InterruptedException {
    offer(5_000, 1);
    queueBudget.acquire(DRAIN_RECORDS, 0);

    runAt(3_000);
    buffer.onProgress();
    assertThat(sleeper.woken()).isFalse();
    runAt(4_000);
    buffer.onProgress();
    assertThat(sleeper.woken()).isTrue();
  }

  /** The lease is finalized without a delete, and the buffer's memory is free. */
  private void assertLeftToSqs(BundleLease lease) {
    assertThat(opened).isEmpty();
    assertThat(finished).containsExactly(lease);
    assertThat(lease.noneSettled()).isTrue();
    assertThat(lease.isActive()).isFalse();
    assertThat(drainBudget.bytes()).isZero();
  }

  /** Runs the buffer at this time after noon, until it opens no further bundle. */
  private void runAt(long millis) throws InterruptedException {
    drain.advance(Duration.between(drain.clock.instant(), SampleMessages.NOON.plusMillis(millis)));
    int before;
    do {
      before = opened.size();
      buffer.runOnce();
    } while (opened.size() > before);
  }

  private BundleLease offer(long dueMillis, int records) {
    WaitingBundle entry = entry(dueMillis, records, opened::add);
    assertThat(buffer.offer(entry)).isTrue();
    return entry.lease();
  }

  private WaitingBundle entry(long dueMillis, int records, Consumer<BundleLease> onOpen) {
    var bundle = new Bundle(new byte[BUNDLE_BYTES]);
    var contents =
        new LeaseContents.Encoded(
            bundle, SampleMessages.NOON.plusMillis(dueMillis), records, records);
    BundleLease lease = drain.lease(contents, finished::add);
    return new WaitingBundle(lease, contents, () -> onOpen.accept(lease));
  }
}
