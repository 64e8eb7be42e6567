package io.delayline.feature.requests.intake;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.SourcePartition;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each partition gets one record a second, so an offset is also the second of its record. */
class GroupProgressTest {
  private static final long START = 1_000;
  private static final PartitionOffsets STILL = PartitionOffsets.at(START);

  private final GroupProgress group =
      new GroupProgress(Duration.ofSeconds(30), Duration.ofSeconds(50), nanos(START));
  private long now = START;

  @Test
  void followsTheSlowestPartition() {
    assertThat(runUntil(1_040, time -> List.of(at(time), at(time - 15)))).isEqualTo(1_055);
    assertThat(group.slowest()).contains(new SourcePartition("delay", 1));
  }

  @Test
  void closesNothingUntilIntakeHasPassedTheFirstReading() {
    assertThat(runUntil(1_100, time -> List.of(at(time - 101)))).isEqualTo(30);
  }

  @Test
  void followsTheAppliedRequestsUpToTheFirstDeferredMessage() {
    LongFunction<List<PartitionOffsets>> backfill = time -> List.of(still(time, 1_500, 0));

    assertThat(runUntil(1_100, backfill)).isEqualTo(1_130);
    assertThat(runUntil(1_600, backfill)).isEqualTo(1_500);
  }

  @Test
  void doesNotCombineTheReportsOfTwoOwners() {
    runUntil(1_100, time -> List.of(still(time, 1_050, 0)));

    assertThat(runUntil(1_101, _ -> List.of(still(START, RequestProgress.NEVER, 0))))
        .isEqualTo(1_050);
  }

  @Test
  void followsTheReadAheadOfAnEarlierRelease() {
    assertThat(runUntil(1_100, time -> List.of(new PartitionOffsets(START, time))))
        .isEqualTo(1_130);
  }

  @Test
  void leavesOutAStuckPartitionUntilItAdvances() {
    assertThat(runUntil(1_049, time -> List.of(at(time), STILL))).isEqualTo(1_030);
    assertThat(runUntil(1_050, time -> List.of(at(time), STILL))).isEqualTo(1_080);
    assertThat(group.stuck()).containsExactly(new SourcePartition("delay", 1));

    assertThat(runUntil(1_051, time -> List.of(at(time), at(1_001)))).isEqualTo(1_031);
    assertThat(group.stuck()).isEmpty();
  }

  @Test
  void leavesOutAPartitionWhoseBusyOwnerIsGone() {
    assertThat(runUntil(1_100, time -> List.of(at(time), still(START, 0, START)))).isEqualTo(1_130);
  }

  @Test
  void waitsIfMostPartitionsStandStill() {
    assertWaits(time -> List.of(at(time), STILL, STILL));
  }

  @Test
  void waitsForABusyOwner() {
    assertWaits(time -> List.of(at(time), still(START, 0, time)));
  }

  @Test
  void waitsWhileTheOwnerOfAnotherPartitionIsBusy() {
    assertWaits(time -> List.of(still(time, RequestProgress.NEVER, time), STILL));
  }

  @Test
  void waitsWhileTheOtherPartitionsLag() {
    assertWaits(time -> List.of(at(START + (time - START) / 4), STILL));
  }

  @ParameterizedTest
  @CsvSource({"9, false, 0", "9, true, 1", "5, false, 1"})
  void besideIdlePartitionsOnlyACommitOrAnOpenTransactionShowsThatOneIsStuck(
      long stableEnd, boolean commits, int stuck) {
    var readings =
        Map.of(
            new SourcePartition("delay", 0),
            new PartitionProgress(OptionalLong.of(0), 0, at(0)),
            new SourcePartition("delay", 1),
            new PartitionProgress(OptionalLong.of(9), stableEnd, at(5)));
    for (; now < 1_200; now++) {
      group.update(readings, Instant.ofEpochSecond(now), nanos(now), commits);
    }
    group.update(readings, Instant.ofEpochSecond(now), nanos(now), true); // An outage ends.

    assertThat(group.stuck()).hasSize(stuck);
  }

  @Test
  void doesNotCountTheTimeWithoutReadings() {
    runUntil(1_005, time -> List.of(at(time), STILL));
    now = 1_190;
    assertWaits(time -> List.of(at(time), STILL));
  }

  private void assertWaits(LongFunction<List<PartitionOffsets>> commits) {
    assertThat(runUntil(1_200, commits)).isEqualTo(1_030);
    assertThat(group.stuck()).isEmpty();
  }

  private long runUntil(long end, LongFunction<List<PartitionOffsets>> commits) {
    long closableBefore = 0;
    for (; now <= end; now++) {
      Map<SourcePartition, PartitionProgress> readings = new HashMap<>();
      for (PartitionOffsets commit : commits.apply(now)) {
        readings.put(
            new SourcePartition("delay", readings.size()),
            new PartitionProgress(OptionalLong.of(now), now, commit));
      }
      closableBefore = group.update(readings, Instant.ofEpochSecond(now), nanos(now), false);
    }
    return closableBefore;
  }

  private static PartitionOffsets at(long offset) {
    return PartitionOffsets.at(offset);
  }

  private static PartitionOffsets still(long appliedBelow, long earliestDue, long busyAt) {
    return STILL.with(Optional.of(new RequestProgress(appliedBelow, earliestDue, busyAt)));
  }

  private static long nanos(long seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
