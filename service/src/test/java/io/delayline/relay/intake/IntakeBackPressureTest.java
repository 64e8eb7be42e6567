package io.delayline.relay.intake;

import static io.delayline.relay.intake.IntakeLoopFixture.ONE;
import static io.delayline.relay.intake.IntakeLoopFixture.ZERO;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.runtime.InFlightBudget;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IntakeBackPressureTest {
  private long nanos;
  private boolean parkingFull;
  private boolean indexFull;
  private boolean stalled;
  private final AssignedPartitions partitions =
      new AssignedPartitions(
          Duration.ofSeconds(10),
          () -> nanos,
          new SimpleMeterRegistry().counter("reread"),
          IntakeExtension.NONE);
  private final IntakeBackPressure backPressure =
      new IntakeBackPressure(
          partitions,
          new InFlightBudget(1, 1),
          1_000,
          () -> parkingFull,
          () -> indexFull,
          () -> stalled,
          () -> nanos);

  @Test
  void leavesAQuarterOfTheUncommittedLimitToTheReadAhead() {
    pollDeferrable(750);
    assertThat(backPressure.toPause()).containsExactly(ZERO);
    assertThat(backPressure.lagging()).containsExactly(ZERO);
    assertThat(backPressure.full()).isEmpty();
  }

  @Test
  void theReadAheadKeepsItsQuarterAfterAStall() {
    pollDuringAStall(3_000);
    assertThat(backPressure.toPause()).containsExactly(ZERO);

    readAhead(3_000, 3_249);
    assertThat(backPressure.full()).isEmpty();
    readAhead(3_249, 3_250);
    assertThat(backPressure.full()).containsExactly(ZERO);
  }

  @Test
  void theUsualLimitReturnsWithTheNextAssignment() {
    pollDuringAStall(3_000);
    pollDeferrable(750);
    assertThat(backPressure.toPause()).containsExactly(ZERO);

    readAhead(750, 1_000);

    assertThat(backPressure.full()).containsExactly(ZERO);
  }

  /**
   * In the worst case, a full poll follows the last record before the pause. The remaining quarter
   * of a limit must be larger than that, which is why docs/operator/limits.md asks for more than
   * 2,000.
   */
  @ParameterizedTest
  @CsvSource({"2001, 10000, true", "20000, 2001, true", "1996, 10000, false", "20000, 1996, false"})
  void onlyLimitsOfFourPollsAlwaysLeaveRoomForTheReadAhead(
      int maxInFlight, int maxUncommitted, boolean hasRoom) {
    var budget = new InFlightBudget(maxInFlight, Long.MAX_VALUE);
    var limited =
        new IntakeBackPressure(
            partitions, budget, maxUncommitted, () -> false, () -> false, () -> false, () -> nanos);
    partitions.assign(Set.of(ZERO));
    IntConsumer poll =
        offset -> {
          budget.acquire(1, 1);
          partitions.track(new RecordOrigin(ZERO.topic(), ZERO.partition(), offset), true);
        };

    int polled = 0;
    while (limited.toPause().isEmpty()) {
      poll.accept(polled++);
    }
    IntStream.range(polled, polled - 1 + FakeMessageSource.MAX_POLL).forEach(poll);

    assertThat(limited.full().isEmpty()).isEqualTo(hasRoom);
  }

  @Test
  void waitsTwoSecondsForParkingAndReadsAheadUntilCaughtUp() {
    pollDeferrable(1);
    parkingFull = true;
    assertThat(backPressure.toPause()).containsOnly(ZERO, ONE);
    assertThat(backPressure.lagging()).containsOnly(ZERO, ONE);

    nanos += Duration.ofSeconds(2).toNanos();
    assertThat(backPressure.toPause()).isEmpty();
    backPressure.onCaughtUp(Set.of(ZERO));
    assertThat(backPressure.lagging()).containsOnly(ONE);
  }

  @ParameterizedTest
  @CsvSource({"500, PT2S, 2", "500, PT1S, 0", "499, P1D, 0"})
  void readsAheadWhenPollingFallsBehindUnderLoad(int records, Duration age, int lagging) {
    pollDeferrable(records);
    backPressure.onPolled(age);
    assertThat(backPressure.lagging()).hasSize(lagging);
  }

  /** Only polling finds the cancels that the previous owner left below the read-ahead offset. */
  @Test
  void aFullIndexDoesNotPauseAPartitionBeforeItsFirstDeferrableRecord() {
    pollDeferrable(1);
    indexFull = true;

    assertThat(backPressure.toPause()).containsOnly(ZERO);
    assertThat(backPressure.lagging()).containsOnly(ZERO, ONE);

    partitions.track(new RecordOrigin(ONE.topic(), ONE.partition(), 0), true);
    assertThat(backPressure.toPause()).containsOnly(ZERO, ONE);
  }

  private void pollDuringAStall(int records) {
    stalled = true;
    pollDeferrable(records);
    assertThat(backPressure.toPause()).isEmpty();
    stalled = false;
  }

  private void readAhead(int from, int to) {
    for (int offset = from; offset < to; offset++) {
      partitions.trackReadAhead(new RecordOrigin(ZERO.topic(), ZERO.partition(), offset));
    }
  }

  private void pollDeferrable(int records) {
    partitions.assign(Set.of(ZERO, ONE));
    for (int offset = 0; offset < records; offset++) {
      partitions.track(new RecordOrigin(ZERO.topic(), ZERO.partition(), offset), true);
    }
  }
}
