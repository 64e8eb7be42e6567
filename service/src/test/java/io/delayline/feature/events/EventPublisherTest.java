package io.delayline.feature.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.MessageId;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.runtime.QueuedExecutor;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventPublisherTest {
  private static final Instant DUE = Instant.parse("2026-01-01T00:00:00Z");
  private static final LifecycleEvent EVENT =
      LifecycleEvent.of(EventType.ACCEPTED, "orders", new MessageId("order-42", DUE), DUE);

  private final FakeEventSink topic = new FakeEventSink();
  private final QueuedExecutor calls = new QueuedExecutor();
  private final Counter lost = new SimpleMeterRegistry().counter("lost");
  private final List<String> lines = new ArrayList<>();
  private final RateLimitedLogger warnings = new RateLimitedLogger(() -> 0, lines::add);
  private final EventPublisher events = new EventPublisher(topic, calls, lost, warnings);
  private int callbacks;

  private void publish(int count) {
    for (int i = 0; i < count; i++) {
      events.publish(EVENT, () -> callbacks++);
    }
  }

  /** Dropped events still run their callbacks, because offset commits may wait for them. */
  @Test
  void dropsEventsBeyondTheInFlightLimit() {
    publish(EventPublisher.MAX_IN_FLIGHT + 7);
    assertThat(lost.count()).isEqualTo(7);
    assertThat(callbacks).isEqualTo(7);
    calls.runAll();
    publish(1);
    calls.runAll();
    assertThat(topic.events()).hasSize(EventPublisher.MAX_IN_FLIGHT + 1);
    assertThat(callbacks).isEqualTo(EventPublisher.MAX_IN_FLIGHT + 8);
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "20000, 0", "20007, 7", "40000, 20000"})
  void historyWaitsForTheEndOfABurstUnlessTooMuchIsHeld(int published, int sentDuringBurst) {
    List<Integer> sentAtSleep = new ArrayList<>();
    Sleeper endsTheBurst =
        new Sleeper() {
          @Override
          public void sleep(Duration duration) {
            sentAtSleep.add(topic.events().size());
          }

          @Override
          public void wake() {}
        };
    EventPublisher history = events.yieldingTo(sentAtSleep::isEmpty, endsTheBurst);

    for (int i = 0; i < published; i++) {
      history.publish(EVENT, () -> {});
    }
    calls.runAll();

    assertThat(sentAtSleep).containsExactly(sentDuringBurst);
    assertThat(topic.events()).hasSize(published);
  }

  /**
   * A send to a topic without a leader blocks for a second, and offsets wait for cancels' events.
   */
  @Test
  void dropsEventsQueuedBehindAFailure() {
    AtomicInteger attempts = new AtomicInteger();
    EventSink timingOut =
        (event, callback) -> {
          attempts.incrementAndGet();
          callback.accept(SendOutcome.unknownOutcome("no response"));
        };
    EventPublisher failingPublisher = new EventPublisher(timingOut, calls, lost, warnings);
    for (int i = 0; i < 100; i++) {
      failingPublisher.publish(EVENT, () -> callbacks++);
    }
    calls.runAll();
    assertThat(attempts).hasValue(1);
    assertThat(callbacks).isEqualTo(100);
    assertThat(lost.count()).isEqualTo(100);
  }

  @Test
  void sendsOneProbeAtATimeAfterATimeout() {
    topic.respondWith(SendOutcome.unknownOutcome("no response"));
    publish(1);
    calls.runAll();
    topic.respondWith(SendOutcome.ACKNOWLEDGED);
    publish(3);
    assertThat(lost.count()).as("the first event and those during the probe").isEqualTo(3);
    calls.runAll();
    publish(3);
    calls.runAll();
    assertThat(topic.events()).hasSize(4);
    assertThat(lost.count()).isEqualTo(3);
  }

  /** The log is the only indication that the topic is missing. */
  @Test
  void logsTheFirstDroppedEvent() {
    EventSink missing = (event, callback) -> callback.accept(SendOutcome.notApplied("not present"));
    EventPublisher failingPublisher = new EventPublisher(missing, Runnable::run, lost, warnings);
    failingPublisher.publish(EVENT, () -> callbacks++);
    failingPublisher.publish(EVENT, () -> callbacks++);
    assertThat(lines)
        .containsExactly(
            "Cannot write to the events topic; dropping events. Check that it exists and its Write"
                + " ACL. Cause: not present");
  }

  @Test
  void aRejectedEventDoesNotDropLaterOnes() {
    topic.respondWith(
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "too large")));
    publish(1);
    calls.runAll();
    topic.respondWith(SendOutcome.ACKNOWLEDGED);
    publish(3);
    calls.runAll();
    assertThat(topic.events()).hasSize(3);
  }
}
