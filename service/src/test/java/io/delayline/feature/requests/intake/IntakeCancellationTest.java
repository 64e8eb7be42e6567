package io.delayline.feature.requests.intake;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.model.Header;
import io.delayline.model.SendOutcome;
import io.delayline.relay.intake.IntakeLoopFixture;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Cancel and replacement records, from the poll to the commit. */
class IntakeCancellationTest {
  private static final Instant DUE = IntakeLoopFixture.NOON.plusSeconds(600);

  private final IntakeLoopFixture fixture = new IntakeLoopFixture();

  @BeforeEach
  void start() {
    fixture.confirmClock();
    fixture.start();
  }

  private void write(Instant created, String... namesAndTexts) {
    List<Header> headers = headers(namesAndTexts);
    fixture.delayTopics.add(IntakeLoopFixture.ZERO, created, null, new byte[1], headers);
  }

  private static List<Header> headers(String... namesAndTexts) {
    List<Header> headers = new ArrayList<>(List.of(header("delay-topic", "orders")));
    headers.add(header("delay-id", "a"));
    for (int i = 0; i < namesAndTexts.length; i += 2) {
      headers.add(header(namesAndTexts[i], namesAndTexts[i + 1]));
    }
    return headers;
  }

  private static Header header(String name, String text) {
    return new Header(name, text.getBytes(UTF_8));
  }

  private static String millis(Instant time) {
    return Long.toString(time.toEpochMilli());
  }

  private void cancel() {
    write(IntakeLoopFixture.NOON, "delay-cancel", "true", "delay-until", millis(DUE));
    fixture.runIteration();
  }

  /** The jump exceeds the session timeout, so intake needs an extra iteration to rejoin. */
  private void advanceToDue() {
    fixture.commit();
    fixture.clock.advance(Duration.between(fixture.clock.instant(), DUE));
    fixture.runIteration();
    fixture.runIteration();
  }

  private List<EventType> results() {
    return fixture.cancels.topic.events().stream().map(LifecycleEvent::kind).toList();
  }

  private long committed() {
    return fixture.delayTopics.committed(IntakeLoopFixture.ZERO);
  }

  @Test
  void publishesResultAndCommitsCancel() {
    cancel();
    fixture.commit();
    assertThat(results()).containsExactly(EventType.CANCELLED);
    assertThat(committed()).isEqualTo(1);
    assertThat(fixture.queue.size()).isZero();
    assertThat(fixture.budget.records()).isZero();
  }

  /** The message is polled at its due time, long after its cancel. */
  @Test
  void theCancelCanBeReadBeforeTheMessage() throws Exception {
    cancel();
    advanceToDue();
    write(IntakeLoopFixture.NOON.minusMillis(1), "delay-until", millis(DUE));
    write(IntakeLoopFixture.NOON, "delay-until", millis(DUE));
    fixture.runIteration();
    fixture.timer.runOnce();
    assertThat(fixture.emitter.delivered()).as("the one that was written later").hasSize(1);
    fixture.commit();
    assertThat(committed()).isEqualTo(3);
  }

  private void writeReplacement() {
    write(
        IntakeLoopFixture.NOON,
        "delay-replaces",
        millis(DUE),
        "delay-until",
        millis(DUE.plusSeconds(60)));
  }

  @Test
  void dispatchesReplacementAfterCancelIsDecided() {
    fixture.cancels.table.fail(TableCall.DECIDE_MARKER, CallFault.THROTTLED);
    writeReplacement();
    fixture.runIteration();
    assertThat(fixture.queue.size()).isZero();
    assertThat(results()).isEmpty();
    fixture.clock.advance(Duration.ofMillis(200));
    fixture.runIteration();
    assertThat(results()).containsExactly(EventType.MOVED);
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.commit();
    assertThat(committed()).isEqualTo(1);
  }

