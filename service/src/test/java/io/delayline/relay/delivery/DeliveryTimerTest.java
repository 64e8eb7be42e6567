package io.delayline.relay.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DeliveryTimerTest {
  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private final ClockSkewMonitor skewMonitor =
      new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
  private final FakeSleeper sleeper = new FakeSleeper(clock);
  private final DeliveryTimer timer = new DeliveryTimer(clock, clock::nanos, skewMonitor, sleeper);
  private final List<RecordingTask> fired = new ArrayList<>();

  /** Records the time at which it ran. */
  private final class RecordingTask implements DeliveryTimer.DueTask {
    private final Instant due;
    private Instant firedAt = Instant.MIN;

    RecordingTask(Instant due) {
      this.due = due;
    }

    @Override
    public Instant due() {
      return due;
    }

    @Override
    public DelayedMessage message() {
      return SampleMessages.message(due.toEpochMilli(), due, 10);
    }

    @Override
    public void fire() {
      firedAt = clock.instant();
      fired.add(this);
    }
  }

  private record ActionTask(Instant due, Runnable action) implements DeliveryTimer.DueTask {
    @Override
    public DelayedMessage message() {
      return SampleMessages.message(1, due, 10);
    }

    @Override
    public void fire() {
      action.run();
    }
  }

  private RecordingTask schedule(long millis) {
    RecordingTask item = new RecordingTask(SampleMessages.NOON.plusMillis(millis));
    timer.schedule(item);
    return item;
  }

  private void run(int iterations) throws InterruptedException {
    for (int i = 0; i < iterations; i++) {
      timer.runOnce();
    }
  }

  @Test
  void firesTasksInOrderAtTheirDueMillisecond() throws InterruptedException {
    List<RecordingTask> items = new ArrayList<>();
    Random random = new Random(1);
    for (int i = 0; i < 500; i++) {
      items.add(schedule(random.nextInt(5_000)));
    }
    run(1_000);

    assertThat(fired).hasSize(500).isSortedAccordingTo((a, b) -> a.due.compareTo(b.due));
    assertThat(items).allSatisfy(item -> assertThat(item.firedAt).isEqualTo(item.due));
    assertThat(timer.size()).isZero();
  }

  @Test
  void firesTasksWithOneDueTimeInTheOrderOfScheduling() throws InterruptedException {
    List<RecordingTask> items = Stream.generate(() -> schedule(10)).limit(50).toList();
    run(3);

    assertThat(fired).isEqualTo(items);
  }

  @Test
  void firesOverdueTasksInTheNextIteration() throws InterruptedException {
    RecordingTask item = schedule(-86_400_000);
    run(1);

    assertThat(item.firedAt).isEqualTo(SampleMessages.NOON);
  }

  /** Otherwise the liveness check would restart a replica that is working through a backlog. */
  @Test
  void boundsIterationsWithoutSleepingDuringABacklog() throws InterruptedException {
    for (int i = 0; i < 1_000; i++) {
      timer.schedule(
          new SlowTask(20, 300)); // each takes 300 ms, and is followed by others: 100 minutes
    }
    int pauses = sleeper.sleeps().size();
    Duration longest = Duration.ZERO;
    while (timer.size() > 0) {
      long begun = clock.nanos();
      assertThat(timer.runOnce()).as("the loop continues immediately").isTrue();
      Duration iteration = Duration.ofNanos(clock.nanos() - begun);
      longest = iteration.compareTo(longest) > 0 ? iteration : longest;
    }
    assertThat(slowTasksFired).isEqualTo(20_000);
    assertThat(longest).isLessThanOrEqualTo(Duration.ofSeconds(2));
    assertThat(sleeper.sleeps()).as("no sleep while tasks are due").hasSize(pauses);
    timer.runOnce();
    assertThat(sleeper.sleeps()).hasSize(pauses + 1);
  }

  private int slowTasksFired;

  /** An overdue, slow task that schedules a successor. */
  private final class SlowTask implements DeliveryTimer.DueTask {
    private final int chain;
    private final long millis;

    SlowTask(int chain, long millis) {
      this.chain = chain;
      this.millis = millis;
    }

    @Override
    public Instant due() {
      return SampleMessages.NOON;
    }

    @Override
    public DelayedMessage message() {
      return SampleMessages.message(1, due(), 10);
    }

    @Override
    public void fire() {
      slowTasksFired++;
      clock.advance(Duration.ofMillis(millis));
      if (chain > 1) {
        timer.schedule(new SlowTask(chain - 1, millis));
      }
    }
  }

  @Test
  void neverWaitsLongerThanASecondAtATime() throws InterruptedException {
    run(1);
    schedule(3_600_000);
    run(10);

    assertThat(sleeper.sleeps()).hasSize(11);
    assertThat(sleeper.sleeps()).allMatch(wait -> wait.compareTo(Duration.ofSeconds(1)) <= 0);
    assertThat(fired).isEmpty();
  }

  @Test
  void wakesOnlyForANewEarliestTask() throws InterruptedException {
    schedule(1_000);
    run(1); // consumes the first task's wake-up
    assertThat(sleeper.woken()).isFalse();
    schedule(1_500);
    assertThat(sleeper.woken()).isFalse();
    schedule(300);
    assertThat(sleeper.woken()).isTrue();
  }

  @Test
  void firesNothingWhileTheClockIsAhead() throws InterruptedException {
    RecordingTask item = schedule(1_500);
    clock.step(Duration.ofHours(1));
    run(20);
    assertThat(fired).isEmpty();

    clock.step(Duration.ofHours(-1));
    skewMonitor.observe(clock.instant(), skewMonitor.begin());
    run(3);
    assertThat(fired).containsExactly(item);
    assertThat(item.firedAt).isAfterOrEqualTo(item.due);
  }

  @Test
  void doesNotOversleepAfterABackwardClockStep() throws InterruptedException {
    RecordingTask item = schedule(500);
    clock.step(Duration.ofHours(-5));
    run(1);
    clock.step(Duration.ofHours(5));
    skewMonitor.observe(clock.instant(), skewMonitor.begin());
    run(3);

    assertThat(fired).containsExactly(item);
    assertThat(item.firedAt).isBeforeOrEqualTo(item.due.plusMillis(100));
  }

  @Test
  void detectsABackwardClockStepBetweenTasks() throws InterruptedException {
    timer.schedule(new ActionTask(SampleMessages.NOON, () -> clock.step(Duration.ofMillis(-400))));
    RecordingTask second = schedule(0);
    run(1);
    assertThat(fired).isEmpty();
    run(3);
    assertThat(second.firedAt).isEqualTo(SampleMessages.NOON);
  }

  @Test
  void rereadsTheClockImmediatelyBeforeFiring() throws InterruptedException {
    List<Instant> readings =
        new ArrayList<>(List.of(SampleMessages.NOON, SampleMessages.NOON.minusMillis(400)));
    InstantSource setBack =
        () -> readings.size() > 1 ? readings.removeFirst() : readings.getFirst();
    DeliveryTimer one = new DeliveryTimer(setBack, clock::nanos, skewMonitor, sleeper);
    one.schedule(new RecordingTask(SampleMessages.NOON));
    one.runOnce();
    assertThat(fired).isEmpty();
  }

  @Test
  void stopsFiringAfterAForwardClockStep() throws InterruptedException {
    timer.schedule(new ActionTask(SampleMessages.NOON, () -> clock.step(Duration.ofHours(1))));
    schedule(1_800_000);
    run(3);

    assertThat(fired).isEmpty();
  }

  @Test
  void keepsOtherTasksWhenOneThrows() throws InterruptedException {
    timer.schedule(
        new ActionTask(
            SampleMessages.NOON.minusSeconds(1),
            () -> {
              throw new IllegalStateException("contract violation");
            }));
    RecordingTask other = schedule(0);
    assertThatThrownBy(timer::runOnce).isInstanceOf(IllegalStateException.class);
    run(1);

    assertThat(fired).containsExactly(other);
  }

  @Test
  void anOverdueBacklogDoesNotOvertakeOtherTasks() throws InterruptedException {
    RecordingTask slightlyLate = schedule(-1);
    RecordingTask backlog = schedule(-5_000);
    RecordingTask onTime = schedule(0);

    run(1);

    assertThat(fired).containsExactly(onTime, slightlyLate, backlog);
  }
}
