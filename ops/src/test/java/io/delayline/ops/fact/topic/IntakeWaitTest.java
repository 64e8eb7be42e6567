package io.delayline.ops.fact.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag.PartitionLag;
import io.delayline.ops.base.Deadline;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class IntakeWaitTest {
  @Test
  void waitsOnlyForTheRecordsThatWereReadableAtFirst() {
    assertThat(await(lag(0, 10, 15), lag(4, 90, 90), lag(10, 200, 200))).isZero();
  }

  @Test
  void givesUpWhenTheLagStandsStill() {
    assertThat(await(lag(0, 10, 10), lag(4, 10, 10), lag(4, 10, 10))).isEqualTo(6);
  }

  private static long await(PartitionLag... readings) {
    Iterator<PartitionLag> next = List.of(readings).iterator();
    return IntakeWait.await(
        () -> List.of(next.next()), Duration.ZERO, Deadline.after(Deadline.UNLIMITED), _ -> {});
  }

  private static PartitionLag lag(long committed, long stableEnd, long end) {
    return new PartitionLag("delay", 0, OptionalLong.of(committed), 0, stableEnd, end);
  }
}
