package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.PreparedDelivery;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.runtime.MeterNames;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class QueueDrainerTest {
  private final DrainFixture fixture = new DrainFixture();

  @AfterEach
  void nothingIsLeftInFlight() {
    fixture.assertNothingInFlight();
  }

  @Test
  void deliversAtTheDueMillisecondAndThenDeletes() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 700), DrainFixture.dueAfter(2, 300));
    fixture.drainer.runOnce();
    assertThat(fixture.budget.records()).isEqualTo(2);
    assertThat(fixture.budget.bytes())
        .as("the records without the SQS body")
        .isEqualTo(
            (DrainFixture.dueAfter(1, 0).source().footprint() + PreparedDelivery.OVERHEAD_BYTES)
                * 2);
    fixture.runTimerUntil(SampleMessages.NOON.plusMillis(299));
    assertThat(fixture.delivered()).containsExactly(2L);
    assertThat(fixture.queue.calls(QueueCall.DELETE)).isZero();

    fixture.runTimerUntil(SampleMessages.NOON.plusMillis(700));
    fixture.batches.runAll();
    assertThat(fixture.delivered()).containsExactly(2L, 1L);
    assertThat(fixture.emitter.delivered())
        .allSatisfy(e -> assertThat(e.at()).isEqualTo(e.message().due()));
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.redelivered()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"1000, 0, 100", "999, 0, 0", "1000, -1, 0"})
  void defersDeletesOnlyDuringABurstThatWasReceivedInTime(
      int records, int dueMillis, int deferredMillis) throws Exception {
    fixture.put(
        IntStream.range(0, records)
            .mapToObj(i -> DrainFixture.dueAfter(i, dueMillis))
            .toArray(DelayedMessage[]::new));
    fixture.drainer.runOnce();
    fixture.timer.runOnce(); // its sleep ends at once, because scheduling woke it
    long sent = fixture.clock.millis();
    fixture.batches.runAll();

    assertThat(fixture.delivered()).hasSize(records);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.clock.millis() - sent).isEqualTo(deferredMillis);
  }

  @Test
  void deletesOnlyAfterAllRecordsAreSettled() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 0), DrainFixture.dueAfter(2, 0));
    fixture.emitter.pauseResponses();
    fixture.drainer.runOnce();
    fixture.timer.runOnce();
    assertThat(fixture.emitter.attempts()).hasSize(2);
    assertThat(fixture.queue.size()).isEqualTo(1);

    fixture.emitter.resumeResponses();
    fixture.batches.runAll();
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void deletesTheBundlesOfOneReceiveInOneCall() throws Exception {
    for (int i = 0; i < 10; i++) {
      fixture.put(DrainFixture.dueAfter(i, 0));
    }
    fixture.drain();

    assertThat(fixture.delivered()).hasSize(10);
    assertThat(fixture.queue.calls(QueueCall.DELETE)).isEqualTo(1);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void doesNotReceiveUnderBackPressure() {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.mayReceive = false;
    assertThat(fixture.drainer.runOnce()).isFalse();
    fixture.mayReceive = true;
    fixture.queueBudget.acquire(4_501, 0);
    assertThat(fixture.drainer.runOnce()).isFalse();
    assertThat(fixture.queue.calls(QueueCall.RECEIVE)).isZero();
    fixture.queueBudget.release(4_501, 0);
  }

  @Test
  void freesTheBudgetWhenTheReceiveFails() {
    fixture.queue.fail(QueueCall.RECEIVE, CallFault.THROTTLED);

    assertThatThrownBy(fixture.drainer::runOnce).isInstanceOf(ServiceUnavailableException.class);
  }

  @Test
  void freesTheBudgetWhenTheExecutorRejects() {
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.batches.shutdown();

    assertThatThrownBy(fixture.drainer::runOnce).isInstanceOf(RejectedExecutionException.class);
  }

  @Test
  void requeuesAnEarlyBundleWithItsRemainingDelay() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 3_000));
    fixture.drain();
    assertThat(fixture.bundles("rerouted")).isEqualTo(1);
    assertThat(fixture.queue.size()).as("the new one; the old one is deleted").isEqualTo(1);
    assertThat(fixture.queue.visible()).isZero();
    assertThat(fixture.delivered()).isEmpty();

    fixture.runTimerUntil(SampleMessages.NOON.plusMillis(1_000));
    fixture.drain();
    fixture.runTimerUntil(SampleMessages.NOON.plusMillis(3_000));
    fixture.batches.runAll();
    assertThat(fixture.emitter.delivered())
        .singleElement()
        .satisfies(e -> assertThat(e.at()).isEqualTo(e.message().due()));
  }

  /** The replica that receives the new message cannot know of the earlier receive. */
  @Test
  void countsPossibleDuplicatesWhenItRequeuesARedeliveredEarlyBundle() throws Exception {
    var possibleDuplicates = fixture.registry.counter(MeterNames.REDELIVERED);
    fixture.put(DrainFixture.dueAfter(1, 3_000));
    fixture.drain();
    assertThat(possibleDuplicates.count()).isZero();

    fixture.put(DrainFixture.dueAfter(2, 3_000), DrainFixture.dueAfter(3, 3_000));
    assertThat(fixture.queue.receive(1, Duration.ZERO, Duration.ZERO)).hasSize(1);
    fixture.drain();

    assertThat(fixture.bundles("rerouted")).isEqualTo(2);
    assertThat(possibleDuplicates.count()).isEqualTo(2);
  }

  @Test
  void parksAndDeletesAnOverflowBundle() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 2_000_000), DrainFixture.dueAfter(2, 2_000_001));
    fixture.drain();
    assertThat(fixture.parking.parked())
        .extracting(message -> message.source().origin().offset())
        .containsExactly(1L, 2L);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.bundles("rerouted")).isEqualTo(1);
    assertThat(fixture.delivered()).as("not delivered early").isEmpty();
  }

  @Test
  void retriesFailedParkingOnRedelivery() throws Exception {
    fixture.parking.respondPerMessage(message -> SendOutcome.notApplied("throttled"));
    fixture.put(DrainFixture.dueAfter(1, 2_000_000));
    fixture.drain();
    assertThat(fixture.queue.size()).isEqualTo(1);

    fixture.parking.respondPerMessage(message -> SendOutcome.ACKNOWLEDGED);
    fixture.advance(Duration.ofMinutes(1));
    fixture.drain();
    assertThat(fixture.parking.parked()).hasSize(1);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void requeuesOnlyTheUnparkedRecords() throws Exception {
    fixture.parkOnlyTheFirstRecord();
    fixture.put(DrainFixture.dueAfter(1, 2_000_000), DrainFixture.dueAfter(2, 2_000_001));
    fixture.drain();
    assertThat(fixture.bundles("resent")).isEqualTo(1);
    assertThat(fixture.queue.size()).as("the rest; the old one is deleted").isEqualTo(1);

    fixture.assertRemainderIsParkedOnRedelivery();
  }

  @Test
  void computesTheDelayFromTheEarliestRecord() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, 10_999), DrainFixture.dueAfter(2, 10_000));
    fixture.drain();
    fixture.clock.advance(
        Duration.between(fixture.clock.instant(), SampleMessages.NOON.plusMillis(8_000)));

    assertThat(fixture.queue.visible()).as("visible at the start of the lead time").isEqualTo(1);
  }

  @Test
  void deadLettersAndDeletesAnUnreadableBody() throws Exception {
    fixture.queue.put("no bundle: привет", Duration.ZERO);
    fixture.drain();

    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .satisfies(letter -> {
          assertThat(letter.rejection().reason().name()).isEqualTo("UNREADABLE");
          assertThat(new String(letter.value(), StandardCharsets.UTF_8))
              .isEqualTo("no bundle: привет");
          assertThat(letter.origin()).startsWith("delay-queue-");
        });
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void doesNotDeadLetterAgainAfterAFailedDelete() throws Exception {
    fixture.queue.put("no bundle", Duration.ZERO);
    fixture.queue.fail(QueueCall.DELETE, CallFault.THROTTLED);
    fixture.drain();
    fixture.advance(DrainFixture.LEASE);
    fixture.drain();

    assertThat(fixture.deadLetters.letters()).hasSize(1);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void leavesNewerBundlesInTheQueue() throws Exception {
    byte[] bytes = SampleMessages.bundle(DrainFixture.dueAfter(1, 0)).bytes().clone();
    bytes[0] = 2;
    String body = Base64.getEncoder().encodeToString(bytes);
    fixture.queue.put(body, Duration.ZERO);
    for (int i = 0; i < 5; i++) {
      fixture.drain();
      fixture.advance(Duration.ofMinutes(1));
    }
    assertThat(fixture.queue.bodies()).containsExactly(body);
    assertThat(fixture.deadLetters.letters()).isEmpty();
    assertThat(fixture.bundles("newer")).isEqualTo(5);
  }

  @Test
  void drainsABurstWithFewCalls() throws Exception {
    fixture.put(
        LongStream.range(0, 2_000)
            .mapToObj(i -> DrainFixture.dueAfter(i, i % 1_000))
            .toArray(DelayedMessage[]::new));
    int bundles = fixture.queue.size();
    fixture.drainer.runOnce();
    fixture.runTimerUntil(SampleMessages.NOON.plusMillis(1_000));
    fixture.batches.runAll();

    assertThat(bundles).isLessThanOrEqualTo(10);
    assertThat(fixture.delivered()).hasSize(2_000).doesNotHaveDuplicates();
    assertThat(fixture.queue.calls(QueueCall.DELETE)).isEqualTo(1);
  }

  @Test
  void doesNotRerouteWhileTheClockIsSkewed() throws Exception {
    fixture.clock.step(Duration.ofHours(-1));
    fixture.put(DrainFixture.dueAfter(1, 0));
    fixture.drainer.runOnce();
    assertThat(fixture.timer.size()).as("scheduled, not rerouted").isEqualTo(1);
    fixture.leases.runOnce();

    fixture.clock.step(Duration.ofHours(1));
    fixture.confirmClock();
    fixture.timer.runOnce();
    fixture.batches.runAll();
    assertThat(fixture.delivered()).as("the lease was released").isEmpty();
    fixture.drain();
    assertThat(fixture.delivered()).containsExactly(1L);
  }
}
