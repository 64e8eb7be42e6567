package io.delayline.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.InstantTimeoutHost;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.ReplicaLifecycle;
import io.delayline.runtime.Sleeper;
import io.delayline.runtime.WorkerLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ReplicaTest {
  private static final Duration BUDGET = Duration.ofSeconds(25);
  private static final Duration MINUTE = Duration.ofSeconds(60);

  private final ManualClock clock = new ManualClock(Instant.parse("2026-06-01T12:00:00Z"));
  private final InstantTimeoutHost host = new InstantTimeoutHost(clock);
  private final ReplicaLifecycle lifecycle = new ReplicaLifecycle();
  private final List<String> events = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger leases = new AtomicInteger();
  private final CountDownLatch never = new CountDownLatch(1);

  /** Uses a real sleeper, so that idling does not advance the manual clock. */
  private WorkerLoop loop(String name, LoopStep step) {
    return new WorkerLoop(name, step, Sleeper.real(), host);
  }

  private WorkerLoop idle(String name) {
    return loop(name, () -> false);
  }

  private LoopStep hangs(CountDownLatch begun) {
    return () -> {
      begun.countDown();
      never.await();
      return true;
    };
  }

  private Replica replica(List<WorkerLoop> sources, List<WorkerLoop> workers) {
    return replica(
        sources,
        workers,
        new Replica.StageControls(
            () -> events.add("no ticks"),
            timeout -> events.add("commit"),
            leases::get,
            () -> events.add("release leases")));
  }

  private Replica replica(
      List<WorkerLoop> sources, List<WorkerLoop> workers, Replica.StageControls stages) {
    List<Replica.CloseAction> closings =
        List.of(
            timeout -> events.add("close senders"),
            timeout -> events.add("close threads"),
            timeout -> events.add("close rest"));
    return new Replica(new Replica.LoopGroups(sources, workers), stages, closings, lifecycle, host);
  }

  private static void await(String what, java.util.concurrent.Callable<Boolean> condition) {
    Awaitility.await(what).pollInterval(Duration.ofMillis(5)).until(condition);
  }

  @Test
  void healthyReplicaIsLiveAndReady() {
    Replica replica = replica(List.of(idle("intake")), List.of(idle("hold")));
    replica.start();
    assertThat(replica.livenessFailure()).isEmpty();
    assertThat(lifecycle.unreadyReasons()).isEmpty();
    replica.stop(BUDGET);
  }

  @Test
  void deadLoopFailsHealthChecksAndStopsTheProcess() throws InterruptedException {
    WorkerLoop dying =
        loop(
            "hold",
            () -> {
              throw new OutOfMemoryError("nothing left");
            });
    Replica replica = replica(List.of(idle("intake")), List.of(dying));
    replica.start();
    await("it died", dying::died);

    assertThat(replica.livenessFailure()).hasValue("hold has died");
    assertThat(lifecycle.unreadyReasons()).containsExactly("hold has died");
    replica.supervise(); // returns, as it cannot be restarted
    assertThat(lifecycle.failed()).as("exit code 2").isTrue();
    replica.stop(BUDGET);
  }

  @Test
  void interruptedLoopCountsAsDead() throws InterruptedException {
    WorkerLoop interrupted =
        loop(
            "intake",
            () -> {
              Thread.currentThread().interrupt(); // as Kafka's client does
              throw new IllegalStateException("interrupted");
            });
    Replica replica = replica(List.of(interrupted), List.of());
    replica.start();
    await("it died", interrupted::died);
    assertThat(replica.livenessFailure()).hasValue("intake has died");
    replica.supervise();
    assertThat(lifecycle.failed()).isTrue();
    replica.stop(BUDGET);
  }

  @Test
  void stalledLoopFailsHealthChecksWithinAMinute() throws InterruptedException {
    CountDownLatch begun = new CountDownLatch(1);
    Replica replica = replica(List.of(loop("intake", hangs(begun))), List.of());
    replica.start();
    begun.await();
    assertThat(replica.livenessFailure()).isEmpty();

    clock.advance(MINUTE.minusSeconds(10)); // leaves one 10 s health check interval
    assertThat(replica.livenessFailure().orElseThrow())
        .contains("intake has been stalled for 50 s");
    assertThat(lifecycle.unreadyReasons()).singleElement().asString().contains("intake");
    replica.stop(BUDGET);
  }

  @Test
  void failingLoopIsUnreadyButLive() {
    AtomicBoolean fails = new AtomicBoolean(true);
    Replica replica =
        replica(
            List.of(
                loop(
                    "receive-1",
                    () -> {
                      if (fails.get()) {
                        clock.advance(Duration.ofSeconds(4)); // the call times out
                        throw new IllegalStateException("SQS does not answer");
                      }
                      return false;
                    })),
            List.of());
    replica.start();
    await("not ready", () -> !lifecycle.unreadyReasons().isEmpty());
    assertThat(lifecycle.unreadyReasons()).containsExactly("receive-1 fails: SQS does not answer");
    assertThat(replica.livenessFailure()).isEmpty();
    assertThat(lifecycle.failed()).isFalse();

    fails.set(false);
    await("ready again", () -> lifecycle.unreadyReasons().isEmpty());
    replica.stop(BUDGET);
  }

  @Test
  void stopsInOrder() {
    WorkerLoop intake = idle("intake");
    WorkerLoop receive = idle("receive");
    WorkerLoop hold = idle("hold");
    Replica replica = replica(List.of(intake, receive), List.of(hold));
    replica.start();
    leases.set(3); // never settled, so the stop waits until its deadline
    long begun = clock.nanos();
    replica.stop(BUDGET);

    assertThat(events)
        .containsExactly(
            "no ticks", "commit", "release leases", "close senders", "close threads", "close rest");
    assertThat(Duration.ofNanos(clock.nanos() - begun))
        .isBetween(BUDGET.minusSeconds(5), BUDGET.minusSeconds(3));
    assertThat(lifecycle.state()).isEqualTo(ReplicaLifecycle.LifecycleState.STOPPED);
  }

  private Replica.CloseAction hangs(AtomicInteger interrupted) {
    return timeout -> {
      try {
        never.await();
      } catch (InterruptedException e) {
        interrupted.incrementAndGet();
        throw e;
      }
    };
  }

  @Test
  void abandonsHangingShutdownStepsWithinTheBudget() {
    AtomicInteger interrupted = new AtomicInteger();
    Replica.CloseAction hangs = hangs(interrupted);
    CountDownLatch begun = new CountDownLatch(2);
    var loops = List.of(loop("intake", hangs(begun)), loop("receive", hangs(begun)));
    var stages =
        new Replica.StageControls(
            () -> {},
            hangs,
            () -> 1,
            () -> {
              events.add("release leases");
              Awaitility.await().forever().until(() -> false);
            });
    List<Replica.CloseAction> closings = List.of(hangs, hangs, timeout -> events.add("close rest"));
    Replica replica =
        new Replica(new Replica.LoopGroups(loops, List.of()), stages, closings, lifecycle, host);
    replica.start();
    long begin = clock.nanos();
    replica.stop(BUDGET);

    assertThat(Duration.ofNanos(clock.nanos() - begin)).isLessThan(BUDGET.plusSeconds(1));
    assertThat(events).containsExactly("release leases", "close rest");
    await("they are interrupted", () -> interrupted.get() == 3);
  }

  @Test
  void continuesShutdownAfterAFailedStep() {
    var stages =
        new Replica.StageControls(
            () -> {},
            timeout -> {
              throw new IllegalStateException("no commit");
            },
            () -> 0,
            () -> {
              throw new IllegalStateException("no response");
            });
    Replica replica = replica(List.of(idle("intake")), List.of(), stages);
    replica.start();
    replica.stop(BUDGET);
    assertThat(events).containsExactly("close senders", "close threads", "close rest");
  }
}
