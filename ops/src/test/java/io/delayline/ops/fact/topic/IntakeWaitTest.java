package io.delayline.ops.fact.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourcePartition;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class IntakeWaitTest {
  private static final SourcePartition PARTITION = new SourcePartition("delay", 0);

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final InMemoryCluster cluster = new InMemoryCluster(clock);

  @Test
  void waitsOnlyForTheRecordsThatWereReadableAtFirst() {
    assertThat(await(lag(0, 10, 15), lag(4, 90, 90), lag(10, 200, 200))).isZero();
  }

  @Test
  void givesUpWhenTheLagStandsStill() {
    assertThat(await(lag(0, 10, 10), lag(4, 10, 10), lag(4, 10, 10))).isEqualTo(6);
  }

  private long await(Runnable... states) {
    Iterator<Runnable> next = List.of(states).iterator();
    next.next().run();
    return new IntakeWait(cluster, Set.of("delay"), new FakeHost(clock))
        .await(Duration.ZERO, Deadline.UNLIMITED, _ -> next.next().run());
  }

  private Runnable lag(long committed, long stableEnd, long end) {
    return () -> {
      cluster.extendTo(PARTITION, end);
      cluster.openTransactionAt(PARTITION, stableEnd);
      cluster.setCommit(PARTITION, Optional.of(GroupCommit.at(committed)));
    };
  }
}
