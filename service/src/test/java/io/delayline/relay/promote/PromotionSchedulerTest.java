package io.delayline.relay.promote;

import static io.delayline.relay.promote.PromoteFixture.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.SampleMessages;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.promote.TickMessage.Tick;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PromotionSchedulerTest {
  private final PromoteFixture fixture = new PromoteFixture();
  private final PromotionScheduler scheduler = scheduler(fixture.ticks);

  private PromotionScheduler scheduler(TickQueue queue) {
    return new PromotionScheduler(
        fixture.table.checkpoints(),
        queue,
        fixture.shards,
        fixture.clock,
        fixture.skewMonitor,
        new TickPeriod(PromoteFixture.PERIOD),
        Duration.ofMinutes(15),
        Duration.ofSeconds(2));
  }

  private boolean schedule(Instant tick) {
    fixture.ticks.send(new Tick(tick).encode());
    TickLease lease = fixture.received();
    boolean done = scheduler.schedule(new Tick(tick), lease);
    lease.complete();
    return done;
  }

  private long frontier() {
    return fixture.table.checkpoints().frontier().orElseThrow().second();
  }

  @Test
  void raisesFrontierAndAssignsEachShardOnce() {
    fixture.confirmClock();
    fixture.table.checkpoints().raiseShards(3);
    assertThat(schedule(SampleMessages.NOON)).isTrue();
    assertThat(frontier()).isEqualTo(NOON + 900);
    assertThat(fixture.ticks.size()).as("assignments").isEqualTo(3);
    assertThat(fixture.shards.isKnown()).isTrue();

    assertThat(scheduler.schedule(new Tick(SampleMessages.NOON), fixture.received())).isTrue();
    assertThat(fixture.ticks.size()).as("assignments are deduplicated").isEqualTo(3);
  }

  @Test
  void capsFutureTickAtCurrentPeriod() {
    fixture.confirmClock();
    schedule(Instant.ofEpochMilli(Long.MAX_VALUE));
    assertThat(frontier()).isEqualTo(NOON + 900);
  }

  @Test
  void oldTickAssignsShardsWithoutLoweringFrontier() {
    fixture.confirmClock();
    fixture.frontier(900);
    assertThat(schedule(SampleMessages.NOON.minusSeconds(600))).isTrue();
    assertThat(schedule(Instant.ofEpochMilli(Long.MIN_VALUE))).isTrue();
    assertThat(frontier()).isEqualTo(NOON + 900);
    assertThat(fixture.ticks.size()).as("one assignment for this period").isEqualTo(1);
  }

  @Test
  void toleratesClockLagWithinMaxSkew() {
    fixture.advance(Duration.ofSeconds(58));
    fixture.confirmClock();
    schedule(SampleMessages.NOON.plusSeconds(60));
    assertThat(frontier()).isEqualTo(NOON + 960);
  }

  @Test
  void capsTickByLocalAndAwsTime() {
    fixture.advance(Duration.ofMillis(57_999));
    fixture.skewMonitor.observe(SampleMessages.NOON.plusSeconds(59), fixture.skewMonitor.begin());
    schedule(SampleMessages.NOON.plusSeconds(60));
    assertThat(frontier()).as("local time is behind the tick").isEqualTo(NOON + 900);

    fixture.advance(Duration.ofSeconds(61));
    fixture.skewMonitor.observe(SampleMessages.NOON.plusSeconds(117), fixture.skewMonitor.begin());
    schedule(SampleMessages.NOON.plusSeconds(120));
    assertThat(frontier()).as("AWS time is behind the tick").isEqualTo(NOON + 960);
  }

  @Test
  void failsWithoutAwsTime() {
    assertThatThrownBy(() -> schedule(SampleMessages.NOON))
        .isInstanceOf(ServiceUnavailableException.class);
    assertThat(frontier()).isEqualTo(NOON);
  }

  @Test
  void failsWithoutFrontier() {
    fixture.confirmClock();
    var early =
        new PromotionScheduler(
            new TestTable().checkpoints(),
            fixture.ticks,
            fixture.shards,
            fixture.clock,
            fixture.skewMonitor,
            new TickPeriod(PromoteFixture.PERIOD),
            Duration.ofMinutes(15),
            Duration.ofSeconds(2));
    TickLease lease = fixture.lease();
    assertThatThrownBy(() -> early.schedule(new Tick(SampleMessages.NOON), lease))
        .isInstanceOf(ServiceUnavailableException.class);
  }

  @Test
  void retryAfterPartialFailureIsIdempotent() {
    fixture.confirmClock();
    fixture.table.checkpoints().raiseShards(4);
    fixture.ticks.send(new Tick(SampleMessages.NOON).encode());
    TickLease lease = fixture.received();
    fixture.table.fail(TableCall.RAISE_FRONTIER, CallFault.THROTTLED);
    assertThatThrownBy(() -> scheduler.schedule(new Tick(SampleMessages.NOON), lease))
        .isInstanceOf(ServiceUnavailableException.class);
    assertThat(fixture.ticks.size()).as("no assignment before the frontier is raised").isEqualTo(1);

    fixture.table.fail(TableCall.RAISE_FRONTIER, CallFault.LOST_RESPONSE);
    assertThatThrownBy(() -> scheduler.schedule(new Tick(SampleMessages.NOON), lease))
        .isInstanceOf(ServiceUnavailableException.class);
    fixture.ticks.fail(FakeTickQueue.TickQueueCall.POST, CallFault.LOST_RESPONSE);
    assertThatThrownBy(() -> scheduler.schedule(new Tick(SampleMessages.NOON), lease))
        .isInstanceOf(ServiceUnavailableException.class)
        .hasMessageContaining("to the tick queue failed: ")
        .hasMessageNotContaining("Retriable[");
    assertThat(scheduler.schedule(new Tick(SampleMessages.NOON), lease)).isTrue();
    assertThat(frontier()).isEqualTo(NOON + 900);
    assertThat(fixture.ticks.size()).as("the tick and four assignments").isEqualTo(5);
  }

  @Test
  void schedulesNothingDuringClockSkew() {
    fixture.confirmClock();
    fixture.advance(Duration.ofMinutes(10));
    fixture.clock.step(Duration.ofMinutes(-5));
    assertThat(schedule(SampleMessages.NOON.plusSeconds(600))).isFalse();
    assertThat(frontier()).isEqualTo(NOON);
  }

  @Test
  void extendsLeaseWhileScheduling() {
    fixture.confirmClock();
    fixture.table.checkpoints().raiseShards(40);
    PromotionScheduler slow = scheduler(new SlowTickQueue());
    fixture.ticks.send(new Tick(SampleMessages.NOON).encode());
    TickLease lease = fixture.received();
    assertThat(slow.schedule(new Tick(SampleMessages.NOON), lease)).isTrue();
    lease.complete();
    assertThat(fixture.ticks.size()).as("the tick is deleted").isEqualTo(40);
  }

  /**
   * The scheduler of 12:00 takes 150 s; the ticks of 12:01 and 12:02 wait for it. It covers their
   * minutes, and they add nothing.
   */
  @Test
  void lateTickCoversMissedPeriods() {
    fixture.confirmClock();
    fixture.table.checkpoints().raiseShards(3);
    fixture.ticks.send(new Tick(SampleMessages.NOON).encode());
    TickLease first = fixture.received();
    fixture.advance(Duration.ofSeconds(150));
    fixture.confirmClock();
    List<Tick> later =
        List.of(
            new Tick(SampleMessages.NOON.plusSeconds(60)),
            new Tick(SampleMessages.NOON.plusSeconds(120)));
    later.forEach(tick -> fixture.ticks.send(tick.encode()));
    assertThat(fixture.ticks.receive(Duration.ZERO, PromoteFixture.VISIBILITY))
        .as("one at a time")
        .isEmpty();

    assertThat(scheduler.schedule(new Tick(SampleMessages.NOON), first)).isTrue();
    assertThat(frontier()).as("up to now").isEqualTo(NOON + 120 + 900);
    first.complete();
    for (Tick tick : later) {
      TickLease lease = fixture.received();
      assertThat(scheduler.schedule(tick, lease)).isTrue();
      lease.complete();
    }
    assertThat(frontier()).isEqualTo(NOON + 120 + 900);
    assertThat(fixture.ticks.size()).as("three shards, once for this minute").isEqualTo(3);
  }

  @Test
  void stopsAfterLosingLease() {
    fixture.confirmClock();
    fixture.table.checkpoints().raiseShards(40);
    fixture.ticks.send(new Tick(SampleMessages.NOON).encode());
    TickLease lease = fixture.received();
    fixture.advance(Duration.ofMinutes(6));
    fixture.confirmClock();
    assertThat(scheduler.schedule(new Tick(SampleMessages.NOON), lease)).isFalse();
    assertThat(frontier()).isEqualTo(NOON);
  }

  /** A queue whose posts take 20 s each. */
  private final class SlowTickQueue implements TickQueue {
    @Override
    public SendOutcome send(OutgoingTick posting) {
      fixture.advance(Duration.ofSeconds(20));
      return fixture.ticks.send(posting);
    }

    @Override
    public Optional<ReceivedTick> receive(Duration wait, Duration visibility) {
      return fixture.ticks.receive(wait, visibility);
    }

    @Override
    public SendOutcome delete(ReceivedTick message) {
      return fixture.ticks.delete(message);
    }

    @Override
    public SendOutcome changeVisibility(ReceivedTick message, Duration visibility) {
      return fixture.ticks.changeVisibility(message, visibility);
    }
  }
}
