package io.delayline.relay.delivery;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.delayline.model.DeadLetter;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.QueuedExecutor;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The effect of a failing dead-letter topic on callers, its own records and other topics. */
class DeadLetterPublisherTest {
  private static final Rejection REJECTION = new Rejection(RejectReason.BAD_TIME, "invalid time");
  private static final SendOutcome TIMED_OUT = SendOutcome.unknownOutcome("timed out after 8 s");

  private final ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
  private final QueuedExecutor executor = new QueuedExecutor();
  private final FakeDeadLetterSink deadLetters = new FakeDeadLetterSink();
  private final List<String> lines = new ArrayList<>();
  private final List<SendOutcome> outcomes = new ArrayList<>();
  private final DeadLetterPublisher publisher =
      new DeadLetterPublisher(
          deadLetters, executor, new RateLimitedLogger(clock::nanos, lines::add), clock::nanos);

  private void send(String delayTopic) {
    SourceRecord record =
        new SourceRecord(
            new RecordOrigin(delayTopic, 1, 7), clock.instant(), null, null, List.of());
    publisher.send(DeadLetter.of(record, REJECTION), outcomes::add);
  }

  private SendOutcome sendAndAwait(String delayTopic) {
    send(delayTopic);
    executor.runAll();
    return outcomes.getLast();
  }

  @Test
  void sendsAsynchronouslyWithBoundedConcurrency() {
    for (int i = 0; i < 100; i++) {
      send("delay");
    }
    assertThat(deadLetters.attempts()).as("sends on the calling thread").isZero();
    assertThat(executor.waiting()).as("threads").isEqualTo(4);

    executor.runAll();
    assertThat(outcomes).hasSize(100).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(deadLetters.letters()).hasSize(100);
  }

  @Test
  void blockedSendsToOneTopicLeaveThreadsForAnother() {
    for (int i = 0; i < 100; i++) {
      send("delay");
    }
    send("delay-2");

    assertThat(executor.waiting()).isEqualTo(5);
  }

  @Test
  void isTheOnlyCallerOfTheSink() {
    noClasses()
        .that()
        .doNotHaveFullyQualifiedName(DeadLetterPublisher.class.getName())
        .and()
        .doNotImplement(DeadLetterSink.class)
        .should()
        .callMethod(DeadLetterSink.class, "send", DeadLetter.class, Consumer.class)
        .check(
            new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .importPackages("io.delayline"));
  }

  /** The topic may append without acknowledging, so every attempt could add a duplicate. */
  @Test
  void sendsOneProbeAtATimeAfterATimeout() {
    deadLetters.respondOnceWith(TIMED_OUT);
    assertThat(sendAndAwait("delay"))
        .isEqualTo(
            ((SendOutcome.Retriable) TIMED_OUT)
                .withDeadLetterFault("delay.dlt UNAVAILABLE BAD_TIME false"));
    deadLetters.pauseResponses();
    outcomes.clear();
    for (int i = 0; i < 50; i++) {
      send("delay");
      executor.runAll();
    }
    assertThat(deadLetters.attempts()).as("the first one and one probe").isEqualTo(2);
    assertThat(outcomes)
        .hasSize(49)
        .allMatch(outcome -> outcome instanceof SendOutcome.Retriable later && !later.unknown());

    deadLetters.resumeResponses();
    assertThat(outcomes).hasSize(50).contains(SendOutcome.ACKNOWLEDGED);
    for (int i = 0; i < 50; i++) {
      assertThat(sendAndAwait("delay")).as("after recovery").isEqualTo(SendOutcome.ACKNOWLEDGED);
    }
  }

  @Test
  void isolatesAFailingTopic() {
    deadLetters.respondOnceWith(TIMED_OUT);
    sendAndAwait("delay");
    deadLetters.pauseResponses();
    send("delay");
    send("delay-2");
    send("delay-2");
    executor.runAll();

    assertThat(deadLetters.attempts()).as("the first, a probe, and both of the other").isEqualTo(4);
  }

  @Test
  void logsAFailureOnceAndReportsItUntilRecovery() {
    assertThat(sendAndAwait("delay")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(publisher.problem()).isEmpty();

    deadLetters.respondWith(TIMED_OUT);
    for (int i = 0; i < 100; i++) {
      sendAndAwait("delay");
      clock.advance(Duration.ofSeconds(10));
    }
    assertThat(lines).singleElement().asString().contains("delay.dlt", "timed out after 8 s");
    assertThat(publisher.problem()).contains(lines.getFirst());

    deadLetters.respondWith(SendOutcome.ACKNOWLEDGED);
    assertThat(sendAndAwait("delay")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(sendAndAwait("delay")).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(publisher.problem()).isEmpty();
    assertThat(lines).hasSize(2).last().asString().contains("delay.dlt", "accepts records again");
  }

  @Test
  void reportsPermanentRejectionsAsRetriableWithAWarning() {
    deadLetters.respondOnceWith(
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "denied")));

    assertThat(sendAndAwait("delay"))
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
    assertThat(publisher.problem()).hasValueSatisfying(text -> assertThat(text).contains("denied"));
    assertThat(lines).hasSize(1);
    assertThat(sendAndAwait("delay")).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }

  /** For example an oversized record: the topic is healthy and only that record waits. */
  @Test
  void reportsAnImmediateRejectionWithoutBlockingOtherRecords() {
    SendOutcome never =
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "too large"));
    for (int i = 0; i < 10; i++) {
      deadLetters.respondOnceWith(never);
      send("delay");
      send("delay");
      send("delay");
      executor.runAll();
      assertThat(publisher.problem()).isPresent();
      clock.advance(Duration.ofSeconds(38));
    }
    assertThat(deadLetters.letters()).as("the others").hasSize(20);
    assertThat(lines).hasSize(1);
    clock.advance(Duration.ofMinutes(2));
    assertThat(publisher.problem()).isEmpty();
  }

  @Test
  void opensTheCircuitBreakerAfterASlowRejection() {
    deadLetters.during(() -> clock.advance(Duration.ofSeconds(1)));
    deadLetters.respondWith(
        new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, "denied")));
    sendAndAwait("delay");
    deadLetters.pauseResponses();
    send("delay");
    send("delay");
    executor.runAll();
    assertThat(deadLetters.attempts()).as("the first, and a probe").isEqualTo(2);
  }

  @Test
  void reportsEveryFailingTopic() {
    deadLetters.respondWith(TIMED_OUT);
    sendAndAwait("delay");
    sendAndAwait("delay-2");

    assertThat(publisher.problem())
        .hasValueSatisfying(text -> assertThat(text).contains("delay.dlt", "delay-2.dlt"));
  }

  /** Another replica may have taken over the records by then. */
  @Test
  void clearsTheWarningAfterAnHourWithoutAttempts() {
    deadLetters.respondOnceWith(TIMED_OUT);
    sendAndAwait("delay");
    clock.advance(Duration.ofHours(1).minusNanos(1));
    assertThat(publisher.problem()).isPresent();

    clock.advance(Duration.ofNanos(1));
    assertThat(publisher.problem()).isEmpty();
  }

  @Test
  void failsRetriablyDuringShutdown() {
    executor.shutdown();
    send("delay");

    assertThat(outcomes)
        .singleElement()
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, later -> assertThat(later.unknown()).isFalse());
    executor.open();
    assertThat(sendAndAwait("delay")).isEqualTo(SendOutcome.ACKNOWLEDGED);
  }
}
