package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 120, unit = TimeUnit.SECONDS)
class WorkerLoopTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
  private final FakeSleeper sleeper = new FakeSleeper(clock);

  private WorkerLoop loop(LoopStep step) {
    return new WorkerLoop("work", step, sleeper, new FakeHost(clock));
  }

  @Test
  void sleepsOnlyWhenTheStepIsIdle() throws InterruptedException {
    boolean[] again = {true};
    WorkerLoop loop = loop(() -> again[0]);
    loop.iterate();
    assertThat(sleeper.sleeps()).isEmpty();

    again[0] = false;
    loop.iterate();
    assertThat(sleeper.sleeps()).containsExactly(Duration.ofMillis(20));
  }

  @Test
  void usesTheConfiguredIdleInterval() throws InterruptedException {
    new WorkerLoop("work", () -> false, sleeper, new FakeHost(clock), Duration.ofSeconds(1))
        .iterate();
    assertThat(sleeper.sleeps()).containsExactly(Duration.ofSeconds(1));
  }

  @Test
  void backsOffUntilTheStepRecovers() throws InterruptedException {
    boolean[] failing = {true};
    WorkerLoop loop =
        loop(() -> {
          if (failing[0]) {
            throw new IllegalStateException("no response");
          }
          return true;
        });
    for (int i = 0; i < 10; i++) {
      loop.iterate();
    }
    assertThat(sleeper.sleeps().getFirst())
        .isBetween(Duration.ofMillis(50), Duration.ofMillis(100));
    assertThat(sleeper.last()).isBetween(Duration.ofMillis(2_500), Duration.ofSeconds(5));
    assertThat(loop.unreadyReason(LIMIT).orElseThrow())
        .contains("work fails")
        .contains("no response");

    failing[0] = false;
    loop.iterate();
    assertThat(loop.unreadyReason(LIMIT)).isEmpty();
    failing[0] = true;
    loop.iterate();
    assertThat(sleeper.last()).isLessThanOrEqualTo(Duration.ofMillis(100));
    assertThat(loop.unreadyReason(LIMIT)).as("after a single failure").isEmpty();
  }

  @Test
  void stopsAfterTheCurrentIteration() {
    AtomicInteger iterations = new AtomicInteger();
    WorkerLoop[] self = new WorkerLoop[1];
    self[0] =
        loop(() -> {
          if (iterations.incrementAndGet() == 3) {
            self[0].stop();
          }
          return true;
        });
    self[0].run();

    assertThat(iterations).hasValue(3);
    assertThat(self[0].died()).isFalse();
    assertThat(sleeper.woken()).as("a pause under way is cut short").isTrue();
  }

  @Test
  void diesOnAFatalError() {
    WorkerLoop loop =
        loop(() -> {
          throw new StackOverflowError();
        });
    loop.run();

    assertThat(loop.died()).isTrue();
    assertThat(loop.unreadyReason(LIMIT)).contains("work has died");
  }

  @Test
  void diesOnAnUnexpectedInterrupt() {
    WorkerLoop loop =
        loop(() -> {
          throw new InterruptedException("unexpected interrupt");
        });
    loop.run();
    assertThat(Thread.interrupted()).isTrue();
    assertThat(loop.died()).isTrue();
    assertThat(loop.unreadyReason(LIMIT)).contains("work has died");
  }

  @Test
  void reportsAStalledIteration() throws InterruptedException {
    WorkerLoop loop =
        loop(() -> {
          clock.advance(LIMIT.plusSeconds(1));
          return true;
        });
    assertThat(loop.stalled(LIMIT)).isFalse();
    loop.iterate();
    assertThat(loop.stalled(LIMIT)).isTrue();
    assertThat(loop.unreadyReason(LIMIT).orElseThrow()).contains("has been stalled for 61 s");

    loop.stop();
    assertThat(loop.stalled(LIMIT)).as("a stopped loop is not stalled").isFalse();
  }

  @Test
  void interruptsAStalledLoopOnTimeout() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    CountDownLatch interrupted = new CountDownLatch(1);
    WorkerLoop loop =
        loop(() -> {
          started.countDown();
          try {
            new CountDownLatch(1).await();
          } catch (InterruptedException e) {
            interrupted.countDown();
            throw e;
          }
          return true;
        });
    loop.start();
    started.await();
    loop.stop();
    loop.await(Duration.ofMillis(1));
    interrupted.await();
    loop.await(Duration.ofSeconds(10));

    assertThat(loop.died()).isFalse();
  }
}
