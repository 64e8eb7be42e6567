package io.delayline.feature.requests.decide;

import static io.delayline.feature.requests.check.CancellationFixture.message;
import static io.delayline.feature.requests.check.CancellationFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.app.CancellationService;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.feature.requests.check.CancelVerdict;
import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.feature.requests.check.CancelledMessages;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SendOutcome;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares each published cancel result with the verdicts of two replicas. */
class CancelDeciderTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

  /** In the middle of its second. */
  private static final Instant DUE = NOON.plusMillis(60_500);

  private static final Instant BEFORE_DELIVERY = DUE.minusSeconds(2);

  private final ManualClock clock = new ManualClock(NOON);
  private final CancellationFixture fixture = new CancellationFixture(clock);
  private final DelayedMessage message = message("a", NOON, DUE);

  private void advanceTo(Instant time) {
    clock.advance(Duration.between(clock.instant(), time));
  }

  private void assertResult(EventType expected) {
    assertThat(fixture.lastResult()).isEqualTo(expected);
    assertVerdict(expected == EventType.CANCELLED ? CancellationCheck.CANCELLED : Verdict.DELIVER);
  }

  /** Asserts the verdict just before delivery. */
  private void assertVerdict(Verdict expected) {
    if (clock.instant().isBefore(BEFORE_DELIVERY)) {
      advanceTo(BEFORE_DELIVERY);
    }
    assertThat(verdict(fixture.service, message)).isEqualTo(expected);
    assertThat(verdict(fixture.newReplica(), message)).isEqualTo(expected);
  }

  @Test
  void cancelsUntilWindowBegins() {
    advanceTo(DUE.minus(CancellationFixture.WINDOW).minusMillis(1));
    assertThat(fixture.cancel(message)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertResult(EventType.CANCELLED);
  }

  @ParameterizedTest
  @CsvSource({"a", "'\"a\"'"})
  void anIdInJsonQuotesCancelsTheMessageWithOrWithoutThem(String stored) {
    fixture.cancel(message("\"a\"", NOON, DUE));
    advanceTo(BEFORE_DELIVERY);
    assertThat(verdict(fixture.service, message(stored, NOON, DUE)))
        .isEqualTo(CancellationCheck.CANCELLED);
  }

  @Test
  void namesTheWaitUntilItCanRefuse() {
    advanceTo(DUE.minus(CancellationFixture.WINDOW).plusMillis(100));
    assertThat(fixture.cancel(message))
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class,
            failure -> assertThat(failure.retryAfter()).contains(Duration.ofMillis(400)));
  }

  /** Intake would keep the record of a revoked partition in memory for the whole wait. */
  @Test
  void leavesALongWaitToTheBackoff() {
    assertThat(fixture.cancel(message, DUE.minusSeconds(1)))
        .isInstanceOfSatisfying(
            SendOutcome.Retriable.class, failure -> assertThat(failure.retryAfter()).isEmpty());
  }

  /** A second closes only once the cancel window has begun for all its messages. */
  @Test
  void reportsTooLateWithinWindowWithoutMarker() {
    advanceTo(DUE.minus(CancellationFixture.WINDOW));
    assertThat(fixture.cancel(message)).isInstanceOf(SendOutcome.Retriable.class);
    clock.advance(Duration.ofMillis(500));
    assertThat(fixture.cancel(message)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertThat(fixture.table.contents().markers()).isEmpty();
    assertResult(EventType.TOO_LATE);
  }

  /** With LogAppendTime, all records of a batch share a timestamp. */
  @Test
  void keepsLaterOffsetWithSameTimestamp() {
    fixture.cancel(message, new RecordPosition(NOON, new RecordOrigin("delay", 0, 6)));
    assertVerdict(Verdict.DELIVER);
  }

  @Test
  void cancelsEarlierOffsetWithSameTimestamp() {
    fixture.cancel(message, new RecordPosition(NOON, new RecordOrigin("delay", 0, 8)));
    assertVerdict(CancellationCheck.CANCELLED);
  }

  @ParameterizedTest
  @CsvSource({"-100", "0", "100"})
  void rejectsAMessageWithin100MsOfACancelInAnotherPartition(long skew) {
    fixture.cancel(message, at(skew, 1, 0));
    advanceTo(BEFORE_DELIVERY);
    assertThat(verdict(fixture.service, message))
        .isInstanceOfSatisfying(
            Verdict.Reject.class,
            reject ->
                assertThat(reject.rejection().reason()).isEqualTo(RejectReason.ORDER_UNKNOWN));
  }

  /** Such a cancel takes effect while its second is held open. */
  @Test
  void aCancelLongAfterTheDeadlineIsNotCloseToAMessageJustBeforeIt() {
    var subject = CancelKey.of(message);
    Instant deadline = subject.deadline();
    var written = new RecordPosition(deadline.minusMillis(30), new RecordOrigin("delay", 0, 7));
    var cancel = new RecordPosition(deadline.plusSeconds(1), new RecordOrigin("delay", 1, 0));
    var markers = List.of(CancelDecider.markerOf(subject, cancel));
    var effective = new CancelledMessages(subject, markers, WriteOrder.BY_TIMESTAMP);

    assertThat(CancelVerdict.of(written, false, effective, null))
        .isEqualTo(CancelVerdict.CANCELLED);
  }

  @Test
  void reportsTooLateForOverdueMessage() {
    advanceTo(DUE.plusSeconds(3_600));
    fixture.cancel(message);
    assertResult(EventType.TOO_LATE);
  }

  /** The write starts before the window, but takes effect after another replica has read. */
  @Test
  void reportsTooLateIfReadPrecedesMarker() {
    CancellationService other = fixture.newReplica();
    fixture.table.during(
        TableCall.PUT_MARKER,
        () -> {
          advanceTo(BEFORE_DELIVERY);
          assertThat(verdict(other, message)).isEqualTo(Verdict.DELIVER);
        });
    fixture.cancel(message);
    assertResult(EventType.TOO_LATE);
    assertThat(verdict(other, message)).isEqualTo(Verdict.DELIVER);
  }

  @Test
  void readerDecidesUndecidedMarkerAsTooLate() {
    CancellationService other = fixture.newReplica();
    fixture.table.during(
        TableCall.READ_WATERMARK,
        () -> {
          fixture.table.during(TableCall.READ_WATERMARK, () -> {});
          advanceTo(BEFORE_DELIVERY);
          assertThat(verdict(other, message)).isEqualTo(Verdict.DELIVER);
        });
    fixture.cancel(message);
    assertResult(EventType.TOO_LATE);
  }

  /** The second was open after the marker was written, so every reader finds the marker. */
  @Test
  void lateDecisionTakesEffectBeforeFirstRead() {
    fixture.table.during(TableCall.DECIDE_MARKER, () -> advanceTo(DUE.minusSeconds(1)));
    fixture.cancel(message);
    assertResult(EventType.CANCELLED);
  }

  @Test
  void repeatsResultAfterCrash() {
    Instant written = clock.instant();
    fixture.cancel(message, written);
    advanceTo(DUE.plusSeconds(5));
    assertVerdict(CancellationCheck.CANCELLED);
    fixture.cancel(message, written);
    assertResult(EventType.CANCELLED);
  }

  @Test
  void succeedsOnRetryAfterLostResponses() {
    Instant written = clock.instant();
    for (TableCall call :
        new TableCall[] {TableCall.PUT_MARKER, TableCall.READ_WATERMARK, TableCall.DECIDE_MARKER}) {
      fixture.table.fail(call, CallFault.LOST_RESPONSE);
      assertThat(fixture.cancel(message, written)).isInstanceOf(SendOutcome.Retriable.class);
      assertThat(fixture.topic.events()).isEmpty();
    }
    assertThat(fixture.cancel(message, written)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    assertResult(EventType.CANCELLED);
  }

  /** The first attempt fails after writing the marker, and the retry is too late. */
  @Test
  void aMarkerThatWasNeverDecidedIsTooLate() {
    Instant written = clock.instant();
    fixture.table.fail(TableCall.READ_WATERMARK, CallFault.THROTTLED);
    fixture.cancel(message, written);
    assertThat(fixture.table.contents().markers()).containsValue(MarkerState.ASKED);
    advanceTo(DUE.minusSeconds(5));
    fixture.cancel(message, written);
    assertResult(EventType.TOO_LATE);
  }

  /** Each decision is a call, for which the other messages of that second would wait. */
  @Test
  void readerIgnoresTheUndecidedMarkersOfARetriedCancel() {
    var request = new RecordPosition(NOON.plusMillis(1), new RecordOrigin("delay", 0, 8));
    List<BooleanSupplier> attempts = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      fixture
          .service
          .handler()
          .decider()
          .startCancel(
              CancelKey.of(message), RecordPosition.of(message.source()), request, attempts::add);
    }
    assertThat(attempts.getLast().getAsBoolean()).isTrue();
    assertVerdict(CancellationCheck.CANCELLED);
    assertThat(fixture.table.contents().markers()).hasSize(3);
    assertThat(fixture.table.calls(TableCall.DECIDE_MARKER)).isEqualTo(1);
  }

  @Test
  void lateCancelReportsEarlierEffectiveCancel() {
    fixture.cancel(message);
    advanceTo(DUE.minusSeconds(5));
    fixture.cancel(message);
    assertResult(EventType.CANCELLED);
    assertThat(fixture.topic.events().getLast().time(LifecycleEvent.CREATED_UP_TO)).contains(NOON);
  }

  @Test
  void keepsMessageWrittenAfterCancel() {
    fixture.cancel(message);
    advanceTo(BEFORE_DELIVERY);
    DelayedMessage again = message("a", NOON.plusMillis(1), DUE);
    assertThat(verdict(fixture.service, again)).isEqualTo(Verdict.DELIVER);
    assertThat(verdict(fixture.service, message)).isEqualTo(CancellationCheck.CANCELLED);
  }

  @Test
  void keepsOtherMessagesDueInSameSecond() {
    fixture.cancel(message);
    advanceTo(BEFORE_DELIVERY);
    for (DelayedMessage other :
        new DelayedMessage[] {message("b", NOON, DUE), message("a", NOON, DUE.plusMillis(1))}) {
      assertThat(verdict(fixture.service, other)).isEqualTo(Verdict.DELIVER);
    }
  }

  /** The message has offset 7. */
  @ParameterizedTest
  @CsvSource({
    "0, 8, -1, true",
    "0, 8, -7200000, true",
    "0, 6, 1, false",
    "0, 6, 50000, false",
    "1, 8, -2001, false",
    "1, 6, 2001, true"
  })
  void offsetsDecideWithinAPartition(int partition, long offset, long skew, boolean cancelled) {
    fixture.table.markers().putTopicLog(new DelayTopicLog("delay", "log", Instant.EPOCH));
    fixture.cancel(message, at(skew, partition, offset));

    assertVerdict(cancelled ? CancellationCheck.CANCELLED : Verdict.DELIVER);
  }

  @ParameterizedTest
  @CsvSource({"900, -2000, -1000, false", "0, 2000, 1000, true"})
  void timestampsDecideAcrossARecreation(long offset, long at, long recreated, boolean cancelled) {
    fixture
        .table
        .markers()
        .putTopicLog(new DelayTopicLog("delay", "log", NOON.plusMillis(recreated)));
    fixture.cancel(message, at(at, 0, offset));

    assertVerdict(cancelled ? CancellationCheck.CANCELLED : Verdict.DELIVER);
  }

  @Test
  void aRepeatedCancelKeepsTheMessageAfterItsOriginal() {
    fixture.table.markers().putTopicLog(new DelayTopicLog("delay", "log", Instant.EPOCH));
    fixture.cancel(message, at(-1_000, 0, 6));
    fixture.cancel(message, at(-1_000, 0, 8));

    assertVerdict(Verdict.DELIVER);
  }

  @Test
  void cancelsAMessageWhoseClockIsAheadByMoreThanItsDelay() {
    fixture.table.markers().putTopicLog(new DelayTopicLog("delay", "log", Instant.EPOCH));
    DelayedMessage byDueTime = message("a", NOON.plusSeconds(7_200), DUE);
    DelayedMessage byId = message("b", NOON.plusSeconds(7_200), DUE);
    fixture.cancel(byDueTime);
    CancelDecider decider = fixture.service.handler().decider();
    var position = RecordPosition.of(byId.source());
    assertThat(decider.cancelMessage(CancelKey.of(byId), position, at(0, 0, 8))).isTrue();

    advanceTo(BEFORE_DELIVERY);
    assertThat(verdict(fixture.service, byDueTime)).isEqualTo(CancellationCheck.CANCELLED);
    assertThat(verdict(fixture.service, byId)).isEqualTo(CancellationCheck.CANCELLED);

    clock.advance(Duration.ofHours(3));
    assertThat(verdict(fixture.newReplica(), byDueTime)).isEqualTo(CancellationCheck.CANCELLED);
    assertThat(verdict(fixture.newReplica(), byId)).isEqualTo(CancellationCheck.CANCELLED);
  }

  private static RecordPosition at(long millis, int partition, long offset) {
    return new RecordPosition(
        NOON.plusMillis(millis), new RecordOrigin("delay", partition, offset));
  }
}
