package io.delayline.relay.intake;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the partitions that this replica owns and their committable offsets. Every record refers
 * to the {@link PartitionState} of the assignment under which it was polled, which fences it: once
 * the partition is removed, settling the record commits nothing, because the next owner rereads it.
 * Thread-safe.
 */
final class AssignedPartitions {
  private final Map<SourcePartition, PartitionState> owned = new HashMap<>();
  private final LongSupplier nanos;
  private final Counter reread;
  private final IntakeExtension extension;
  private final Duration sessionTimeout;
  private long lastAliveNanos;

  /**
   * @param sessionTimeout after a stall this long, the group may have reassigned the partitions
   *     without notice
   * @param reread counts settled records that the next owner reads again
   */
  AssignedPartitions(
      Duration sessionTimeout, LongSupplier nanos, Counter reread, IntakeExtension extension) {
    this.extension = extension;
    this.sessionTimeout = sessionTimeout;
    this.nanos = nanos;
    this.reread = reread;
    this.lastAliveNanos = nanos.getAsLong();
  }

  /** Records that this member was alive at the given time: the start of a successful poll. */
  synchronized void markAlive(long at) {
    fenceIfSessionExpired(at);
    lastAliveNanos +=
        Math.max(0, at - lastAliveNanos); // Overflow-safe: nanoTime has an arbitrary origin.
  }

  /** Returns whether any assignment is fenced because the session may have expired. */
  synchronized boolean isSessionExpired(long now) {
    if (owned.isEmpty()) {
      lastAliveNanos = now; // Nothing can have been reassigned.
    }
    fenceIfSessionExpired(now);
    return owned.values().stream().anyMatch(assignment -> assignment.sessionExpired);
  }

  private synchronized void fenceIfSessionExpired(long now) {
    if (now - lastAliveNanos > sessionTimeout.toNanos()) {
      owned.values().forEach(assignment -> assignment.sessionExpired = true);
    }
  }

  /**
   * Tracks a polled record and returns its assignment. Starts a new assignment if the offset has
   * moved backwards, for example because the topic was recreated.
   */
  synchronized PartitionState track(RecordOrigin origin, boolean deferrable) {
    SourcePartition partition = SourcePartition.of(origin);
    PartitionState known = owned.get(partition);
    PartitionState assignment =
        known == null || known.tracker.hasPassed(origin.offset())
            ? startAssignment(partition)
            : known;
    assignment.tracker.markPolled(origin.offset(), deferrable);
    return assignment;
  }

  /** Returns whether the read-ahead has handled a polled record, which must then be skipped. */
  synchronized boolean hasOvertaken(RecordOrigin origin) {
    PartitionState assignment = owned.get(SourcePartition.of(origin));
    return assignment != null && assignment.tracker.hasOvertaken(origin.offset());
  }

  /** Returns whether a target's deferrable record may overtake the others of its partition. */
  synchronized boolean mayOvertake(RecordOrigin origin, String target) {
    return assignmentOf(origin).tracker.mayOvertake(target);
  }

  /** Notes a deferrable record that the read-ahead has reached, in the order of the offsets. */
  synchronized void trackDeferrable(RecordOrigin origin, String target, boolean overtakes) {
    assignmentOf(origin).tracker.markDeferrable(target, origin.offset(), overtakes);
  }

  /** Tracks a record that was read ahead in an owned partition, and returns its assignment. */
  synchronized PartitionState trackReadAhead(RecordOrigin origin) {
    PartitionState assignment = assignmentOf(origin);
    assignment.tracker.markReadAhead(origin.offset());
    return assignment;
  }

  /** Returns the assignment of a record in an owned partition. */
  synchronized PartitionState assignmentOf(RecordOrigin origin) {
    return Objects.requireNonNull(owned.get(SourcePartition.of(origin)));
  }

  /** Records the consumer's positions. All records below them must have been {@link #track}. */
  synchronized void advance(Map<SourcePartition, PartitionOffsets> positions) {
    positions.forEach((partition, position) -> {
      PartitionState assignment = owned.get(partition);
      if (assignment != null) {
        assignment.tracker.advance(position);
        assignment.extension.onPositions(position);
      }
    });
  }

