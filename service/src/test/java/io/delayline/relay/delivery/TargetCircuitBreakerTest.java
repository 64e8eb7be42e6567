package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DeadLetter;
import io.delayline.model.DeliveryPath;
import io.delayline.model.SendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The effect of a target that times out on its messages, other targets and the health probe. */
class TargetCircuitBreakerTest {
  private static final SendOutcome TIMED_OUT = SendOutcome.unknownOutcome("timed out after 8 s");

  private final MessageDelivererFixture fixture;

  TargetCircuitBreakerTest() throws InterruptedException {
    fixture = new MessageDelivererFixture();
  }

  @Test
  void sendsOneProbeAtATimeAfterATimeout() {
    fixture.emitter.respondOnceWith("orders", TIMED_OUT);
    assertThat(fixture.deliver("orders")).isEqualTo(TIMED_OUT);

    fixture.emitter.pauseResponses();
    List<SendOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < 50; i++) {
      fixture.deliverer.deliver(
          MessageDelivererFixture.message("orders", null),
          DeliveryPath.QUEUE,
          false,
          outcomes::add);
      fixture.executor.runAll();
    }
    assertThat(fixture.emitter.attempts()).as("the first one and one probe").hasSize(2);
    assertThat(outcomes)
        .hasSize(49)
        .allMatch(outcome -> outcome instanceof SendOutcome.Retriable later && !later.unknown());

    fixture.emitter.resumeResponses();
    assertThat(outcomes).hasSize(50).contains(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.deliver("orders")).as("after recovery").isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void keepsDeliveringToOtherTopics() {
    fixture.emitter.respondWith("orders", TIMED_OUT);
    for (int i = 0; i < 10; i++) {
      fixture.deliver("orders");
      assertThat(fixture.deliver("audit")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    }
    assertThat(fixture.emitter.written("audit")).hasSize(10);
  }

  @Test
  void marksTheClusterUnavailableOnlyAfterAnUnknownOutcome() {
    fixture.emitter.respondOnceWith("orders", SendOutcome.notApplied("not leader"));
    fixture.deliver("orders");
    assertThat(fixture.cluster.available()).isTrue();

    fixture.emitter.respondOnceWith("orders", TIMED_OUT);
    fixture.deliver("orders");
    assertThat(fixture.cluster.available()).isFalse();
  }

  @Test
  void aDeliveryShowsThatTheClusterIsAvailable() throws InterruptedException {
    fixture.deliver("orders");
    fixture.topics.reachable(false);
    fixture.cluster.runOnce();

    assertThat(fixture.cluster.available()).isTrue();
  }

  @Test
  void freesTheProbeSlotWhenTheExecutorRejects() {
    fixture.emitter.respondOnceWith("orders", TIMED_OUT);
    fixture.deliver("orders");
    fixture.executor.shutdown();
    fixture.deliverer.deliver(
        MessageDelivererFixture.message("orders", null),
        DeliveryPath.QUEUE,
        false,
        fixture.outcomes::add);

    assertThat(fixture.outcomes.getLast()).isInstanceOf(SendOutcome.Retriable.class);
    fixture.executor.open();
    assertThat(fixture.deliver("orders")).as("the next probe").isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void callsBackOnceAndRecoversWhenTheEmitterThrows() {
    AtomicInteger calls = new AtomicInteger();
    MessageDeliverer delivery =
        fixture.newDeliverer(
            (message, headers) ->
                callback -> {
                  if (calls.incrementAndGet() <= 2) {
                    throw new IllegalStateException("no producer");
                  }
                  callback.accept(SendOutcome.ACKNOWLEDGED);
                  throw new IllegalStateException("after the callback");
                },
            fixture.deadLetters);
    List<SendOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      delivery.deliver(
          MessageDelivererFixture.message("orders", null),
          DeliveryPath.QUEUE,
          false,
          outcomes::add);
      fixture.executor.runAll();
    }
    assertThat(outcomes).hasSize(3).endsWith(SendOutcome.ACKNOWLEDGED);
    assertThat(outcomes.getFirst())
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isTrue());
  }

  @Test
  void callsBackWhenTheDeadLetterSinkThrows() {
    MessageDeliverer delivery =
        fixture.newDeliverer(
            fixture.emitter,
            new DeadLetterSink() {
              @Override
              public String topicOf(DeadLetter letter) {
                return "delay.dlt";
              }

              @Override
              public void send(DeadLetter letter, Consumer<SendOutcome> callback) {
                throw new IllegalStateException("no producer");
              }
            });
    delivery.deliver(
        MessageDelivererFixture.message("payments", null),
        DeliveryPath.QUEUE,
        false,
        fixture.outcomes::add);
    fixture.executor.runAll();

    assertThat(fixture.outcomes).singleElement().isInstanceOf(SendOutcome.Retriable.class);
  }

  @Test
  void aFailingPartitionDoesNotBlockOtherPartitions() {
    fixture.emitter.respondOnceWith("orders", TIMED_OUT);
    fixture.deliver(MessageDelivererFixture.message("orders", 0));
    fixture.emitter.pauseResponses();
    for (int partition : List.of(0, 0, 1, 1)) {
      fixture.deliverer.deliver(
          MessageDelivererFixture.message("orders", partition),
          DeliveryPath.QUEUE,
          false,
          fixture.outcomes::add);
      fixture.executor.runAll();
    }
    fixture.emitter.resumeResponses();

    assertThat(fixture.emitter.written("orders"))
        .extracting(WrittenRecord::partition)
        .containsExactly(0, 1, 1);
  }
}
