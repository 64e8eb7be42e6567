package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import org.junit.jupiter.api.Test;

class SystemHostTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** A race cannot be provoked reliably, so this test names the JDK's two shareable generators. */
  @Test
  void theRandomGeneratorIsThreadSafe() {
    assertThat(Host.real().random()).isOfAnyClassIn(Random.class, SecureRandom.class);
  }

  @Test
  void urgentTasksNeedNoCarrierUpToALimitAndNeverWaitForEachOther() throws Exception {
    Host host = Host.real();
    var release = new Semaphore(0);
    int tasks = SystemHost.MAX_URGENT_THREADS + 2;
    try {
      for (int task = 1; task <= tasks; task++) {
        var isVirtual = new CompletableFuture<Boolean>();
        host.urgentThreads()
            .execute(() -> {
              isVirtual.complete(Thread.currentThread().isVirtual());
              release.acquireUninterruptibly();
            });

        assertThat(isVirtual)
            .succeedsWithin(TIMEOUT)
            .isEqualTo(task > SystemHost.MAX_URGENT_THREADS);
      }
    } finally {
      release.release(tasks);
      host.close(TIMEOUT);
    }
  }

  @Test
  void closingInterruptsUrgentTasksAndRejectsNewOnes() throws Exception {
    Host host = Host.real();
    var blocked = new FutureTask<>(new SynchronousQueue<String>()::take);
    host.urgentThreads().execute(blocked);

    host.close(Duration.ZERO);

    assertThat(blocked)
        .failsWithin(TIMEOUT)
        .withThrowableThat()
        .withCauseInstanceOf(InterruptedException.class);
    assertThatThrownBy(() -> host.urgentThreads().execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }
}
