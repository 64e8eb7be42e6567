package io.delayline.ops.query.overview;

import static io.delayline.ops.query.overview.ReplicaSamples.delivered;
import static io.delayline.ops.query.overview.ReplicaSamples.unreachable;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ReplicaRateHistoryTest {
  private final ReplicaRateHistory history = new ReplicaRateHistory();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void sumsTheRatesOfAllReplicas() {
    sample(delivered("a", 100), delivered("b", 0));
    sample(delivered("a", 120), delivered("b", 40));

    assertThat(history.points()).extracting("rates.delivered").containsExactly(null, 30.0);
  }

  @Test
  void replicasThatJoinLeaveOrRestartCauseNoSpike() {
    sample(delivered("a", 1000));
    sample(delivered("a", 1020), delivered("b", 9000));
    sample(delivered("a", 1040));
    sample(delivered("a", 20));

    assertThat(history.points())
        .extracting("rates.delivered")
        .containsExactly(null, 10.0, 10.0, 10.0);
  }

  @Test
  void timeWithoutResponsesIsAGapAndDoesNotLowerTheAverage() {
    sample(delivered("a", 0));
    sample(unreachable("a"));
    sample(delivered("a", 40));
    sample(delivered("a", 60));

    assertThat(history.points())
        .extracting("rates.delivered")
        .containsExactly(null, null, null, 10.0);
    assertThat(history.last(Duration.ofMinutes(1)).perSecond(MeterNames.DELIVERED)).isEqualTo(10);
  }

  @Test
  void keepsFifteenMinutes() {
    IntStream.range(0, 500).forEach(i -> sample(delivered("a", i)));

    assertThat(history.points()).hasSize(450);
    assertThat(history.last(Duration.ofMinutes(1)).increase().of(MeterNames.DELIVERED))
        .isEqualTo(30);
  }

  private void sample(ReplicaSample... replicas) {
    now = now.plusSeconds(2);
    history.add(now, List.of(replicas));
  }
}