  synchronized void assign(Collection<SourcePartition> partitions) {
    partitions.forEach(this::startAssignment);
  }

  private PartitionState startAssignment(SourcePartition partition) {
    remove(Set.of(partition)); // Ends any previous assignment.
    PartitionState assignment = new PartitionState(partition);
    owned.put(partition, assignment);
    return assignment;
  }

  /** Moves the partitions to a later phase. They stay committable until {@link #remove}. */
  synchronized void enterPhase(Collection<SourcePartition> partitions, AssignmentPhase phase) {
    assignments(partitions)
        .filter(assignment -> assignment.phase.compareTo(phase) < 0)
        .forEach(assignment -> assignment.phase = phase);
  }

  /** Returns whether any record of the partitions is in one of the states. */
  synchronized boolean hasRecordsIn(
      Collection<SourcePartition> partitions, Set<RecordState> states) {
    return assignments(partitions)
        .anyMatch(assignment -> states.stream().anyMatch(assignment::hasRecordsIn));
  }

  private Stream<PartitionState> assignments(Collection<SourcePartition> partitions) {
    return partitions.stream().map(owned::get).filter(Objects::nonNull);
  }

  /**
   * Removes partitions that this replica no longer owns.
   *
   * @return the number of their settled records without a confirmed commit
   */
  synchronized int remove(Collection<SourcePartition> partitions) {
    int settledUncommitted =
        partitions.stream()
            .map(owned::remove)
            .filter(Objects::nonNull)
            .mapToInt(PartitionState::release)
            .sum();
    reread.increment(settledUncommitted);
    return settledUncommitted;
  }

  /**
   * Returns the committable offsets, each the next offset to read.
   *
   * @param includeSent includes offsets for which a commit was already sent
   */
  synchronized Map<SourcePartition, PartitionOffsets> committable(boolean includeSent) {
    Map<SourcePartition, PartitionOffsets> next = new HashMap<>();
    owned.forEach((partition, assignment) ->
        assignment
            .tracker
            .committable()
            .map(assignment.extension::addTo)
            .filter(offsets ->
                includeSent
                    || offsets.exceeds(assignment.lastCommitSent)
                    || !offsets.requests().equals(assignment.lastCommitSent.requests()))
            .ifPresent(offsets -> next.put(partition, offsets)));
    return next;
  }

  /**
   * Returns the offsets for the last commit of these partitions, which also names the settled
   * records behind unsettled ones. A record that only waits for its step to report counts as
   * settled, because repeating it would duplicate its message.
   */
  synchronized Map<SourcePartition, PartitionOffsets> handOver(
      Collection<SourcePartition> partitions) {
    Map<SourcePartition, PartitionOffsets> last = new HashMap<>();
    for (SourcePartition partition : partitions) {
      PartitionState assignment = owned.get(partition);
      if (assignment != null) {
        assignment.reporting.forEach(assignment.tracker::markSettled);
        assignment
            .tracker
            .handOver()
            .map(assignment.extension::addTo)
            .ifPresent(offsets -> last.put(partition, offsets));
      }
    }
    return last;
  }

  /**
   * Tells the extension how far each partition is settled. The calls run outside the lock, because
   * an extension takes locks of its own.
   *
   * @param full the partitions that back-pressure keeps intake from reading
   */
  void reportProgress(Set<SourcePartition> full) {
    List<Runnable> calls = new ArrayList<>();
    synchronized (this) {
      owned.forEach((partition, assignment) -> {
        PartitionOffsets positions = assignment.tracker.positions();
        boolean isFull = full.contains(partition);
        long next = assignment.tracker.firstUnsettled();
        if (next >= 0) {
          calls.add(() -> assignment.extension.beforeCommit(next, positions, isFull));
        }
      });
    }
    calls.forEach(Runnable::run);
  }

  synchronized void onCommitSent(Map<SourcePartition, PartitionOffsets> next) {
    next.forEach((partition, offset) -> {
      PartitionState assignment = owned.get(partition);
      if (assignment != null) {
        assignment.lastCommitSent = offset;
      }
    });
  }

