package io.delayline.sim.harness.fault;

import io.delayline.model.SourcePartition;
import java.util.Set;

/** A time in which no replica can read the new records of some partitions, in seconds. */
public record PartitionStall(Kind kind, Set<SourcePartition> partitions, double from, double to) {

  /** What the replicas can see of the cause. */
  public enum Kind {
    OPEN_TRANSACTION,
    /** The end offset is unknown too, as when the relay's access to the topic is denied. */
    OFFLINE,
    /** Polls return nothing, so only the partitions that get new records stand out. */
    LOST_POLLS
  }
}
