package io.delayline.feature.warmup;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WarmUpPacerTest {
  private static final long SECOND = 1_000_000_000;

  private long now;
  private long cpu = 6 * SECOND; // the start of the replica

  /** Real work uses {@code load} CPUs until {@code busySeconds}; the replica stops at 120 s. */
  private WarmUpPacer pacer(int replicaRate, double load, int busySeconds) {
    return new WarmUpPacer(
        replicaRate,
        () -> cpu,
        () -> now,
        (Duration timeout) -> {
          cpu += now < busySeconds * SECOND ? (long) (load * timeout.toNanos()) : 0;
          now += timeout.toNanos();
          return now >= 120 * SECOND;
        });
  }

  @ParameterizedTest
  @CsvSource({"10000, 1", "40000, 1", "2500, 0.25"})
  void halfOfTheTasksCpuIsUsed(int replicaRate, double vcpu) throws InterruptedException {
    WarmUpPacer pacer = pacer(replicaRate, 0, 0);
    long before = cpu;
    while (pacer.awaitTurn()) {
      cpu += SECOND / 2;
      now += SECOND / 2;
    }

    assertThat((cpu - before) / vcpu / now).isBetween(0.4, 0.52);
  }

  @Test
  void noRoundStartsWhileRealWorkUsesTheShare() throws InterruptedException {
    assertThat(pacer(10_000, 0.6, 120).awaitTurn()).isFalse();
  }

  @Test
  void roundsResumeSoonAfterLongRealWork() throws InterruptedException {
    assertThat(pacer(10_000, 2, 60).awaitTurn()).isTrue();
    assertThat(now).isBetween(64 * SECOND, 66 * SECOND);
  }
}
