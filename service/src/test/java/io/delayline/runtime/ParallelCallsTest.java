package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ParallelCallsTest {
  @Test
  void abortsTheCallsThatAStoppingReplicaRejects() throws InterruptedException {
    var closed = new AtomicBoolean();
    Executor closing =
        task -> {
          if (closed.getAndSet(true)) {
            throw new RejectedExecutionException("closed");
          }
          task.run();
        };

    assertThat(ParallelCalls.map(Sleeper.real(), closing, List.of(1, 2, 3), input -> input, 0))
        .containsExactly(1, 0, 0);
  }
}
