package io.delayline.relay.drain;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.SampleMessages;
import io.delayline.relay.queue.DelayQueue.QueueLimits;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InFlightShareTest {
  private static final int BUSY = 50;

  private final ManualClock clock = new ManualClock(SampleMessages.NOON);
  private int members;
  private int counts;

  private InFlightShare share(Optional<Integer> maxReplicas) {
    int quota = new QueueLimits(1, 1).inFlight();
    return new InFlightShare(quota, maxReplicas, this::countMembers, Runnable::run, clock::nanos);
  }

  private int countMembers() {
    counts++;
    return members;
  }

  @ParameterizedTest
  @CsvSource({"1, 10000", "5, 10000", "6, 8333", "20, 2500", "1000, 50"})
  void followsTheGroupWhateverTheConfiguredMaximumIs(int replicas, int expected) {
    members = replicas;

    assertThat(share(Optional.empty()).limit(BUSY)).isEqualTo(expected);
    assertThat(share(Optional.of(10)).limit(BUSY)).isEqualTo(expected);
  }

  @Test
  void assumesTheConfiguredMaximumUntilTheGroupIsCounted() {
    assertThat(share(Optional.of(20)).limit(BUSY)).isEqualTo(2_500);
    assertThat(share(Optional.empty()).limit(BUSY)).isEqualTo(10_000);
  }

  @Test
  void keepsTheLastCountWhileTheGroupIsUnknown() {
    InFlightShare share = share(Optional.empty());
    members = 20;
    share.limit(BUSY);

    members = 0;
    clock.advance(Duration.ofSeconds(5));

    assertThat(share.limit(BUSY)).isEqualTo(2_500);
    assertThat(counts).isEqualTo(2);
  }

  @Test
  void countsOnlyWhileManyBundlesAreInvisibleAndThenEveryFiveSeconds() {
    InFlightShare share = share(Optional.empty());
    share.limit(BUSY - 1);
    assertThat(counts).isZero();

    for (int second = 0; second < 10; second++) {
      share.limit(BUSY);
      clock.advance(Duration.ofSeconds(1));
    }
    assertThat(counts).isEqualTo(2);
  }
}