  /** Applies acknowledged commits, ignoring offsets beyond those that this assignment has sent. */
  synchronized void onCommitAcknowledged(Map<SourcePartition, PartitionOffsets> offsets) {
    offsets.forEach((partition, offset) -> {
      PartitionState assignment = owned.get(partition);
      if (assignment != null && !offset.exceeds(assignment.lastCommitSent)) {
        assignment.tracker.markCommitted(offset);
      }
    });
  }

  /** Returns the partitions whose offsets meet the condition. */
  synchronized Set<SourcePartition> matching(Predicate<PartitionOffsetsTracker> condition) {
    return owned.entrySet().stream()
        .filter(each -> condition.test(each.getValue().tracker))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /**
   * Returns the partitions with at least {@code limit} polled records without a confirmed commit,
   * each with the number of further ones.
   */
  synchronized Map<SourcePartition, Integer> uncommittedBeyond(int limit) {
    Map<SourcePartition, Integer> beyond = new HashMap<>();
    owned.forEach(
        (partition, assignment) -> beyond.put(partition, assignment.tracker.uncommitted() - limit));
    beyond.values().removeIf(count -> count < 0);
    return beyond;
  }

  synchronized Set<SourcePartition> all() {
    return Set.copyOf(owned.keySet());
  }

  /** Returns the number of polled records without a confirmed commit. */
  synchronized int uncommitted() {
    return owned.values().stream().mapToInt(assignment -> assignment.tracker.uncommitted()).sum();
  }

  /** Decides which work may start, for all kinds of record. Phases only advance. */
  enum AssignmentPhase {
    /** Any step may start. */
    ACTIVE,
    /** Records in progress go on to their next step. Waiting records are left to the next owner. */
    REVOKING,
    /** No step starts, but outstanding calls can still settle their records for the last commit. */
    FENCED,
    /** The next owner rereads every record that settles from now on. */
    RELEASED
  }

  /** Offsets and fencing for one assignment of a partition, guarded by the enclosing lock. */
  final class PartitionState {
    final IntakeExtension.Assignment extension;
    private final PartitionOffsetsTracker tracker = new PartitionOffsetsTracker();
    private final Set<Long> reporting = new HashSet<>();

    /** The records that have entered each state, minus those that have left it. */
    private final Map<RecordState, Integer> recordsByState = new EnumMap<>(RecordState.class);

    private AssignmentPhase phase = AssignmentPhase.ACTIVE;
    private boolean sessionExpired;
    private PartitionOffsets lastCommitSent = PartitionOffsets.at(-1);

    private PartitionState(SourcePartition partition) {
      extension = AssignedPartitions.this.extension.onAssigned(partition, this::isActive);
    }

    boolean isActive() {
      synchronized (AssignedPartitions.this) {
        return mayStartWork(RecordState.WAITING);
      }
    }

    /** Counts a record's transition, or returns false if it would start work that is forbidden. */
    boolean tryTransition(long offset, RecordState from, RecordState to) {
      synchronized (AssignedPartitions.this) {
        if (to.startsWork() && !mayStartWork(from)) {
          return false;
        }
        recordsByState.merge(from, -1, Integer::sum);
        recordsByState.merge(to, 1, Integer::sum);
        if (from == RecordState.REPORTING) {
          reporting.remove(offset);
        } else if (to == RecordState.REPORTING || to == RecordState.SETTLED) {
          reread.increment(phase == AssignmentPhase.RELEASED ? 1 : 0);
        }
        if (to == RecordState.REPORTING) {
          reporting.add(offset);
        } else if (to == RecordState.SETTLED) {
          tracker.markSettled(offset);
        }
        return true;
      }
    }

    private boolean mayStartWork(RecordState from) {
      fenceIfSessionExpired(nanos.getAsLong());
      return !sessionExpired
          && (phase == AssignmentPhase.ACTIVE
              || (phase == AssignmentPhase.REVOKING && from != RecordState.WAITING));
    }

    private boolean hasRecordsIn(RecordState state) {
      return recordsByState.getOrDefault(state, 0) > 0;
    }

    /** Returns the number of settled records without a confirmed commit. */
    private int release() {
      phase = AssignmentPhase.RELEASED;
      reporting.forEach(tracker::markSettled);
      return tracker.settledUncommitted();
    }
  }
}
