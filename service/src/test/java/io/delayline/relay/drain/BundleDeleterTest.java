package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import io.delayline.runtime.Host;
import io.delayline.runtime.Tuning;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class BundleDeleterTest {
  private final AtomicInteger running = new AtomicInteger();
  private final AtomicInteger maxRunning = new AtomicInteger();
  private final AtomicInteger maxBatch = new AtomicInteger();
  private final BundleDeleter deleter = new BundleDeleter(slowQueue(), Host.real());

  @Test
  @Timeout(120)
  void givesEachCallerItsOwnOutcomesWithinTheLimits() throws Exception {
    List<List<ReceivedMessage>> requests =
        IntStream.range(0, 500).mapToObj(i -> messages(i, 1 + i % DelayQueue.MAX_BATCH)).toList();
    List<Callable<List<SendOutcome>>> callers =
        requests.stream()
            .<Callable<List<SendOutcome>>>map(each -> () -> deleter.delete(each, false))
            .toList();

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      assertThat(threads.invokeAll(callers))
          .map(Future::resultNow)
          .isEqualTo(requests.stream().map(BundleDeleterTest::outcomes).toList());
    }
    assertThat(maxRunning.get()).isLessThanOrEqualTo(Tuning.DELETE_CALLS);
    assertThat(maxBatch.get()).isEqualTo(DelayQueue.MAX_BATCH);
  }

  @SuppressWarnings("unchecked") // the deleter calls only delete
  private DelayQueue slowQueue() {
    return (DelayQueue)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {DelayQueue.class},
            (_, _, arguments) -> {
              var messages = (List<ReceivedMessage>) arguments[0];
              maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
              maxBatch.accumulateAndGet(messages.size(), Math::max);
              Thread.sleep(5);
              running.decrementAndGet();
              return outcomes(messages);
            });
  }

  private static List<SendOutcome> outcomes(List<ReceivedMessage> messages) {
    return messages.stream()
        .<SendOutcome>map(each -> SendOutcome.notApplied(each.messageId()))
        .toList();
  }

  private static List<ReceivedMessage> messages(int caller, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> new ReceivedMessage(caller + "-" + i, "receipt", "", 1, Instant.EPOCH))
        .toList();
  }
}
