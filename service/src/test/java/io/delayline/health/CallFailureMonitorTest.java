package io.delayline.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.FakeTopicMetadata;
import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CallFailureMonitorTest {
  private static final SendOutcome THROTTLED = SendOutcome.notApplied("RequestThrottled");

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final CallFailureMonitor monitor = new CallFailureMonitor(clock::nanos);
  private final MonitoredResource queue = monitor.resource("SQS queue", "bundles");
  private final List<String> log = new ArrayList<>();

  private void send(SendOutcome... entries) {
    queue.batch(ExternalCall.ENQUEUE_NEW, () -> List.of(entries));
  }

  private void deliver(String topic, SendOutcome outcome) {
    monitor
        .topic(topic)
        .send(
            ExternalCall.DELIVER,
            callback -> callback.accept(outcome),
            passedOn -> assertThat(passedOn).isSameAs(outcome));
  }

  private static SendOutcome rejected(String detail) {
    return new SendOutcome.PermanentFailure(new Rejection(RejectReason.TARGET_REFUSED, detail));
  }

  private void everySecond(int seconds, Runnable action) {
    for (int i = 0; i < seconds; i++) {
      action.run();
      clock.advance(Duration.ofSeconds(1));
      monitor.check(log::add, log::add);
    }
  }

  private void idle(int seconds) {
    everySecond(seconds, () -> {});
  }

  @Test
  void logsAnOutageOnceAMinuteAndItsRecoveryOnce() {
    everySecond(100, () -> send(THROTTLED));
    everySecond(60, () -> send(SendOutcome.ACKNOWLEDGED));

    String call = "SendMessageBatch (enqueue new records) on SQS queue 'bundles' ";
    String advice = " Raise the capacity or quota, or reduce the load. Cause: RequestThrottled";
    assertThat(log)
        .containsExactly(
            call + "has failed for 15 s." + advice,
            call + "has failed for 75 s." + advice,
            call + "has recovered.");
  }

  @Test
  void ignoresThrottlingOfAFifthOfTheCalls() {
    Random random = new Random(1);
    everySecond(
        600,
        () -> random.doubles(3).forEach(p -> send(p < 0.2 ? THROTTLED : SendOutcome.ACKNOWLEDGED)));

    assertThat(log).isEmpty();
  }

  @Test
  void reportsBatchesThatKeepFailingInPartButStaysReady() {
    everySecond(30, () -> send(SendOutcome.ACKNOWLEDGED, THROTTLED));
    assertThat(monitor.problems())
        .singleElement()
        .asString()
        .contains("at least half", "RequestThrottled");
    assertThat(monitor.outage()).isEmpty();

    everySecond(10, () -> send(SendOutcome.ACKNOWLEDGED));
    assertThat(monitor.problems()).isEmpty();
  }

  @Test
  void emptyBatchesAndOtherPurposesDoNotHideAFailure() {
    everySecond(
        20,
        () -> {
          send(THROTTLED);
          send();
          queue.batch(ExternalCall.ENQUEUE_PROMOTED, () -> List.of(SendOutcome.ACKNOWLEDGED));
        });

    assertThat(monitor.outage()).isPresent();
  }

  @Test
  void ignoresOneThrottledCallOnceItsActionHasSucceededForAnotherPurpose() {
    Runnable other =
        () -> queue.batch(ExternalCall.ENQUEUE_PROMOTED, () -> List.of(SendOutcome.ACKNOWLEDGED));
    send(THROTTLED);
    everySecond(30, other);
    assertThat(log).isEmpty();

    queue.batch(ExternalCall.REQUEUE, () -> List.of(SendOutcome.notApplied("AccessDenied")));
    everySecond(30, other);
    assertThat(monitor.problems()).singleElement().asString().contains("requeue");
  }

  @Test
  void aSingleFailureExpiresButASecondOneLastsLongEnoughForTheAlarm() {
    send(THROTTLED);
    idle(90);
    assertThat(monitor.problems()).isEmpty();
    assertThat(log.getLast()).contains("has not been repeated");

    idle(600);
    send(THROTTLED);
    idle(240);
    assertThat(monitor.problems()).hasSize(1);
    idle(60);
    assertThat(monitor.problems()).isEmpty();
  }

  @Test
  void reportsATargetThatDeniesAccessOrRejectsEverythingButNotOneBadRecord() {
    deliver("one-bad-record", rejected("RecordTooLargeException"));
    deliver("denied", rejected("TopicAuthorizationException"));
    everySecond(20, () -> deliver("compacted", rejected("InvalidRecordException")));

    assertThat(monitor.problems())
        .satisfiesExactly(
            text -> assertThat(text).contains("'denied'", "Grant Write"),
            text -> assertThat(text).contains("'compacted'"));
  }

  @Test
  void reportsAMissingTargetUntilItIsCreated() {
    FakeTopicMetadata cluster = new FakeTopicMetadata();
    TopicMetadataLookup topics =
        new MonitoredTopicMetadata(cluster, monitor, monitor.resource("Kafka cluster", "test"));
    everySecond(20, () -> topics.partitions("orders"));
    assertThat(monitor.problems())
        .singleElement()
        .asString()
        .contains("'orders'", "does not exist", "Create");
    assertThat(monitor.outage()).isEmpty();

    cluster.create("orders", 1);
    assertThat(topics.partitions("orders")).isEqualTo(1);
    assertThat(monitor.problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"QueueDoesNotExist", "AWS.SimpleQueueService.NonExistentQueue"})
  void advisesARecoveryForADeletedQueue(String code) {
    everySecond(
        20, () -> send(SendOutcome.notApplied(code + ": The specified queue does not exist.")));

    assertThat(monitor.problems())
        .singleElement()
        .asString()
        .contains("delayline recover")
        .doesNotContain("Create");
  }

  @Test
  void boundsReportsAndLogLinesForManyTargetsAndLaterTracksNewOnes() {
    for (int i = 0; i < 3 * CallFailureMonitor.MAX_RESOURCES; i++) {
      deliver("topic\n" + i, SendOutcome.notApplied("\u001b[2J".repeat(1_000)));
    }
    idle(60);
    assertThat(monitor.problems()).hasSize(CallFailureMonitor.MAX_REPORTED);
    assertThat(log)
        .hasSize(CallFailureMonitor.MAX_REPORTED)
        .allSatisfy(
            line -> assertThat(line).hasSizeLessThan(600).doesNotContainPattern("\\p{Cntrl}"));

    idle(31);
    everySecond(20, () -> deliver("orders", THROTTLED));
    assertThat(monitor.problems()).singleElement().asString().contains("'orders'");
  }
}
