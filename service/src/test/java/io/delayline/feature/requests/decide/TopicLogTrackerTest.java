package io.delayline.feature.requests.decide;

import static io.delayline.feature.requests.check.CancellationFixture.verdict;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.app.CancellationService;
import io.delayline.feature.requests.check.CancellationCheck;
import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceLog;
import io.delayline.model.SourceRecord;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.relay.DeliveryGate.Verdict;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicLogTrackerTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final RecordPosition CANCEL =
      new RecordPosition(NOON.minusSeconds(1), new RecordOrigin("delay", 0, 8));

  private final ManualClock clock = new ManualClock(NOON);
  private final CancellationFixture fixture = new CancellationFixture(clock);
  private final TestTable table = fixture.table;

  private List<DelayTopicLog> startReplica(String logId) {
    var tracker = new TopicLogTracker(table.markers(), clock);
    tracker.observe(new SourceLog("delay", logId, true));
    return tracker.current().logs();
  }

  @Test
  void trustsEveryOffsetOfANewInstallationUntilItsTopicIsRecreated() {
    var first = new DelayTopicLog("delay", "a", Instant.EPOCH);
    assertThat(startReplica("a")).containsExactly(first);
    assertThat(startReplica("a")).containsExactly(first);

    var second = new DelayTopicLog("delay", "b", NOON);
    assertThat(startReplica("b")).containsExactly(second);
    clock.advance(Duration.ofHours(1));
    assertThat(startReplica("b")).containsExactly(second);
  }

  @Test
  void trustsEveryOffsetAlthoughAReplicaWithoutPartitionsHasRaisedTheWatermark() {
    CancellationService owner = ownerWhoseWriteIsHeldBack();
    fixture.newReplica().watermark().close(Lane.ALL, NOON.getEpochSecond());

    owner.handler().topicLogs().storeOrRetry(Runnable::run);

    assertCancelSparesTheLaterMessage();
  }

  @Test
  void trustsEveryOffsetAlthoughTheNextOwnerOverwritesTheLog() {
    CancellationService owner = ownerWhoseWriteIsHeldBack();
    TopicLogTracker next = fixture.newReplica().handler().topicLogs();
    next.observe(new SourceLog("delay", "a", true));
    fixture.table.duringNext(
        TableCall.PUT_TOPIC_LOG, () -> owner.handler().topicLogs().storeOrRetry(Runnable::run));

    next.storeOrRetry(Runnable::run);

    assertCancelSparesTheLaterMessage();
  }

  @Test
  void storesTheLogBeforeTheFirstMarker() {
    ownerWhoseWriteIsHeldBack();

    assertCancelSparesTheLaterMessage();
  }

  @Test
  void writesNoMarkerWhileTheLogCannotBeStored() {
    ownerWhoseWriteIsHeldBack();
    fixture.table.fail(TableCall.PUT_TOPIC_LOG, CallFault.THROTTLED);

    assertThat(fixture.cancel(message(7), CANCEL)).isInstanceOf(SendOutcome.Retriable.class);
    assertThat(fixture.table.calls(TableCall.PUT_MARKER) + fixture.table.calls(TableCall.PUT_PACKS))
        .isZero();
  }

  /** The write has failed, and its retry has not begun. */
  private CancellationService ownerWhoseWriteIsHeldBack() {
    TopicLogTracker tracker = fixture.service.handler().topicLogs();
    tracker.observe(new SourceLog("delay", "a", true));
    fixture.table.fail(TableCall.PUT_TOPIC_LOG, CallFault.THROTTLED);
    tracker.storeOrRetry(_ -> {});
    assertThat(fixture.table.markers().readTopicLogs()).isEmpty();
    return fixture.service;
  }

  private void assertCancelSparesTheLaterMessage() {
    assertThat(fixture.cancel(message(7), CANCEL)).isEqualTo(SendOutcome.ACKNOWLEDGED);
    clock.advance(Duration.ofHours(1));

    CancellationService reader = fixture.newReplica();
    assertThat(verdict(reader, message(7))).isEqualTo(CancellationCheck.CANCELLED);
    assertThat(verdict(reader, message(9))).isEqualTo(Verdict.DELIVER);
  }

  /** Its producer's clock is behind that of the cancel's producer. */
  private static DelayedMessage message(long offset) {
    Instant created = CANCEL.timestamp().minusSeconds(5);
    return new DelayedMessage(
        new SourceRecord(new RecordOrigin("delay", 0, offset), created, null, null, List.of()),
        new DeliveryTarget("orders", null),
        new MessageId("a", NOON.plus(Duration.ofHours(1))));
  }

  @Test
  void adoptsTheLogOfARecovery() {
    table
        .markers()
        .putTopicLog(new DelayTopicLog("delay", DelayTopicLog.UNKNOWN_ID, Instant.EPOCH));

    assertThat(startReplica("a")).containsExactly(new DelayTopicLog("delay", "a", Instant.EPOCH));
  }

  @Test
  void doesNotRestoreALogThatAnotherReplicaHasReplaced() {
    var tracker = new TopicLogTracker(table.markers(), clock);
    tracker.observe(new SourceLog("delay", "a", true));
    tracker.storeOrRetry(Runnable::run);
    List<DelayTopicLog> recreated = startReplica("b");

    tracker.observe(new SourceLog("other", "c", true));
    assertThat(tracker.current().logs()).containsAll(recreated);
  }
}
