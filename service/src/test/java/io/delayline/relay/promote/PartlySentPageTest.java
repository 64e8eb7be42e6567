package io.delayline.relay.promote;

import static io.delayline.relay.promote.PromoteFixture.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A partly sent page is finished if possible, because the next promoter would resend all of it. */
class PartlySentPageTest {
  private final PromoteFixture fixture = new PromoteFixture();

  @Test
  void finishesPartlySentPageDuringShutdown() throws Exception {
    LongStream.range(0, 250).forEach(i -> fixture.park(i, 1_000 * i));
    fixture.frontier(900);
    fixture.queue.afterSend(() -> fixture.stopping = fixture.queue.size() > 100);
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.cursor()).as("two pages").isEqualTo(Cursor.at(NOON + 200));

    fixture.queue.afterSend(() -> {});
    fixture.stopping = false;
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).as("no duplicates").hasSize(250).doesNotHaveDuplicates();
  }

  @Test
  void movesCursorPastSentPageDespiteClockSkew() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(61);
    fixture.queue.afterSend(() -> fixture.clock.step(Duration.ofMinutes(1)));
    fixture.promote();
    assertThat(fixture.skewMonitor.isTrusted()).isFalse();
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON + 61));
  }

  @Test
  void countsDuplicatesIfCursorCannotMove() throws Exception {
    LongStream.range(0, 3).forEach(i -> fixture.park(i, 60_000));
    fixture.frontier(900);
    for (int i = 0; i < 5_000; i++) {
      fixture.table.fail(TableCall.MOVE_CURSOR, CallFault.LOST_REQUEST);
    }
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.cursor()).isEqualTo(Cursor.at(NOON));
    assertThat(possibleDuplicates()).isEqualTo(3);

    fixture.table.heal();
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).hasSize(6);
    assertThat(possibleDuplicates()).as("each duplicate is counted once").isEqualTo(3);
  }

  @Test
  void countsDuplicatesOfUnfinishedPage() throws Exception {
    LongStream.range(0, 30).forEach(i -> fixture.park(i, 1_000 * i));
    fixture.frontier(900);
    fixture.queue.afterSend(() -> fixture.advance(PromoteFixture.VISIBILITY));
    assertThat(fixture.promote()).isFalse();
    assertThat(fixture.queued()).hasSize(10);
    assertThat(possibleDuplicates()).isEqualTo(10);

    fixture.queue.afterSend(() -> {});
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).hasSize(40);
    assertThat(possibleDuplicates()).isEqualTo(10);
  }

  @Test
  void countsDuplicatesWhenResendingAfterUnknownOutcome() throws Exception {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.LOST_RESPONSE);
    assertThat(fixture.promote()).isTrue();
    assertThat(fixture.queued()).hasSize(2);
    assertThat(possibleDuplicates()).isEqualTo(1);
  }

  private double possibleDuplicates() {
    return fixture.counter(MeterNames.REDELIVERED);
  }
}
