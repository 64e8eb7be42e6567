package io.delayline.resilience;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SharedReadTest {
  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final Semaphore sleeping = new Semaphore(0);
  private final Semaphore intervalEnded = new Semaphore(0);
  private final AtomicInteger reads = new AtomicInteger();

  @Test
  void callersThatArriveBeforeAReadStartsShareIt() {
    SharedRead<Integer> shared = sharedRead(reads::incrementAndGet);
    assertThat(shared.get()).isEqualTo(1);
    var first = callUntilItSleeps(shared);
    var second = callUntilItSleeps(shared);

    intervalEnded.release();

    assertThat(first.join()).isEqualTo(2);
    assertThat(second.join()).isEqualTo(2);
  }

  @Test
  void aCallerNeitherJoinsNorAwaitsAReadThatHasStarted() {
    var response = new CompletableFuture<Integer>();
    SharedRead<Integer> shared =
        sharedRead(() -> {
          if (reads.incrementAndGet() > 1) {
            return reads.get();
          }
          sleeping.release();
          return response.join();
        });
    var slow = callUntilItSleeps(shared);
    clock.advance(Duration.ofMillis(10));

    assertThat(shared.get()).isEqualTo(2);

    response.complete(1);
    assertThat(slow.join()).isEqualTo(1);
  }

  @Test
  void aFailureReachesAllCallersOfThatReadOnly() {
    var failure = new ServiceUnavailableException("timed out");
    SharedRead<Integer> shared =
        sharedRead(() -> {
          if (reads.incrementAndGet() == 2) {
            throw failure;
          }
          return reads.get();
        });
    assertThat(shared.get()).isEqualTo(1);
    var first = callUntilItSleeps(shared);
    var second = callUntilItSleeps(shared);

    intervalEnded.release(2);

    assertThatThrownBy(first::join).cause().isSameAs(failure);
    assertThatThrownBy(second::join).cause().isSameAs(failure);
    assertThat(shared.get()).isEqualTo(3);
  }

  private CompletableFuture<Integer> callUntilItSleeps(SharedRead<Integer> shared) {
    var call = CompletableFuture.supplyAsync(shared, Thread::startVirtualThread);
    sleeping.acquireUninterruptibly();
    return call;
  }

  private SharedRead<Integer> sharedRead(Supplier<Integer> read) {
    return new SharedRead<>(new FakeHost(clock, ControlledSleeper::new), read);
  }

  /** The test ends the wait for the interval, and the shared read ends the wait for a result. */
  private final class ControlledSleeper implements Sleeper {
    private final Semaphore woken = new Semaphore(0);

    @Override
    public void sleep(Duration duration) throws InterruptedException {
      sleeping.release();
      (duration.toMillis() <= 10 ? intervalEnded : woken).acquire();
    }

    @Override
    public void wake() {
      woken.release();
    }
  }
}
