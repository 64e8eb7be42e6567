package io.delayline.feature.requests.cancel;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.model.SourceLog;
import io.delayline.order.DelayTopicLog;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class TopicLogTrackerTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

  private final ManualClock clock = new ManualClock(NOON);
  private final TestTable table = new TestTable();

  private List<DelayTopicLog> startReplica(String logId, boolean hasCommits) {
    var tracker = new TopicLogTracker(table.markers(), clock);
    tracker.observe(new SourceLog("delay", logId, hasCommits, true));
    return tracker.current().logs();
  }

  @Test
  void trustsEveryOffsetOfANewInstallationUntilItsTopicIsRecreated() {
    var first = new DelayTopicLog("delay", "a", Instant.EPOCH);
    assertThat(startReplica("a", false)).containsExactly(first);
    assertThat(startReplica("a", true)).containsExactly(first);

    var second = new DelayTopicLog("delay", "b", NOON);
    assertThat(startReplica("b", false)).containsExactly(second);
    clock.advance(Duration.ofHours(1));
    assertThat(startReplica("b", true)).containsExactly(second);
  }

  @Test
  void leavesTheRecordsOfAnEarlierReleaseToTheirTimestamps() {
    assertThat(startReplica("a", true)).containsExactly(new DelayTopicLog("delay", "a", NOON));

    table.editor().deleteAll(ItemKind.CONTROL);
    table
        .markers()
        .raiseWatermark(Lane.ALL, 1); // The topic was recreated, which deletes its commits.
    assertThat(startReplica("a", false)).containsExactly(new DelayTopicLog("delay", "a", NOON));
  }

  @Test
  void doesNotTakeAReplicaThatStartsAtTheSameTimeForAnEarlierRelease() {
    var first = new DelayTopicLog("delay", "a", Instant.EPOCH);
    table.duringNext(
        TableCall.READ_WATERMARK,
        () -> {
          table.markers().putTopicLog(first);
          table.markers().raiseWatermark(Lane.ALL, 1);
        });

    assertThat(startReplica("a", false)).containsExactly(first);
  }

  @Test
  void doesNotTakeItsOwnWatermarkForThatOfAnEarlierRelease() {
    var fixture = new CancellationFixture(clock);
    TopicLogTracker tracker = fixture.service.handler().topicLogs();
    tracker.observe(new SourceLog("delay", "a", false, true));

    fixture.service.watermark().close(Lane.ALL, NOON.getEpochSecond());

    assertThat(tracker.current().logs())
        .containsExactly(new DelayTopicLog("delay", "a", Instant.EPOCH));
  }

  @Test
  void adoptsTheLogOfARecovery() {
    table
        .markers()
        .putTopicLog(new DelayTopicLog("delay", DelayTopicLog.UNKNOWN_ID, Instant.EPOCH));

    assertThat(startReplica("a", true))
        .containsExactly(new DelayTopicLog("delay", "a", Instant.EPOCH));
  }

  @Test
  void doesNotRestoreALogThatAnotherReplicaHasReplaced() {
    var tracker = new TopicLogTracker(table.markers(), clock);
    tracker.observe(new SourceLog("delay", "a", false, true));
    tracker.storeOrRetry(Runnable::run);
    List<DelayTopicLog> recreated = startReplica("b", false);

    tracker.observe(new SourceLog("other", "c", false, true));
    assertThat(tracker.current().logs()).containsAll(recreated);
  }
}
