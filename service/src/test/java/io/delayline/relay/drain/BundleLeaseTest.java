package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BundleLeaseTest {
  private static final Duration TEN = Duration.ofSeconds(10);

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final List<BundleLease> finished = new ArrayList<>();

  private BundleLease lease(RedeliveryCache.BundleProgress before, int receives) {
    var messages = List.of(DrainFixture.dueAfter(1, 500), DrainFixture.dueAfter(2, 100));
    var incoming = new ReceivedMessage("m", "r", "body", receives, Instant.EPOCH);
    return new BundleLease(
        incoming,
        DrainFixture.records(messages),
        before,
        clock.nanos() + TEN.toNanos(),
        clock::nanos,
        finished::add);
  }

  private BundleLease lease() {
    return lease(RedeliveryCache.BundleProgress.NONE, 1);
  }

  @Test
  void completesOnceWhenEveryRecordHasAnOutcome() {
    BundleLease lease = lease();
    lease.complete(1, SendOutcome.ACKNOWLEDGED);
    assertThat(finished).isEmpty();
    lease.complete(0, SendOutcome.notApplied("no leader"));

    assertThat(finished).containsExactly(lease);
    assertThat(lease.unsettled()).containsExactly(0);
    assertThat(lease.allSettled()).isFalse();
    lease.completeRequeue(List.of(0), SendOutcome.ACKNOWLEDGED);
    assertThat(lease.allSettled()).isTrue();
  }

  @Test
  void skipsPreviouslySettledRecords() {
    BundleLease first = lease();
    first.complete(0, SendOutcome.ACKNOWLEDGED);
    BundleLease again = lease(first.progress(), 2);
    assertThat(again.unsettled()).containsExactly(1);
    again.complete(1, SendOutcome.ACKNOWLEDGED);

    assertThat(finished).containsExactly(again);
  }

  @Test
  void isDueWithItsEarliestRecord() {
    assertThat(lease().due()).contains(SampleMessages.NOON.plusMillis(100));
  }

  @Test
  void beginsASendOnlyWithEnoughTimeLeft() {
    BundleLease lease = lease();
    clock.advance(Duration.ofSeconds(1));
    assertThat(lease.beginSend(0, Duration.ofSeconds(9))).isTrue();
    clock.advance(Duration.ofNanos(1));
    assertThat(lease.beginSend(0, Duration.ofSeconds(9))).isFalse();
  }

  @Test
  void givingUpStopsNewSendsAndDrainsThoseInFlight() {
    BundleLease idle = lease();
    assertThat(idle.giveUp()).isTrue();
    assertThat(idle.beginSend(0, Duration.ZERO)).isFalse();
    assertThat(idle.giveUp()).as("only once").isFalse();

    BundleLease sending = lease();
    assertThat(sending.beginSend(0, TEN)).isTrue();
    assertThat(sending.giveUp()).isFalse();
    assertThat(sending.beginSend(1, Duration.ZERO)).isFalse();
    sending.completeSend(0, SendOutcome.ACKNOWLEDGED);
    assertThat(finished).as("idle records were completed").containsExactly(sending);
    assertThat(sending.unsettled()).containsExactly(1);
    assertThat(sending.covers(Duration.ZERO)).as("the remainder can be requeued").isTrue();
    sending.complete(1, SendOutcome.notApplied("the timer task ran"));
    assertThat(finished).as("once only").hasSize(1);
  }

  @Test
  void countsReroutedRecordsAsInFlight() {
    BundleLease moving = lease();
    assertThat(moving.beginReroute(List.of(0, 1), TEN)).isTrue();
    assertThat(moving.giveUp()).as("others would move it again").isFalse();
    moving.completeAll(SendOutcome.ACKNOWLEDGED);
    assertThat(finished).containsExactly(moving);
    assertThat(moving.allSettled()).isTrue();

    BundleLease givenUp = lease();
    assertThat(givenUp.giveUp()).isTrue();
    assertThat(givenUp.beginReroute(List.of(0, 1), TEN)).as("released to other replicas").isFalse();
    assertThat(givenUp.beginRequeue(TEN)).isFalse();
  }

  @Test
  void countsRequeuedRecordsAsInFlight() {
    BundleLease lease = lease();
    lease.completeAll(SendOutcome.notApplied("no leader"));
    assertThat(lease.beginRequeue(TEN)).isTrue();
    assertThat(lease.giveUp()).isFalse();
    lease.completeRequeue(List.of(0), SendOutcome.notApplied("throttled"));
    lease.completeRequeue(List.of(1), SendOutcome.ACKNOWLEDGED);
    assertThat(lease.unsettled()).containsExactly(0);
    assertThat(lease.beginRequeue(TEN)).as("requeueing is allowed while draining").isTrue();

    BundleLease failed = lease();
    failed.completeAll(SendOutcome.notApplied("no leader"));
    assertThat(failed.beginRequeue(TEN)).isTrue();
    failed.completeRequeue(List.of(0, 1), SendOutcome.unknownOutcome("no response"));
    assertThat(failed.isPossiblyRequeued()).isTrue();
    assertThat(failed.giveUp()).as("no record is in flight").isTrue();
  }

  @Test
  void completesOnceWhenGivenUpBeforeCompleteAll() {
    BundleLease first = lease();
    first.complete(0, SendOutcome.ACKNOWLEDGED);
    BundleLease again = lease(first.progress(), 2);
    assertThat(again.giveUp()).isFalse();
    again.completeAll(SendOutcome.notApplied("the remainder is requeued"));
    assertThat(finished).containsExactly(again);
  }

  @Test
  void doesNotReleaseAPartlySettledBundle() {
    BundleLease lease = lease();
    lease.complete(0, SendOutcome.ACKNOWLEDGED);
    assertThat(lease.giveUp()).isFalse();

    assertThat(finished).containsExactly(lease);
    assertThat(lease.unsettled()).containsExactly(1);
    assertThat(lease.beginSend(1, Duration.ZERO)).isFalse();
  }

  @Test
  void ignoresARenewalAfterExpiry() {
    BundleLease inTime = lease();
    inTime.extendTo(clock.nanos() + TEN.multipliedBy(2).toNanos());
    assertThat(inTime.covers(TEN.plusSeconds(5))).isTrue();

    BundleLease late = lease();
    clock.advance(TEN.plusNanos(1));
    late.extendTo(clock.nanos() + TEN.toNanos());
    assertThat(late.covers(Duration.ZERO)).isFalse();
  }

  @Test
  void leavesAReleaseDuringARenewalToTheRenewingThread() {
    BundleLease lease = lease();
    assertThat(lease.beginRenewal()).isTrue();
    assertThat(lease.beginRenewal()).as("one renewal at a time").isFalse();

    assertThat(lease.giveUp()).as("the renewal would hide the bundle again").isFalse();

    assertThat(lease.endRenewal()).contains(Duration.ZERO);
    assertThat(lease.beginRenewal()).isFalse();
  }

  @Test
  void detectsPossibleDuplicates() {
    assertThat(lease().isPossibleDuplicate()).isFalse();
    assertThat(lease(RedeliveryCache.BundleProgress.NONE, 2).isPossibleDuplicate())
        .as("received by another replica")
        .isTrue();

    BundleLease failed = lease();
    failed.completeAll(SendOutcome.notApplied("no leader"));
    assertThat(lease(failed.progress(), 2).isPossibleDuplicate()).isFalse();
    assertThat(lease(failed.progress(), 3).isPossibleDuplicate())
        .as("received by another replica meanwhile")
        .isTrue();

    BundleLease unconfirmed = lease();
    unconfirmed.completeAll(SendOutcome.unknownOutcome("no response"));
    assertThat(lease(unconfirmed.progress(), 2).isPossibleDuplicate()).isTrue();
  }

  /** The duplicate risk survives leases that end without a send. */
  @Test
  void keepsTheDuplicateRiskAcrossLeases() {
    BundleLease untouched = lease(RedeliveryCache.BundleProgress.NONE, 3);
    for (int receives = 4; receives < 7; receives++) {
      untouched = lease(untouched.progress(), receives);
      assertThat(untouched.isPossibleDuplicate()).isTrue();
    }
    untouched.completeAll(SendOutcome.notApplied("no leader"));
    assertThat(lease(untouched.progress(), 7).isPossibleDuplicate())
        .as("refused, this time")
        .isTrue();
  }
}
