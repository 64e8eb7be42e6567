package io.delayline.relay.intake;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import java.util.Collection;
import java.util.function.BooleanSupplier;

/**
 * Lets a feature add an {@link IntakeStep} to records, and follow intake's progress. The polling
 * thread makes all calls unless a method says otherwise, and none may block.
 */
public interface IntakeExtension {
  IntakeExtension NONE = (_, _) -> (_, _) -> IntakeStep.NONE;

  /**
   * Intake starts to read a partition.
   *
   * @param isActive turns false when this assignment is being revoked; any thread may ask
   */
  Assignment onAssigned(SourcePartition partition, BooleanSupplier isActive);

  /** The partitions belong to other replicas now. */
  default void onReleased(Collection<SourcePartition> partitions) {}

  /** Returns whether intake must leave its partitions to the other replicas for now. */
  default boolean mustLeaveGroup() {
    return false;
  }

  /** Returns whether further steps would only wait. Intake then pauses the deferrable records. */
  default boolean isFull() {
    return false;
  }

  /**
   * The read-ahead has had its turn, which happens a few times per second. While it is behind, bulk
   * work should yield to it.
   */
  default void afterReadAhead(boolean isBehind) {}

  /**
   * Intake is about to leave the group, and waits for the steps in progress. The thread that stops
   * the replica also calls this.
   */
  default void beforeLeaving() {}

  /**
   * Returns whether a message will be late anyway, so that it can wait for a fuller batch. Any
   * thread may ask.
   */
  default boolean waitsAnyway(DelayedMessage message) {
    return false;
  }

  /** The extension's part in one assignment of a partition. */
  interface Assignment {
    /** Returns the step for a record that was polled. */
    IntakeStep onPolled(IntakeStep.Context record, boolean isDeferrable);

    /** Returns whether the read-ahead may handle a deferrable record of a quiet target. */
    default boolean mayOvertake(SourceRecord record, String target) {
      return true;
    }

    /** Returns the step for a record that overtakes deferrable ones. */
    default IntakeStep onReadAhead(IntakeStep.Context record) {
      return onPolled(record, false);
    }

    /** The read-ahead has passed a record with a valid target, which polling returns later. */
    default void onDeferred(SourceRecord record, String target) {}

    /**
     * The consumer's positions have changed. The first ones come from the previous owner's commit.
     */
    default void onPositions(PartitionOffsets positions) {}

    /**
     * Intake may be about to commit.
     *
     * @param firstUnsettled the offset that it would commit
     * @param isFull whether back-pressure keeps intake from reading the partition
     */
    default void beforeCommit(long firstUnsettled, PartitionOffsets positions, boolean isFull) {}

    /** Returns the commit with anything that the other replicas need to know. */
    default PartitionOffsets addTo(PartitionOffsets commit) {
      return commit;
    }
  }
}
