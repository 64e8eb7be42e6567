package io.delayline.relay.promote;

import static io.delayline.relay.promote.PromoteFixture.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.codec.SampleMessages;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.promote.FakeTickQueue.TickQueueCall;
import io.delayline.relay.promote.TickMessage.Assignment;
import io.delayline.relay.promote.TickMessage.Tick;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.QueuedExecutor;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TickConsumerTest {
  private final PromoteFixture fixture = new PromoteFixture();
  private final QueuedExecutor threads = new QueuedExecutor();
  private final TickConsumer consumer = consumer(PromoteFixture.VISIBILITY);

  TickConsumerTest() {
    fixture.confirmClock();
  }

  private TickConsumer consumer(Duration visibility) {
    var scheduler =
        new PromotionScheduler(
            fixture.table.checkpoints(),
            fixture.ticks,
            fixture.shards,
            fixture.clock,
            fixture.skewMonitor,
            new TickPeriod(PromoteFixture.PERIOD),
            Duration.ofMinutes(15),
            Duration.ofSeconds(2));
    return new TickConsumer(
        fixture.ticks,
        scheduler,
        fixture.promoter,
        () -> {},
        visibility,
        new FakeHostWithExecutor(fixture.clock, threads),
        fixture.skewMonitor,
        fixture.metrics);
  }

  private void post(TickMessage text) {
    fixture.ticks.send(text.encode());
  }

  private void pollAndRun() {
    consumer.runOnce();
    threads.runAll();
  }

  private boolean isVisible() {
    int before = fixture.ticks.calls(TickQueueCall.RECEIVE);
    boolean visible = fixture.ticks.receive(Duration.ZERO, Duration.ZERO).isPresent();
    assertThat(fixture.ticks.calls(TickQueueCall.RECEIVE)).isEqualTo(before + 1);
    return visible;
  }

  @Test
  void schedulesTickThenPromotesAssignment() {
    fixture.park(1, 60_000);
    post(new Tick(SampleMessages.NOON));
    pollAndRun();
    assertThat(fixture.table.checkpoints().frontier().orElseThrow().second()).isEqualTo(NOON + 900);
    assertThat(fixture.ticks.size()).as("the assignment; the tick is deleted").isEqualTo(1);
    assertThat(fixture.counter(MeterNames.TICKS_RECEIVED)).isEqualTo(1);

    pollAndRun();
    assertThat(fixture.queued()).containsExactly(1L);
    assertThat(fixture.ticks.size()).isZero();
    assertThat(fixture.counter(MeterNames.ASSIGNMENTS_RECEIVED)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "30, 1", "31, 0", "59, 0"})
  void leavesTheRowsOfAnOldAssignmentToANewerOne(int ageInMinutes, int promoted) {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    post(new Assignment(SampleMessages.NOON.minusSeconds(60L * ageInMinutes), 0));
    pollAndRun();
    assertThat(fixture.queued()).hasSize(promoted);
    assertThat(fixture.ticks.size()).isZero();

    post(new Assignment(SampleMessages.NOON.plusSeconds(60), 0));
    pollAndRun();
    assertThat(fixture.queued()).containsExactly(1L);
  }

  @Test
  void deletesAndCountsMalformedMessages() {
    fixture.ticks.send(new TickQueue.OutgoingTick("tick", "1", "not even JSON"));
    fixture.ticks.send(new TickQueue.OutgoingTick("tick", "2", "{\"shard\":1}"));
    post(new Tick(SampleMessages.NOON));
    pollAndRun();
    pollAndRun();
    pollAndRun();
    assertThat(fixture.counter(MeterNames.TICKS_GARBAGE)).isEqualTo(2);
    assertThat(fixture.table.checkpoints().frontier().orElseThrow().second()).isEqualTo(NOON + 900);
    assertThat(fixture.ticks.size()).as("the assignment").isEqualTo(1);
  }

  @Test
  void releasesFailedTaskWithGrowingBackoff() {
    post(new Assignment(SampleMessages.NOON, 0));
    fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED, CallFault.THROTTLED);
    pollAndRun();
    fixture.advance(Duration.ofMillis(999));
    assertThat(isVisible()).isFalse();
    fixture.advance(Duration.ofMillis(1));
    pollAndRun();
    fixture.advance(Duration.ofMillis(1_999));
    assertThat(isVisible()).isFalse();
    fixture.advance(Duration.ofMillis(1));
    pollAndRun();
    assertThat(fixture.ticks.size()).as("the assignment finally succeeded").isZero();
  }

  @ParameterizedTest
  @CsvSource({"false, 1, 0", "false, 2, 1", "true, 1, 1"})
  void warnsOfAFirstFailureOnlyAfterTheCheckpointWasRead(
      boolean wasRead, int failures, int warnings) {
    if (wasRead) {
      fixture.shards.update(fixture.table.checkpoints().frontier().orElseThrow());
    }
    post(new Assignment(SampleMessages.NOON, 0));
    for (int i = 0; i < failures; i++) {
      fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED);
      pollAndRun();
      fixture.advance(PromoteFixture.VISIBILITY);
    }
    assertThat(fixture.warnings).hasSize(warnings);
  }

  @Test
  void capsBackoffAtVisibilityTimeout() {
    Duration visibility = Duration.ofSeconds(2);
    TickConsumer impatient = consumer(visibility);
    post(new Assignment(SampleMessages.NOON, 0));
    for (int failures = 0; failures < 5; failures++) {
      fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED);
      impatient.runOnce();
      threads.runAll();
      fixture.advance(visibility);
    }
    impatient.runOnce();
    threads.runAll();
    assertThat(fixture.ticks.size()).as("the assignment finally succeeded").isZero();
    assertThat(fixture.warnings).as("lines about five failures").hasSize(1);
  }

  @Test
  void retriesWithinFiveSecondsAfterManyFailures() {
    post(new Assignment(SampleMessages.NOON, 0));
    for (int failures = 0; failures < 8; failures++) {
      fixture.table.fail(TableCall.READ_FRONTIER, CallFault.THROTTLED);
      pollAndRun();
      fixture.advance(Duration.ofSeconds(5));
    }

    pollAndRun();

    assertThat(fixture.ticks.size()).as("the assignment finally succeeded").isZero();
  }

  @Test
  void runsAtMostFourTasks() {
    for (int shard = 0; shard < 6; shard++) {
      fixture.table.checkpoints().createCursor(shard, Cursor.at(NOON));
      post(new Assignment(SampleMessages.NOON, shard));
    }
    for (int i = 0; i < 4; i++) {
      assertThat(consumer.runOnce()).isTrue();
    }
    assertThat(consumer.runOnce()).isFalse();
    assertThat(fixture.ticks.calls(TickQueueCall.RECEIVE)).isEqualTo(4);

    threads.runAll();
    pollAndRun();
    pollAndRun();
    assertThat(fixture.ticks.size()).isZero();
  }

  @Test
  void failedOrEmptyReceiveFreesItsTaskSlot() {
    for (int i = 0; i < 5; i++) {
      fixture.ticks.fail(TickQueueCall.RECEIVE, CallFault.THROTTLED);
      assertThatThrownBy(consumer::runOnce).isInstanceOf(ServiceUnavailableException.class);
      assertThat(consumer.runOnce()).isTrue();
    }
    post(new Assignment(SampleMessages.NOON, 0));
    pollAndRun();
    assertThat(fixture.ticks.size()).isZero();
  }

  @Test
  void stopsReceivingAndReleasesMessagesOnShutdown() {
    fixture.park(1, 60_000);
    fixture.frontier(900);
    post(new Assignment(SampleMessages.NOON, 0));
    consumer.runOnce();
    consumer.stop();
    threads.runAll();
    assertThat(fixture.queue.size()).isZero();
    assertThat(isVisible()).isTrue();
    assertThat(consumer.runOnce()).isFalse();
  }

  @Test
  void releasesMessageIfExecutorRejectsTask() {
    post(new Assignment(SampleMessages.NOON, 0));
    threads.shutdown();
    for (int i = 0; i < 5; i++) {
      assertThatThrownBy(consumer::runOnce).isInstanceOf(RejectedExecutionException.class);
    }
    threads.open();
    pollAndRun();
    assertThat(fixture.ticks.size()).isZero();
  }

  @Test
  void receivesNothingDuringClockSkew() {
    post(new Tick(SampleMessages.NOON));
    fixture.clock.step(Duration.ofMinutes(-1));
    assertThat(consumer.runOnce()).isFalse();
    assertThat(fixture.ticks.calls(TickQueueCall.RECEIVE)).isZero();
  }

  @Test
  void schedulesNothingIfClockJumpsAfterReceive() {
    post(new Tick(SampleMessages.NOON));
    consumer.runOnce();
    fixture.clock.step(Duration.ofMinutes(-1));
    threads.runAll();
    assertThat(fixture.table.checkpoints().frontier().orElseThrow().second()).isEqualTo(NOON);
    fixture.clock.step(Duration.ofMinutes(1));
    fixture.advance(Duration.ofSeconds(1));
    fixture.confirmClock();
    pollAndRun();
    assertThat(fixture.table.checkpoints().frontier().orElseThrow().second())
        .as("the tick was redelivered")
        .isEqualTo(NOON + 900);
  }
}
