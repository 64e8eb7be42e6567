package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.FaultScript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Bundles received long before their due time. */
@Timeout(120)
class BundleRerouterTest {
  private static final long HOURS = 7_200_000;
  private static final long MINUTES = 600_000;

  private final DrainFixture fixture = new DrainFixture();

  private List<Long> parked() {
    return fixture.parking.parked().stream()
        .map(message -> message.source().origin().offset())
        .toList();
  }

  private void drainAfter(Duration time) throws InterruptedException {
    fixture.advance(time);
    fixture.confirmClock();
    fixture.drain();
  }

  @Test
  void parksTheRemainderOnRedeliveryAfterAnUnknownOutcome() throws Exception {
    fixture.parking.respondPerMessage(message ->
        message.source().origin().offset() == 1
            ? SendOutcome.ACKNOWLEDGED
            : SendOutcome.unknownOutcome("no response"));
    fixture.put(DrainFixture.dueAfter(1, HOURS), DrainFixture.dueAfter(2, HOURS + 1));
    fixture.drain();
    drainAfter(Duration.ofMinutes(1));
    assertThat(parked()).containsExactly(1L);
    assertThat(fixture.queue.size()).as("not requeued").isEqualTo(1);

    fixture.parking.respondPerMessage(message -> SendOutcome.ACKNOWLEDGED);
    drainAfter(Duration.ofMinutes(1));
    assertThat(parked()).as("each once").containsExactly(1L, 2L);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.budget.records()).isZero();
  }

  @Test
  void retriesParkingAfterAnUnknownOutcome() throws Exception {
    fixture.parking.respondPerMessage(message -> SendOutcome.unknownOutcome("no response"));
    fixture.put(DrainFixture.dueAfter(1, HOURS));
    fixture.drain();
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.parking.respondPerMessage(message -> SendOutcome.ACKNOWLEDGED);
    drainAfter(Duration.ofMinutes(1));
    assertThat(parked()).containsExactly(1L);
    assertThat(fixture.queue.size()).isZero();
  }

  @Test
  void doesNotRequeueAgainAfterAnUnknownOutcome() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, MINUTES));
    fixture.queue.fail(QueueCall.SEND, CallFault.LOST_RESPONSE);
    fixture.drain();
    assertThat(fixture.queue.size()).isEqualTo(2);
    for (int i = 0; i < 4; i++) {
      drainAfter(Duration.ofMinutes(1));
    }
    assertThat(fixture.queue.size()).as("no further duplicates").isEqualTo(2);
    assertThat(fixture.queue.calls(QueueCall.SEND)).isEqualTo(1);
  }

  @Test
  void requeuesBundlesDueWithinTheShortDelayLimit() throws Exception {
    fixture.put(DrainFixture.dueAfter(1, MINUTES));
    fixture.drain();
    assertThat(parked()).isEmpty();
    assertThat(fixture.queue.size()).isEqualTo(1);
    assertThat(fixture.bundles("rerouted")).isEqualTo(1);
    fixture.advance(Duration.ofSeconds(597));
    assertThat(fixture.queue.visible()).isZero();
    fixture.advance(Duration.ofSeconds(1));
    assertThat(fixture.queue.visible()).isEqualTo(1);
  }

  /** SQS would silently drop the record after 14 days. */
  @Test
  void deadLettersOnlyRecordsThatDynamoDbPermanentlyRejects() throws Exception {
    fixture.parking.respondPerMessage(message ->
        message.source().origin().offset() == 2
            ? FaultScript.permanentFailure("ValidationException")
            : SendOutcome.ACKNOWLEDGED);
    fixture.put(
        DrainFixture.dueAfter(1, HOURS),
        DrainFixture.dueAfter(2, HOURS + 1),
        DrainFixture.dueAfter(3, HOURS + 2));
    fixture.drain();
    assertThat(parked()).containsExactly(1L, 3L);
    assertThat(fixture.deadLetters.letters())
        .singleElement()
        .satisfies(letter -> {
          assertThat(letter.origin()).isEqualTo("delay-3-2");
          assertThat(letter.rejection().detail()).contains("ValidationException");
        });
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.budget.records()).isZero();
  }

  /** One record causes the rejection of the row, so the others are parked individually. */
  @Test
  void retriesTheRecordsOfARejectedRowIndividually() throws Exception {
    List<Integer> tried = new ArrayList<>();
    fixture.parking.respondPerBundle(messages -> {
      tried.add(messages.size());
      boolean bad = messages.stream().anyMatch(message -> message.source().origin().offset() == 2);
      return bad ? FaultScript.permanentFailure("ValidationException") : SendOutcome.ACKNOWLEDGED;
    });
    fixture.put(DrainFixture.dueAfter(1, HOURS), DrainFixture.dueAfter(2, HOURS + 1));
    fixture.drain();
    assertThat(tried).containsExactly(2, 1, 1);
    assertThat(parked()).containsExactly(1L);
    assertThat(fixture.deadLetters.letters()).hasSize(1);
    assertThat(fixture.queue.size()).isZero();
  }
}