  /** After a crash before the event is published, another replica must publish it. */
  @Test
  void resultEventDelaysCommitButNotReplacement() {
    fixture.cancels.topic.pauseResponses();
    writeReplacement();
    fixture.runIteration();
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.commit();
    assertThat(committed()).isZero();
    fixture.cancels.topic.resumeResponses();
    fixture.commit();
    assertThat(results()).containsExactly(EventType.MOVED);
    assertThat(committed()).isEqualTo(1);
  }

  /** The result event is dropped and counted. */
  @Test
  void commitsWhenEventsTopicIsUnavailable() {
    fixture.cancels.topic.respondWith(SendOutcome.unknownOutcome("timeout"));
    cancel();
    fixture.commit();
    assertThat(committed()).isEqualTo(1);
    assertThat(fixture.registry.counter("lost").count()).isEqualTo(1);
  }

  /** The offset must not wait for the table. */
  @Test
  void enqueuesMessageWhenCancellationCheckFails() {
    advanceToDue();
    fixture.cancels.table.fail(TableCall.READ_MARKERS, CallFault.LOST_REQUEST);
    write(IntakeLoopFixture.NOON, "delay-until", millis(DUE));
    fixture.runIteration();
    fixture.runIteration();
    assertThat(fixture.queue.size()).isEqualTo(1);
    fixture.commit();
    assertThat(committed()).isEqualTo(1);
    assertThat(fixture.emitter.delivered()).isEmpty();
  }

  /** Cancels that wait for the table must not block short delays. */
  @Test
  void evictsPayloadsOfWaitingCancels() {
    for (int i = 0; i < IntakeLoopFixture.MAX_UNCOMMITTED; i++) {
      write(IntakeLoopFixture.NOON, "delay-cancel", "true", "delay-until", millis(DUE));
    }
    fixture.intake.runOnce();
    assertThat(fixture.evictedCount()).isEqualTo(IntakeLoopFixture.MAX_UNCOMMITTED);
    assertThat(fixture.budget.records()).isZero();
    fixture.runIteration();
    fixture.commit();
    assertThat(committed()).isEqualTo(IntakeLoopFixture.MAX_UNCOMMITTED);
    assertThat(fixture.budget.bytes()).isZero();
    assertThat(fixture.evictedCount()).isZero();
  }

  /** Evicted records are small, but many of them add up. */
  @Test
  void chargesEvictedCancelsToByteBudget() {
    for (int i = 0; i < IntakeLoopFixture.MAX_UNCOMMITTED; i++) {
      write(IntakeLoopFixture.NOON, "delay-cancel", "true", "delay-until", millis(DUE));
    }
    fixture.intake.runOnce();
    assertThat(fixture.budget.bytes()).isGreaterThan(500 * IntakeLoopFixture.MAX_UNCOMMITTED);
  }

  /** The payload is refetched once the cancel is decided. */
  @Test
  void evictsReplacementsThatExceedQuota() {
    IntakeLoopFixture tight = new IntakeLoopFixture(8_000);
    tight.confirmClock();
    tight.start();
    for (int i = 0; i < 3; i++) {
      tight.delayTopics.add(
          IntakeLoopFixture.ZERO,
          IntakeLoopFixture.NOON,
          null,
          new byte[1_000],
          headers("delay-replaces", millis(DUE), "delay-until", millis(DUE.plusSeconds(60 + i))));
    }
    tight.intake.runOnce();
    assertThat(tight.evictedCount()).isEqualTo(2);
    for (int i = 0; i < 6; i++) {
      tight.runIteration();
    }
    assertThat(tight.cancels.topic.events())
        .extracting(LifecycleEvent::kind)
        .containsOnly(EventType.MOVED);
    assertThat(tight.queue.size()).isEqualTo(3);
    tight.commit();
    assertThat(tight.delayTopics.committed(IntakeLoopFixture.ZERO)).isEqualTo(3);
    assertThat(tight.budget.bytes()).isZero();
  }
}
