package io.delayline.relay.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.CapturedLog;
import io.delayline.codec.SampleMessages;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.FakeCheckpointStore.CheckpointCall;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class CheckpointMonitorTest {
  private static final long NOON = SampleMessages.NOON.getEpochSecond();

  private final CheckpointMonitorFixture fixture = new CheckpointMonitorFixture();

  @Test
  void createsCursorsBeforeFrontier() throws Exception {
    fixture.confirmClock();
    fixture.checkpoints.fail(CheckpointCall.CREATE_FRONTIER, CallFault.THROTTLED);
    assertThatThrownBy(fixture.monitor::runOnce).isInstanceOf(ServiceUnavailableException.class);
    assertThat(fixture.checkpoints.cursors()).hasSize(4).containsValue(Cursor.at(NOON));
    assertThat(fixture.checkpoints.frontier()).isEmpty();

    fixture.monitor.runOnce();
    assertThat(fixture.checkpoints.frontier())
        .as("another replica may be creating the frontier")
        .isEmpty();
    fixture.runChecks(24);
    assertThat(fixture.checkpoints.frontier())
        .as("still within the grace period after 4.8 s")
        .isEmpty();
    fixture.runChecks(1);
    assertThat(fixture.checkpoints.frontier()).map(Frontier::shards).contains(4);
    assertThat(fixture.checkpoints.cursors()).hasSize(4).containsValue(Cursor.at(NOON));
    assertThat(fixture.shards.isKnown()).as("unknown until the frontier is read back").isFalse();
    fixture.runChecks(1);
    assertThat(fixture.shards.orOne()).isEqualTo(4);
  }

  @Test
  void logsTheTimeOfANewCheckpoint() throws Exception {
    fixture.confirmClock();
    try (var log = new CapturedLog(CheckpointMonitor.class)) {
      fixture.monitor.runOnce();
      assertThat(log.lines()).singleElement().asString().contains("one at 2026-06-01T12:00:00Z.");
    }
  }

  @Test
  void completesInterruptedInitialization() throws Exception {
    fixture.confirmClock();
    fixture.checkpoints.createCursor(0, Cursor.at(NOON - 60));
    fixture.checkpoints.createCursor(1, Cursor.at(NOON - 60));
    fixture.runChecks(26);
    assertThat(fixture.checkpoints.cursors()).hasSize(4).containsValue(Cursor.at(NOON - 60));
    assertThat(fixture.checkpoints.frontier()).map(Frontier::shards).contains(4);
  }

  @Test
  void pollsQuicklyWhileAnotherReplicaInitializes() throws Exception {
    fixture.confirmClock();
    fixture.checkpoints.createCursor(0, Cursor.at(NOON));
    fixture.monitor.runOnce();
    assertThat(fixture.sleeper.last())
        .as("delay until the next check")
        .isEqualTo(Duration.ofMillis(200));
    fixture.checkpoints.createFrontier(new Frontier(NOON, 1));
    fixture.runChecks(1);
    assertThat(fixture.shards.isKnown()).isTrue();
  }

  @Test
  void createsNoFrontierIfCursorCreationFails() {
    fixture.confirmClock();
    fixture.checkpoints.fail(CheckpointCall.CREATE_CURSOR, CallFault.LOST_RESPONSE);
    assertThatThrownBy(fixture.monitor::runOnce).isInstanceOf(ServiceUnavailableException.class);
    assertThat(fixture.checkpoints.frontier()).isEmpty();
  }

  @Test
  void keepsExistingCheckpoint() throws Exception {
    fixture.confirmClock();
    fixture.checkpoints.createCursor(0, new Cursor(NOON - 100, "a"));
    fixture.checkpoints.createFrontier(new Frontier(NOON - 50, 1));
    fixture.monitor.runOnce();
    assertThat(fixture.checkpoints.calls(CheckpointCall.CREATE_CURSOR)).isEqualTo(1);
    assertThat(fixture.checkpoints.frontier()).contains(new Frontier(NOON - 50, 1));
    assertThat(fixture.shards.orOne()).isEqualTo(1);
  }

  @Test
  void createsNothingWithUnconfirmedClock() throws Exception {
    fixture.monitor.runOnce();
    assertThat(fixture.checkpoints.calls(CheckpointCall.CREATE_CURSOR)).isZero();
    assertThat(fixture.sleeper.last())
        .as("delay until the next check")
        .isEqualTo(Duration.ofMillis(200));

    fixture.confirmClock();
    fixture.clock.step(Duration.ofHours(1));
    fixture.monitor.runOnce();
    assertThat(fixture.checkpoints.calls(CheckpointCall.CREATE_CURSOR))
        .as("cursors created during clock skew")
        .isZero();
    assertThat(fixture.checkpoints.frontier()).isEmpty();
  }

  @Test
  void initializesAtEarlierOfLocalAndAwsTime() throws Exception {
    fixture.observeAwsTime(SampleMessages.NOON.minusSeconds(2));
    fixture.monitor.runOnce();
    assertThat(fixture.checkpoints.frontier()).contains(new Frontier(NOON - 2, 4));

    FakeCheckpointStore another = new FakeCheckpointStore();
    fixture.observeAwsTime(fixture.clock.instant().plusSeconds(1));
    fixture.monitorFor(another).runOnce();
    assertThat(another.frontier().orElseThrow().second())
        .isEqualTo(fixture.clock.instant().minusMillis(200).getEpochSecond());
  }

  @Test
  void checksOncePerPeriodInShortIterations() throws Exception {
    fixture.confirmClock();
    fixture.checkpoints.createCursor(0, Cursor.at(NOON + 900));
    fixture.checkpoints.createFrontier(new Frontier(NOON + 900, 1));
    Instant start = fixture.clock.instant();
    while (fixture
        .clock
        .instant()
        .isBefore(start.plus(CheckpointMonitorFixture.PERIOD.multipliedBy(3)))) {
      Instant before = fixture.clock.instant();
      fixture.monitor.runOnce();
      assertThat(Duration.between(before, fixture.clock.instant()))
          .isLessThan(Duration.ofSeconds(15));
    }
    assertThat(fixture.checkpoints.calls(CheckpointCall.FRONTIER)).isEqualTo(3);
  }

  @Test
  void updatesShardCountAndGauges() throws Exception {
    fixture.confirmClock();
    fixture.checkpoints.createFrontier(new Frontier(NOON + 900, 2));
    fixture.checkpoints.createCursor(0, new Cursor(NOON + 880, "z"));
    fixture.checkpoints.createCursor(1, Cursor.at(NOON + 870));
    fixture.checkpoints.createCursor(2, Cursor.at(NOON + 890));
    fixture.checkpoints.raiseShards(3);
    fixture.monitor.runOnce();
    assertThat(fixture.monitor.problem()).isEmpty();
    assertThat(fixture.shards.orOne()).isEqualTo(3);
    assertThat(fixture.gauge(MeterNames.FRONTIER)).isEqualTo((double) NOON + 900);
    assertThat(fixture.gauge(MeterNames.CURSOR_LOWEST)).isEqualTo((double) NOON + 870);
    assertThat(fixture.gauge(MeterNames.CURSOR_AGE)).isEqualTo(30);
  }

  @Test
  void reportsInvalidItemWithoutFailing() throws Exception {
    fixture.confirmClock();
    fixture.checkpoints.reportInvalid(CheckpointCall.FRONTIER, "the frontier is bad");
    fixture.monitor.runOnce();
    assertThat(fixture.monitor.problem()).contains("the frontier is bad");
    assertThat(fixture.checkpoints.calls(CheckpointCall.CREATE_CURSOR))
        .as("an invalid checkpoint is not recreated")
        .isZero();
    assertThat(fixture.shards.isKnown()).isFalse();

    fixture.checkpoints.reportInvalid(CheckpointCall.FRONTIER, "");
    fixture.checkpoints.reportInvalid(CheckpointCall.CURSORS, "a cursor is bad");
    fixture.checkpoints.createCursor(0, Cursor.at(NOON));
    fixture.checkpoints.createFrontier(new Frontier(NOON, 1));
    fixture.clock.advance(Duration.ofSeconds(10));
    fixture.monitor.runOnce();
    assertThat(fixture.monitor.problem()).contains("a cursor is bad");
    assertThat(fixture.shards.orOne()).as("an invalid cursor does not block parking").isEqualTo(1);

    fixture.checkpoints.reportInvalid(CheckpointCall.CURSORS, "");
    fixture.monitor.runOnce();
    assertThat(fixture.monitor.problem()).isEmpty();
  }

  @Test
  void reportsMissingCursor() throws Exception {
    fixture.confirmClock();
    fixture.monitor.runOnce();
    fixture.monitor.runOnce();
    assertThat(fixture.monitor.problem()).isEmpty();
    fixture.checkpoints.remove(2);
    fixture.clock.advance(CheckpointMonitorFixture.PERIOD);
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem()).get().asString().contains("cursor of shard 2");
    assertThat(fixture.checkpoints.cursors())
        .as("a missing cursor is not recreated")
        .doesNotContainKey(2);

    fixture.checkpoints.createCursor(2, Cursor.at(NOON));
    fixture.runChecks(1);
    assertThat(fixture.monitor.problem()).isEmpty();
  }

  @Test
  void doesNotReportUnavailableTableAsInvalidItem() {
    fixture.checkpoints.fail(CheckpointCall.FRONTIER, CallFault.THROTTLED);
    assertThatThrownBy(fixture.monitor::runOnce).isInstanceOf(ServiceUnavailableException.class);
    assertThat(fixture.monitor.problem()).isEmpty();
  }
}
