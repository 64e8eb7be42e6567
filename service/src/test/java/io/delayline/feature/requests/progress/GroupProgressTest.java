package io.delayline.feature.requests.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.feature.requests.progress.GroupProgress.Laggard;
import io.delayline.feature.requests.progress.PartitionWatch.Cause;
import io.delayline.model.SourcePartition;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.intake.MessageSource.PartitionProgress;
import io.delayline.relay.intake.PartitionOffsets;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Each partition gets one record a second, so an offset is also the second of its record. */
class GroupProgressTest {
  private static final long START = 1_000;
  private static final SourcePartition BILLING = new SourcePartition("billing", 0);
  private static final PartitionOffsets STILL = PartitionOffsets.at(START);

  private GroupProgress group = withLists(Map.of());
  private long now = START;

  @Test
  void followsTheSlowestPartition() {
    assertThat(runUntil(1_040, time -> List.of(at(time), at(time - 15)))).isEqualTo(1_055);
    assertThat(group.slowest())
        .contains(new Laggard(new SourcePartition("delay", 1), Cause.BACKLOG));
  }

  @Test
  void aPartitionThatWaitsForItsTurnUnderOverloadHasABacklog() {
    runUntil(1_100, time -> List.of(at(START + (time - START) / 4), STILL));

    assertThat(group.slowest())
        .contains(new Laggard(new SourcePartition("delay", 1), Cause.BACKLOG));
  }

  @Test
  void aPartitionHasNoCommitsOnlyOnceTheOthersHaveCaughtUp() {
    runUntil(1_100, _ -> List.of(STILL, STILL));
    assertThat(group.slowest().map(Laggard::cause)).contains(Cause.NO_COMMITS);

    runUntil(1_105, time -> List.of(at(time), STILL));
    assertThat(group.slowest().map(Laggard::cause)).contains(Cause.BACKLOG);

    runUntil(1_115, time -> List.of(at(time), STILL));
    assertThat(group.slowest())
        .contains(new Laggard(new SourcePartition("delay", 1), Cause.NO_COMMITS));
  }

  @Test
  void aBusyOwnerIsTheCauseForThePartitionsThatItDoesNotReach() {
    runUntil(1_100, time -> List.of(STILL, still(START, 0, time)));

    assertThat(group.slowest())
        .contains(new Laggard(new SourcePartition("delay", 1), Cause.BUSY_OWNER));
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
    for (; now < 2_000; now++) {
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

  @Test
  void aTransactionMakesAPartitionStuckAfter16Minutes() {
    assertThat(runBesideShop(1_959, GroupProgressTest::behindTransaction).ofAll()).isEqualTo(1_030);
    assertThat(group.slowest()).contains(new Laggard(BILLING, Cause.TRANSACTION));

    assertThat(runBesideShop(2_020, GroupProgressTest::behindTransaction).ofAll()).isEqualTo(2_050);
  }

  @Test
  void theOwnerGetsTheUsualTimeAfterTheEndOfATransaction() {
    LongFunction<PartitionProgress> unread =
        time -> new PartitionProgress(OptionalLong.of(time), time, STILL);
    runBesideShop(1_300, GroupProgressTest::behindTransaction);

    assertThat(runBesideShop(1_349, unread).ofAll()).isEqualTo(1_030);
    assertThat(runBesideShop(1_350, unread).ofAll()).isEqualTo(1_380);
  }

  @ParameterizedTest
  @EnumSource(names = {"TRANSACTION", "OFFLINE", "NO_COMMITS"})
  void aBlockedTopicWithAListDelaysOnlyItsTargetsAndIsNeverStuck(Cause cause) {
    group =
        withLists(
            Map.of(
                "delay",
                new TopicPatterns(List.of("orders")),
                "billing",
                new TopicPatterns(List.of("invoices.*"))));
    runBesideShop(START, GroupProgressTest::behindTransaction);

    Watermarks closable =
        runBesideShop(
            3_000,
            time ->
                switch (cause) {
                  case TRANSACTION -> behindTransaction(time);
                  case OFFLINE ->
                      new PartitionProgress(OptionalLong.empty(), Long.MAX_VALUE, STILL);
                  default -> new PartitionProgress(OptionalLong.of(time), time, STILL);
                });

    assertThat(closable.of("orders")).isEqualTo(3_030);
    assertThat(closable.of("invoices.eu")).isEqualTo(1_030);
  }

  @Test
  void aPartitionOfATopicWithAListIsStuckIfAnotherOfThatTopicIsRead() {
    group = withLists(Map.of("delay", new TopicPatterns(List.of("orders"))));

    assertThat(runUntil(1_050, time -> List.of(at(time), STILL))).isEqualTo(1_080);
  }

  @Test
  void eachTargetFollowsItsOwnRequests() {
    Watermarks closable =
        runBesideShop(
            1_040,
            time -> {
              Map<String, Applied> targets =
                  Map.of(
                      "invoices", new Applied(time, RequestProgress.ANY_TIME),
                      "mail", new Applied(time - 25, RequestProgress.NEVER),
                      "orders", new Applied(time - 2, RequestProgress.NEVER),
                      "*", new Applied(time, RequestProgress.NEVER));
              var requests =
                  new RequestProgress(time - 25, RequestProgress.ANY_TIME, 0, targets, 0);
              return new PartitionProgress(
                  OptionalLong.of(time), time, STILL.with(Optional.of(requests)));
            });

    assertThat(Stream.of("invoices", "mail", "orders", "other").map(closable::of))
        .containsExactly(1_030L, 1_045L, 1_068L, 1_068L);
  }

  private static PartitionProgress behindTransaction(long time) {
    return new PartitionProgress(OptionalLong.of(time), START, STILL);
  }

  private Watermarks runBesideShop(long end, LongFunction<PartitionProgress> billing) {
    Watermarks closable = Watermarks.NONE;
    for (; now <= end; now++) {
      var shop = new PartitionProgress(OptionalLong.of(now), now, at(now));
      closable =
          group.update(
              Map.of(new SourcePartition("delay", 0), shop, BILLING, billing.apply(now)),
              Instant.ofEpochSecond(now),
              nanos(now),
              false);
    }
    return closable;
  }

  private static GroupProgress withLists(Map<String, TopicPatterns> lists) {
    return new GroupProgress(Duration.ofSeconds(30), Duration.ofSeconds(50), lists, nanos(START));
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
      closableBefore =
          group.update(readings, Instant.ofEpochSecond(now), nanos(now), false).ofAll();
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
