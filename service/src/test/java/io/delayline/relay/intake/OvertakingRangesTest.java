package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Deferrable records that the read-ahead handles, as the tracker of a partition sees them. */
class OvertakingRangesTest {
  private static final int RECORDS = 120;

  private PartitionOffsetsTracker tracker = new PartitionOffsetsTracker();
  private final Set<Long> handled = new HashSet<>();
  private final List<Long> unsettled = new ArrayList<>();

  @Test
  void eachRecordIsHandledOnceAndCommitsNameOnlySettledRecords() {
    for (int seed = 0; seed < 300; seed++) {
      var random = new Random(seed);
      tracker = new PartitionOffsetsTracker();
      tracker.advance(PartitionOffsets.at(0));
      handled.clear();
      unsettled.clear();
      while (tracker.positions().next() < RECORDS) {
        switch (random.nextInt(seed % 3 + 4)) {
          case 0 -> poll();
          case 1 -> settle(random);
          case 2 -> tracker.markCommitted(tracker.committable().orElseThrow());
          default -> readAhead(random.nextInt(4) == 0 ? "bulk" : "shop", random.nextInt(9) > 0);
        }
        assertThat(named(tracker.committable().orElseThrow()))
            .as("seed %d", seed)
            .allMatch(this::isSettled);
        assertThat(named(tracker.handOver().orElseThrow()))
            .as("seed %d", seed)
            .containsExactlyInAnyOrderElementsOf(handled.stream().filter(this::isSettled).toList());
      }
      assertThat(handled).as("seed %d", seed).hasSize(RECORDS);
    }
  }

  @Test
  void aTargetStaysBehindItsDeferredRecordUntilPollingHasPassedIt() {
    readAhead("shop", false);
    assertThat(tracker.mayOvertake("shop")).isFalse();
    assertThat(tracker.mayOvertake("mail")).isTrue();

    poll();
    assertThat(tracker.mayOvertake("shop")).isTrue();
  }

  @Test
  void allTargetsWaitForPollingOnceOverAThousandDo() {
    for (int offset = 0; offset <= 1_000; offset++) {
      assertThat(tracker.mayOvertake("shop")).isTrue();
      tracker.markDeferrable("tenant" + offset, offset, false);
    }

    assertThat(tracker.mayOvertake("shop")).isFalse();
  }

  @Test
  void aRecordIsNotSkippedAfterTheOffsetHasMovedBackwards() {
    readAhead("shop", true);
    readAhead("bulk", false);
    assertThat(tracker.hasOvertaken(0)).isTrue();

    poll();
    poll();

    assertThat(tracker.hasOvertaken(0)).isFalse();
  }

  @Test
  void allRangesFitIntoACommit() {
    tracker.advance(PartitionOffsets.at(0));
    var random = new Random(1);
    while (tracker.mayOvertake("shop")) {
      long offset = tracker.positions().readAhead();
      tracker.markDeferrable("shop", offset, true);
      tracker.markReadAhead(offset);
      tracker.markSettled(offset);
      tracker.advance(
          new PartitionOffsets(0, tracker.positions().readAhead() + random.nextInt(100_000)));
      tracker.markDeferrable("bulk", tracker.positions().readAhead(), false);
      tracker.advance(new PartitionOffsets(0, tracker.positions().readAhead() + 1));
    }

    assertThat(tracker.committable().orElseThrow().settled().polled())
        .hasSize(2 * OvertakingRanges.MAX_RANGES);
  }

  private void readAhead(String target, boolean isQuiet) {
    long offset = tracker.positions().readAhead();
    if (offset < RECORDS) {
      boolean overtakes = isQuiet && tracker.mayOvertake(target);
      tracker.markDeferrable(target, offset, overtakes);
      if (overtakes) {
        tracker.markReadAhead(offset);
        handle(offset);
      }
      tracker.advance(new PartitionOffsets(tracker.positions().next(), offset + 1));
    }
  }

  private void poll() {
    long offset = tracker.positions().next();
    if (!tracker.hasOvertaken(offset)) {
      tracker.markPolled(offset, true);
      handle(offset);
    }
    tracker.advance(PartitionOffsets.at(offset + 1));
  }

  private void handle(long offset) {
    assertThat(handled.add(offset)).isTrue();
    unsettled.add(offset);
  }

  private void settle(Random random) {
    if (!unsettled.isEmpty()) {
      tracker.markSettled(unsettled.remove(random.nextInt(unsettled.size())));
    }
  }

  private boolean isSettled(long offset) {
    return handled.contains(offset) && !unsettled.contains(offset);
  }

  private static List<Long> named(PartitionOffsets commit) {
    return LongStream.range(0, RECORDS)
        .filter(offset ->
            offset < commit.next() || SettledRanges.contains(commit.settled().polled(), offset))
        .boxed()
        .toList();
  }
}
