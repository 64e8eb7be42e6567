package io.delayline.relay.intake;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CommitTrackerTest {
  @Test
  void commitsUpToTheFirstUnsettledOffset() {
    CommitTracker tracker = new CommitTracker();
    tracker.markPolled(5);
    tracker.markPolled(6);
    assertThat(tracker.committable()).hasValue(5);

    tracker.markSettled(6);
    assertThat(tracker.committable()).as("5 is not settled").hasValue(5);
    tracker.markSettled(5);
    assertThat(tracker.committable()).hasValue(7);
    assertThat(tracker.settledUncommitted()).isEqualTo(2);
    assertThat(tracker.uncommitted()).as("a crash now repeats both").isEqualTo(2);
    tracker.markCommitted(7);
    assertThat(tracker.uncommitted()).isZero();
  }

  @Test
  void ignoresUnpolledAndRepeatedSettlements() {
    CommitTracker tracker = new CommitTracker();
    tracker.markSettled(3);
    assertThat(tracker.committable()).isEmpty();
    tracker.markPolled(10);
    tracker.markSettled(10);
    tracker.markSettled(10);
    assertThat(tracker.committable()).hasValue(11);
  }

  @Test
  void countsSettledUncommittedOffsets() {
    CommitTracker tracker = new CommitTracker();
    for (long offset = 5; offset < 10; offset++) {
      tracker.markPolled(offset);
    }
    assertThat(tracker.settledUncommitted()).isZero();
    tracker.markSettled(5);
    tracker.markSettled(6);
    tracker.markSettled(8);
    assertThat(tracker.settledUncommitted()).isEqualTo(3);

    tracker.markCommitted(6);
    assertThat(tracker.settledUncommitted()).isEqualTo(2);
    tracker.markCommitted(7);
    assertThat(tracker.settledUncommitted()).as("8 is behind 7").isEqualTo(1);
    tracker.markSettled(7);
    tracker.markSettled(9);
    tracker.markCommitted(10);
    assertThat(tracker.settledUncommitted()).isZero();
  }

  @Test
  void matchesReferenceModelForRandomOrderAndGaps() {
    for (int seed = 0; seed < 300; seed++) {
      Random random = new Random(seed);
      CommitTracker tracker = new CommitTracker();
      List<Long> polled = new ArrayList<>();
      Set<Long> settled = new HashSet<>();
      long committed = 0;
      long next = random.nextInt(5);
      for (int step = 0; step < 200; step++) {
        if (random.nextInt(10) == 0 && tracker.committable().isPresent()) {
          committed = tracker.committable().getAsLong();
          tracker.markCommitted(committed);
        } else if (random.nextInt(3) > 0) {
          tracker.markPolled(next);
          polled.add(next);
          next += 1 + (random.nextInt(4) == 0 ? random.nextInt(10) : 0);
        } else if (!polled.isEmpty()) {
          long offset = polled.get(random.nextInt(polled.size()));
          tracker.markSettled(offset);
          settled.add(offset);
        }
        assertThat(tracker.committable()).as("seed %d", seed).isEqualTo(model(polled, settled));
        int unsettled = polled.size() - settled.size();
        assertThat(tracker.uncommitted() - tracker.settledUncommitted())
            .as("seed %d", seed)
            .isEqualTo(unsettled);
        long uncommitted = countFrom(committed, polled);
        assertThat(tracker.uncommitted()).as("seed %d", seed).isEqualTo(uncommitted);
      }
    }
  }

  private static long countFrom(long committed, List<Long> polled) {
    return polled.stream().filter(offset -> offset >= committed).count();
  }

  private static OptionalLong model(List<Long> polled, Set<Long> settled) {
    OptionalLong next = OptionalLong.empty();
    for (long offset : polled) {
      if (!settled.contains(offset)) {
        return OptionalLong.of(offset);
      }
      next = OptionalLong.of(offset + 1);
    }
    return next;
  }
}
