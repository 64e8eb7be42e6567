package io.delayline.relay.promote;

import static io.delayline.relay.promote.PromoteFixture.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.QueueLagFixture;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Joining rows into bundles, retrying sends, and back-pressure for overdue rows. */
@Timeout(120)
class RowPageEnqueuerTest {
  private final PromoteFixture fixture = new PromoteFixture();

  private void parkLarge(long offset, long millis) {
    fixture.park(SampleMessages.message(offset, SampleMessages.NOON.plusMillis(millis), 20_000));
  }

  private List<Integer> sizes() {
    return fixture.bundles().stream().map(List::size).toList();
  }

  @Test
  void joinsRowsOfOneSecondWithEarliestDueTime() throws Exception {
    LongStream.range(0, 10).forEach(i -> fixture.park(i, 60_900 - 100 * i));
    fixture.park(10, 61_000);
    fixture.frontier(900);
    fixture.promote();
    assertThat(sizes()).containsExactly(10, 1);
    assertThat(fixture.bundles().getFirst())
        .containsExactlyInAnyOrder(0L, 1L, 2L, 3L, 4L, 5L, 6L, 7L, 8L, 9L);
    fixture.advance(Duration.ofSeconds(58));
    assertThat(fixture.queue.visible()).as("the earliest is due at 60.0").isEqualTo(1);
  }

  @Test
  void joinsRowsUpToBundleSize() throws Exception {
    LongStream.range(0, 5).forEach(i -> parkLarge(i, 60_000));
    fixture.frontier(900);
    fixture.promote();
    assertThat(sizes()).containsExactly(2, 2, 1);
    assertThat(fixture.queue.bodies())
        .allSatisfy(body -> assertThat(body.length()).isLessThanOrEqualTo(61_440));
  }

  @Test
  void sendsOversizedRowAlone() throws Exception {
    fixture.park(1, 60_000);
    fixture.park(SampleMessages.message(2, SampleMessages.NOON.plusSeconds(60), 200_000));
    fixture.park(3, 60_000);
    fixture.frontier(900);
    fixture.promote();
    assertThat(fixture.bundles()).contains(List.of(2L));
    assertThat(
            fixture.queue.bodies().stream()
                .anyMatch(body -> body.length() > BundleBase64.size(200_000)))
        .isTrue();
  }

  @Test
  void joinedBundlesHoldAThousandRecordsAtMost() throws Exception {
    for (int row = 0; row < 3; row++) {
      fixture.park(
          LongStream.range(400L * row, 400L * row + 400)
              .mapToObj(
                  i -> SampleMessages.message(i, SampleMessages.NOON.plusSeconds(60), new byte[0]))
              .toArray(DelayedMessage[]::new));
    }
    fixture.frontier(900);
    fixture.promote();
    assertThat(sizes()).containsExactly(800, 400);
    assertThat(fixture.queued()).hasSize(1_200).doesNotHaveDuplicates();
  }

  @Test
  void keepsRetryingOnlyFailedBundlesOfPartlySentPage() throws Exception {
    LongStream.range(0, 20).forEach(i -> fixture.park(i, 300_000 + 1_000 * i));
    fixture.queue.failTransiently(7, 25);
    fixture.frontier(900);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).hasSize(20).doesNotHaveDuplicates();
  }

  @Test
  void releasesAssignmentIfSqsAcceptsNothing() throws Exception {
    LongStream.range(0, 3).forEach(i -> fixture.park(i, 300_000));
    for (int i = 0; i < 12; i++) {
      fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    }
    fixture.frontier(900);
    assertThat(fixture.promote()).isFalse();
    assertThat(Duration.between(SampleMessages.NOON, fixture.now()))
        .isBetween(Duration.ofSeconds(20), Duration.ofMinutes(1));
    assertThat(fixture.cursor()).isLessThanOrEqualTo(Cursor.at(NOON + 300));
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).containsExactlyInAnyOrder(0L, 1L, 2L);
  }

  @Test
  void keepsRetryingAfterUnknownOutcome() throws Exception {
    LongStream.range(0, 3).forEach(i -> fixture.park(i, 300_000 + 1_000 * i));
    fixture.queue.fail(QueueCall.SEND, CallFault.LOST_REQUEST);
    for (int i = 0; i < 15; i++) {
      fixture.queue.fail(QueueCall.SEND, CallFault.THROTTLED);
    }
    fixture.frontier(900);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).containsExactlyInAnyOrder(0L, 1L, 2L);
  }

  @Test
  void delaysOverdueRowsWhileDrainLags() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    fixture.advance(Duration.ofMinutes(10));
    QueueLagFixture.behind(fixture.lag, fixture.now());
    var before = fixture.now();
    assertThat(fixture.promote()).isTrue();
    assertThat(Duration.between(before, fixture.now()))
        .as("waits until the lag sample expires")
        .isEqualTo(Duration.ofSeconds(2));
    assertThat(fixture.queued()).containsExactly(1L);
  }

  @Test
  void doesNotDelayRowsThatAreNotYetDue() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    QueueLagFixture.behind(fixture.lag, fixture.now());
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.now()).isEqualTo(SampleMessages.NOON);
  }

  @Test
  void limitsBackPressureToThirtySeconds() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    fixture.advance(Duration.ofMinutes(10));
    QueueLagFixture.behind(fixture.lag, fixture.now());
    fixture.beforeEachPause = () -> QueueLagFixture.behind(fixture.lag, fixture.now());
    var before = fixture.now();
    assertThat(fixture.promote()).isTrue();
    assertThat(Duration.between(before, fixture.now())).isEqualTo(Duration.ofSeconds(30));
    assertThat(fixture.queued()).containsExactly(1L);
  }

  @Test
  void shutdownEndsBackPressureWait() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    fixture.advance(Duration.ofMinutes(10));
    QueueLagFixture.behind(fixture.lag, fixture.now());
    fixture.beforeEachPause = () -> fixture.stopping = true;
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.queue.size()).isZero();
  }
}
