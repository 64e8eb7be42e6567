package io.delayline.feature.requests.series;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.codec.SampleMessages;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Route;
import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FakeDelayQueue.QueueCall;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.junit.jupiter.api.Test;

class SuccessorWriterTest {
  private final ManualClock clock = new ManualClock(NOON);
  private final FakeDelayQueue queue = new FakeDelayQueue(clock);
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final List<Throwable> uncaught = new ArrayList<>();
  private final List<SendOutcome> outcomes = new ArrayList<>();
  private final List<DelayedMessage> stored = new ArrayList<>();
  private boolean closed;

  private final SuccessorWriter writer =
      new SuccessorWriter(
          new BundlePacker(new BundleCodec(), 60_000),
          new QueueWriter(
              queue,
              Optional.empty(),
              clock,
              new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2)),
              new Route.Limits(Duration.ofSeconds(2), Duration.ofMinutes(15)),
              new Random(1)),
          stored::add,
          new ManualHost());

  @Test
  void successorsShareBundlesAndCalls() {
    for (int i = 0; i < 30; i++) {
      writer.send(message(i % 15, 10), outcomes::add);
    }
    runTasks();

    assertThat(outcomes).hasSize(30).containsOnly(SendOutcome.ACKNOWLEDGED);
    assertThat(stored).hasSize(30);
    assertThat(queue.size()).isEqualTo(15);
    assertThat(queue.calls(QueueCall.SEND)).isEqualTo(2);
  }

  @Test
  void aSuccessorThatCannotBePackedFailsAlone() {
    writer.send(message(0, BundlePacker.MAX_MESSAGE_BYTES + 1), outcomes::add);
    writer.send(message(0, 10), outcomes::add);
    runTasks();

    assertThat(outcomes)
        .hasExactlyElementsOfTypes(SendOutcome.Retriable.class, SendOutcome.Acknowledged.class);
    assertThat(stored).hasSize(1);
  }

  @Test
  void reportsAnUnknownOutcomeAfterAnErrorAndKeepsSending() {
    queue.during(
        QueueCall.SEND,
        () -> {
          throw new StackOverflowError();
        });
    for (int failure = 0; failure < 2; failure++) {
      writer.send(message(0, 10), outcomes::add);
      runTasks();
    }
    assertThat(uncaught).hasSize(2);
    assertThat(outcomes)
        .hasSize(2)
        .allMatch(outcome -> outcome instanceof SendOutcome.Retriable later && later.unknown());

    queue.during(QueueCall.SEND, () -> {});
    writer.send(message(0, 10), outcomes::add);
    runTasks();
    assertThat(outcomes).hasSize(3).endsWith(SendOutcome.ACKNOWLEDGED);
  }

  @Test
  void aFailingCallbackDoesNotLoseTheOthers() {
    writer.send(
        message(0, 10),
        _ -> {
          throw new IllegalStateException("a bug in the callback");
        });
    writer.send(message(0, 10), outcomes::add);
    writer.send(message(1, 10), outcomes::add);
    runTasks();

    assertThat(outcomes).containsExactly(SendOutcome.ACKNOWLEDGED, SendOutcome.ACKNOWLEDGED);
    assertThat(uncaught).hasSize(1);
  }

  @Test
  void callsBackIfTheReplicaClosesDuringTheLingerTime() {
    writer.send(message(0, 10), outcomes::add);
    closed = true;
    runTasks();

    assertThat(outcomes).containsExactly(SendOutcome.notApplied("stopping"));
  }

  @Test
  void callsBackIfTheReplicaClosesBeforeTheCall() {
    writer.send(message(0, 10), outcomes::add);
    tasks.remove().run(); // the linger time ends
    closed = true;
    runTasks();

    assertThat(outcomes).containsExactly(SendOutcome.notApplied("stopping"));
  }

  private static DelayedMessage message(int second, int bytes) {
    return SampleMessages.message(second, NOON.plusSeconds(60 + second), new byte[bytes]);
  }

  private void runTasks() {
    while (!tasks.isEmpty()) {
      try {
        tasks.remove().run();
      } catch (RuntimeException | StackOverflowError e) {
        uncaught.add(e);
      }
    }
  }

  private final class ManualHost extends FakeHost {
    ManualHost() {
      super(clock);
    }

    @Override
    public Executor threads() {
      return task -> {
        if (closed) {
          throw new RejectedExecutionException();
        }
        tasks.add(task);
      };
    }

    @Override
    public Executor delayedExecutor(Duration delay, Executor then) {
      return task -> tasks.add(() -> then.execute(task));
    }
  }
}
