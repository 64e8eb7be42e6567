package io.delayline.relay.intake;

import static io.delayline.relay.intake.RecordState.BATCHED;
import static io.delayline.relay.intake.RecordState.RUNNING_STEP;
import static io.delayline.relay.intake.RecordState.STORING;
import static io.delayline.relay.intake.RecordState.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.relay.intake.AssignedPartitions.AssignmentPhase;
import io.delayline.relay.intake.AssignedPartitions.PartitionState;
import io.delayline.runtime.ManualClock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class AssignedPartitionsTest {
  private static final SourcePartition ZERO = new SourcePartition("delay", 0);
  private static final SourcePartition ONE = new SourcePartition("delay", 1);
  private static final Duration SESSION = Duration.ofSeconds(10);

  private final ManualClock clock = new ManualClock(Instant.EPOCH);
  private final Counter reread = new SimpleMeterRegistry().counter("reread");
  private final AssignedPartitions partitions =
      new AssignedPartitions(SESSION, clock::nanos, reread, IntakeExtension.NONE);

  private PartitionState polled(SourcePartition partition, long offset) {
    return partitions.track(
        new RecordOrigin(partition.topic(), partition.partition(), offset), false);
  }

  private PartitionState settled(SourcePartition partition, long offset) {
    PartitionState assignment = polled(partition, offset);
    begin(assignment);
    settle(assignment, offset);
    return assignment;
  }

  private static boolean begin(PartitionState assignment) {
    return assignment.tryTransition(0, WAITING, STORING);
  }

  private static void settle(PartitionState assignment, long offset) {
    assignment.tryTransition(offset, STORING, RecordState.SETTLED);
  }

  @Test
  void commitsPartitionsIndependently() {
    partitions.assign(List.of(ZERO, ONE));
    settled(ZERO, 0);
    settled(ZERO, 1);
    polled(ONE, 7);

    assertThat(partitions.committable(false))
        .isEqualTo(Map.of(ZERO, PartitionOffsets.at(2), ONE, PartitionOffsets.at(7)));
    assertThat(partitions.all()).containsExactlyInAnyOrder(ZERO, ONE);
  }

  @Test
  void resendsOffsetsOnlyOnRequest() {
    settled(ZERO, 0);
    partitions.onCommitSent(partitions.committable(false));
    assertThat(partitions.committable(false)).isEmpty();
    assertThat(partitions.committable(true)).containsEntry(ZERO, PartitionOffsets.at(1));
    settled(ZERO, 1);
    assertThat(partitions.committable(false)).containsEntry(ZERO, PartitionOffsets.at(2));
  }

  /** Offsets move backwards when the delay topic is recreated. */
  @Test
  void startsNewAssignmentWhenOffsetsRewind() {
    PartitionState before = settled(ZERO, 1_000);
    partitions.onCommitSent(partitions.committable(false));

    polled(ZERO, 900);
    assertThat(partitions.committable(true)).containsEntry(ZERO, PartitionOffsets.at(900));
    assertThat(begin(before)).as("previous assignment").isFalse();
    partitions.onCommitAcknowledged(
        Map.of(ZERO, PartitionOffsets.at(1_001))); // from the previous assignment
    settled(ZERO, 901);
    assertThat(partitions.committable(true)).containsEntry(ZERO, PartitionOffsets.at(900));
    assertThat(partitions.uncommitted()).isEqualTo(2);
  }

  @Test
  void countsRecordsUntilCommitIsAcknowledged() {
    settled(ZERO, 0);
    settled(ZERO, 10); // offsets in between were aborted
    polled(ZERO, 11);
    polled(ONE, 0);
    assertThat(partitions.uncommittedBeyond(3)).containsOnlyKeys(ZERO);

    partitions.onCommitSent(partitions.committable(false));
    assertThat(partitions.uncommittedBeyond(3))
        .as("the commit is unconfirmed")
        .containsOnlyKeys(ZERO);
    assertThat(partitions.uncommitted()).isEqualTo(4);
    partitions.onCommitAcknowledged(Map.of(ZERO, PartitionOffsets.at(11)));
    assertThat(partitions.uncommittedBeyond(3)).isEmpty();
    assertThat(partitions.uncommitted()).isEqualTo(2);
  }

  @Test
  void ignoresCommitsOfPreviousAssignment() {
    settled(ZERO, 5);
    partitions.onCommitSent(partitions.committable(false));
    partitions.assign(List.of(ZERO));
    settled(ZERO, 3);
    partitions.onCommitAcknowledged(Map.of(ZERO, PartitionOffsets.at(6)));

    assertThat(partitions.uncommitted()).isEqualTo(1);
  }

  @Test
  void aRevocationStopsWaitingRecordsFirstAndThenAllOthers() {
    PartitionState assignment = polled(ZERO, 0);
    partitions.enterPhase(List.of(ZERO), AssignmentPhase.REVOKING);
    assertThat(assignment.tryTransition(0, WAITING, RUNNING_STEP)).isFalse();
    assertThat(assignment.tryTransition(0, RUNNING_STEP, BATCHED)).isTrue();
    assertThat(assignment.tryTransition(0, BATCHED, STORING)).isTrue();

    partitions.enterPhase(List.of(ZERO), AssignmentPhase.FENCED);
    partitions.enterPhase(List.of(ZERO), AssignmentPhase.REVOKING);
    assertThat(assignment.tryTransition(1, BATCHED, STORING)).isFalse();
    assertThat(partitions.hasRecordsIn(List.of(ZERO), Set.of(STORING))).isTrue();
    assertThat(partitions.hasRecordsIn(List.of(ONE), Set.of(STORING))).isFalse();
    settle(assignment, 0);

    assertThat(partitions.hasRecordsIn(List.of(ZERO), Set.of(STORING))).isFalse();
    assertThat(partitions.committable(false)).containsEntry(ZERO, PartitionOffsets.at(1));
    partitions.remove(List.of(ZERO));
    assertThat(partitions.committable(true)).isEmpty();
  }

  @Test
  void aHandoverNamesTheSettledRecordsBehindAnUnsettledOne() {
    polled(ZERO, 0);
    settled(ZERO, 1);
    settled(ZERO, 5); // offsets in between were aborted
    polled(ZERO, 6);
    polled(ZERO, 7).tryTransition(7, STORING, RecordState.REPORTING);
    settle(partitions.trackReadAhead(new RecordOrigin("delay", 0, 20)), 20);

    var last = partitions.handOver(List.of(ZERO));

    var ranges = new SettledRanges(List.of(1L, 6L, 7L, 8L), List.of(20L, 21L));
    assertThat(last).isEqualTo(Map.of(ZERO, new PartitionOffsets(0, 0, ranges)));
    partitions.onCommitSent(last);
    partitions.onCommitAcknowledged(last);
    assertThat(partitions.remove(List.of(ZERO))).as("records that are read again").isZero();
  }

  @Test
  void aHandoverPassesOnWhatThePreviousOwnerSettled() {
    polled(ZERO, 3);
    settled(ZERO, 6);
    var inherited = new SettledRanges(List.of(1L, 3L, 4L, 6L, 9L, 12L), List.of(20L, 21L));
    partitions.advance(Map.of(ZERO, new PartitionOffsets(7, 7, inherited)));

    var ranges = new SettledRanges(List.of(4L, 7L, 9L, 12L), List.of(20L, 21L));
    assertThat(partitions.handOver(List.of(ZERO)))
        .isEqualTo(Map.of(ZERO, new PartitionOffsets(3, 3, ranges)));
  }

  @Test
  void ignoresSettlementFromPreviousAssignment() {
    PartitionState before = polled(ZERO, 0);
    begin(before);
    partitions.remove(List.of(ZERO));
    partitions.assign(List.of(ZERO));
    polled(ZERO, 0);
    settle(before, 0);

    assertThat(partitions.committable(true)).containsEntry(ZERO, PartitionOffsets.at(0));
    assertThat(partitions.uncommitted()).isEqualTo(1);
  }

  @Test
  void countsSettledRecordsThatNextOwnerRereads() {
    settled(ZERO, 0);
    settled(ZERO, 1);
    partitions.onCommitSent(partitions.committable(false));
    partitions.onCommitAcknowledged(Map.of(ZERO, PartitionOffsets.at(2)));
    settled(ZERO, 2);
    partitions.onCommitSent(partitions.committable(false)); // never confirmed
    PartitionState late = polled(ZERO, 3);
    begin(late);
    settled(ZERO, 4);

    assertThat(partitions.remove(List.of(ZERO))).as("2 and 4").isEqualTo(2);
    assertThat(reread.count()).isEqualTo(2);
    settle(late, 3);
    assertThat(reread.count()).isEqualTo(3);
  }

  @Test
  void fencesAssignmentAfterSessionTimeout() {
    PartitionState assignment = polled(ZERO, 0);
    clock.advance(SESSION);
    assertThat(begin(assignment)).as("within the session timeout").isTrue();
    clock.advance(Duration.ofNanos(1));
    assertThat(begin(assignment)).isFalse();
    partitions.markAlive(clock.nanos());
    assertThat(begin(assignment)).as("the assignment stays fenced").isFalse();
    assertThat(partitions.isSessionExpired(clock.nanos())).isTrue();

    partitions.remove(List.of(ZERO));
    assertThat(partitions.isSessionExpired(clock.nanos())).isFalse();
    assertThat(begin(polled(ZERO, 0))).as("next assignment").isTrue();
  }

  @Test
  void latePollDoesNotRenewExpiredSession() {
    PartitionState assignment = polled(ZERO, 0);
    clock.advance(SESSION.plusNanos(1));
    partitions.markAlive(clock.nanos());

    assertThat(begin(assignment)).isFalse();
  }

  @Test
  void reassignmentEndsPreviousAssignment() {
    PartitionState before = polled(ZERO, 0);
    partitions.assign(List.of(ZERO));

    assertThat(begin(before)).isFalse();
  }
}
