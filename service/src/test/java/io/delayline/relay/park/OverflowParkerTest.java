package io.delayline.relay.park;

import static io.delayline.relay.park.ParkFixture.dueIn;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.relay.park.OverflowSink.OverflowedBundle;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.InFlightBudget;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class OverflowParkerTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final ParkFixture fixture = new ParkFixture();
  private final InFlightBudget writeBudget = new InFlightBudget(100, 1_000_000);
  private final OverflowParker parking =
      new OverflowParker(fixture.parker, fixture.rows, writeBudget);

  private OverflowedBundle overflowed(List<DelayedMessage> messages) {
    return new OverflowedBundle(fixture.packer.pack(messages).getFirst().bundle(), messages);
  }

  private static List<DelayedMessage> ofOneSecond(int from, int to) {
    return LongStream.range(from, to).mapToObj(i -> dueIn(i, HOUR)).toList();
  }

  private void assertBudgetReleased() {
    assertThat(writeBudget.records()).isZero();
    assertThat(writeBudget.bytes()).isZero();
  }

  @Test
  void returnsOneOutcomePerMessageInOrder() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.PARTLY_REJECTED);
    List<DelayedMessage> messages = ofOneSecond(0, 20);
    List<List<SendOutcome>> answers =
        parking.park(
            List.of(overflowed(messages), overflowed(List.of(dueIn(20, HOUR.plusSeconds(1))))));

    assertThat(answers).extracting(List::size).containsExactly(20, 1);
    for (int i = 0; i < 20; i++) {
      boolean parked = fixture.parked().contains((long) i);
      assertThat(answers.get(0).get(i) instanceof SendOutcome.Acknowledged)
          .as("message " + i)
          .isEqualTo(parked);
    }
    assertThat(answers.get(0)).anyMatch(SendOutcome.PermanentFailure.class::isInstance);
    assertBudgetReleased();
  }

  @Test
  void parksDuplicateBundlesAsOneRow() {
    OverflowedBundle one = overflowed(List.of(dueIn(1, HOUR)));
    OverflowedBundle copy = overflowed(List.of(dueIn(1, HOUR)));
    assertThat(parking.park(List.of(one, copy)))
        .containsExactly(List.of(SendOutcome.ACKNOWLEDGED), List.of(SendOutcome.ACKNOWLEDGED));
    assertThat(fixture.parked()).containsExactly(1L);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void overflowsWhileWriteBudgetIsExhausted() {
    writeBudget.acquire(100, 0);
    assertThat(parking.park(List.of(overflowed(ofOneSecond(0, 5)))).getFirst())
        .hasSize(5)
        .containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.table.calls(TableCall.PUT_ROWS)).isZero();
    assertThat(fixture.queued()).containsExactlyInAnyOrder(0L, 1L, 2L, 3L, 4L);
    assertThat(writeBudget.records()).isEqualTo(100);
  }

  @Test
  void releasesWriteBudgetAfterFailure() {
    fixture.table.fail(TableCall.PUT_ROWS, CallFault.LOST_RESPONSE);
    fixture.queue.fail(FakeDelayQueue.QueueCall.SEND, CallFault.LOST_REQUEST);
    assertThat(
            parking.park(
                List.of(
                    overflowed(
                        List.of(SampleMessages.message(1, SampleMessages.NOON.plus(HOUR), 9))))))
        .singleElement()
        .satisfies(answers -> assertThat(answers).allMatch(ParkFixture::isUnknown));
    assertBudgetReleased();
  }
}
