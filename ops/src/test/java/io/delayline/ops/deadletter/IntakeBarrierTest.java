package io.delayline.ops.deadletter;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class IntakeBarrierTest {
  private long seconds;

  /** The first partition is empty. The second has 100 records, and gets one more each second. */
  private IntakeBarrier barrier(LongSupplier committed) {
    return new IntakeBarrier(
        () ->
            List.of(
                new PartitionLag("delay", 0, OptionalLong.empty(), 7, 7, 7),
                new PartitionLag(
                    "delay",
                    1,
                    OptionalLong.of(committed.getAsLong()),
                    0,
                    100 + seconds,
                    100 + seconds)),
        new Sleeper() {
          @Override
          public void sleep(Duration duration) {
            seconds += duration.toSeconds();
          }

          @Override
          public void wake() {}
        });
  }

  @Test
  void waitsOnlyForTheRecordsThatWereWrittenBeforeIt() {
    assertThat(barrier(() -> 97 + seconds).laggingPartition()).isEmpty();
    assertThat(seconds).isEqualTo(3);
  }

  @Test
  void namesALaggingPartitionAndWaitsOnlyOnce() {
    IntakeBarrier barrier = barrier(() -> 99);

    assertThat(barrier.laggingPartition()).contains("delay-1");
    assertThat(barrier.laggingPartition()).contains("delay-1");
    assertThat(seconds).isEqualTo(10);
  }
}
