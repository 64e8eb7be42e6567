package io.delayline.feature.requests.intake;

import static io.delayline.relay.intake.IntakeLoopFixture.NOON;
import static io.delayline.relay.intake.IntakeLoopFixture.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.events.LifecycleEvent.EventType;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.progress.TableAccess;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.intake.IntakeLoopFixture;
import io.delayline.relay.intake.IntakeStep;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RecordAcceptor;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.runtime.FakeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The records that the read-ahead passes, and the limits on the memory that they take. */
class RequestTrackerTest {
  private static final Header IN_A_DAY = Header.of("delay-for", "1d");
  private static final Header CANCEL = Header.of("delay-cancel", "true");

  private record Context(SourceRecord source, DecodedRecord decoded) implements IntakeStep.Context {
    @Override
    public void proceed(Optional<DecodedRecord> next) {}

    @Override
    public void retry() {
      throw new AssertionError("The step failed");
    }
  }

  private final IntakeLoopFixture fixture = new IntakeLoopFixture();
  private final FakeHost host = new FakeHost(fixture.clock);
  private final RecordAcceptor acceptor =
      fixture.acceptor(fixture.decoder().withIdIndex(TopicPatterns.ALL));
  private final RequestIntake intake =
      new RequestIntake(
          new RequestSteps(fixture.cancels.service.handler(), fixture.indexer, Optional.empty()),
          acceptor,
          WatermarkLimit.none(),
          new TableAccess(host),
          true,
          host);
  private final RequestTracker tracker = (RequestTracker) intake.onAssigned(ZERO, () -> true);

  @BeforeEach
  void confirmClock() {
    fixture.confirmClock();
  }

  @Test
  void aRequestThatOvertakesItsWaitingMessageDoesNotReportNotFound() {
    tracker.onDeferred(record(0, "a", IN_A_DAY), "orders");
    SourceRecord replacement =
        record(1, "a", Header.of("delay-replaces", "any"), Header.of("delay-for", "1m"));

    assertThat(
            tracker.onReadAhead(new Context(replacement, acceptor.peek(replacement))).startNext())
        .isTrue();
    fixture.calls.runAll();
    applyEarlyRequests();

    assertThat(fixture.cancels.topic.events())
        .map(LifecycleEvent::kind)
        .containsExactly(EventType.MOVED);
  }

  @Test
  void aRequestBehindABackfillWaitsForPollingIfTooManyHaveNoResult() {
    long offset = 0;
    while (!tracker.pending().hasDeferred("orders")) {
      tracker.onDeferred(record(offset++, "m" + offset, IN_A_DAY), "orders");
    }
    for (int i = 1; i < 100_000; i++) {
      var request = (IndexedRecord) acceptor.peek(record(offset++, "c" + i, CANCEL));
      fixture
          .indexer
          .unanswered()
          .addDeferred(fixture.indexer.newOperation(request.entry(), () -> {}));
    }

    tracker.onDeferred(record(offset++, "last", CANCEL), "orders");
    applyEarlyRequests();
    assertThat(earliestDue()).isEqualTo(NOON.plus(Duration.ofDays(1)).getEpochSecond());

    tracker.onDeferred(record(offset, "further", CANCEL), "orders");
    assertThat(earliestDue()).isEqualTo(RequestProgress.ANY_TIME);
  }

  @Test
  void requestsWaitForPollingOnceTheAppliedOnesSpanEightyMillionOffsets() {
    long offset = 0;
    for (int i = 0; i < 20_000; i++, offset += 4_096) {
      tracker.onDeferred(record(offset, "c" + i, CANCEL), "orders");
      applyEarlyRequests();
    }
    assertThat(earliestDue()).isEqualTo(RequestProgress.NEVER);

    tracker.onDeferred(record(offset, "further", CANCEL), "orders");

    assertThat(earliestDue()).isEqualTo(RequestProgress.ANY_TIME);
  }

  @Test
  void aRequestDoesNotOvertakeThoseThatThePreviousOwnerLeftToPolling() {
    assertThat(tracker.mayOvertake(record(950, "a", CANCEL), "orders")).isTrue();

    tracker.onPositions(
        new PartitionOffsets(0, 900)
            .with(Optional.of(new RequestProgress(900, RequestProgress.ANY_TIME, 0))));

    assertThat(tracker.mayOvertake(record(950, "a", CANCEL), "orders")).isFalse();
    assertThat(tracker.mayOvertake(record(950, "a", IN_A_DAY), "orders")).isTrue();
  }

  private void applyEarlyRequests() {
    intake.afterReadAhead(false);
    while (fixture.calls.waiting() > 0) {
      fixture.calls.runAll();
      intake.afterReadAhead(false);
    }
  }

  private long earliestDue() {
    return tracker.pending().progress(new PartitionOffsets(0, Long.MAX_VALUE)).earliestDue();
  }

  private static SourceRecord record(long offset, String id, Header... others) {
    List<Header> headers = new ArrayList<>(List.of(others));
    headers.addAll(List.of(Header.of("delay-topic", "orders"), Header.of("delay-id", id)));
    return new SourceRecord(
        new RecordOrigin(ZERO.topic(), ZERO.partition(), offset), NOON, null, null, headers);
  }
}
