package io.delayline.sim.harness.oracle;

import io.delayline.model.SourcePartition;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The counts that the services observed for one process, which its metrics must match. */
public final class ObservedCounts {
  private final Map<SourcePartition, Set<Integer>> offered = new HashMap<>();
  private int unpolledOffers;
  private int accepted;
  private int delivered;
  private int rejected;

  /** The process polled a valid record. */
  public void accept(SourcePartition partition, int record) {
    accepted++;
    unpolledOffers -= offersIn(partition).remove(record) ? 1 : 0;
  }

  /** The process read a valid deferrable record ahead. It accepts it now, or when it polls it. */
  public void offer(SourcePartition partition, int record) {
    offersIn(partition).add(record);
    unpolledOffers++;
  }

  /** A new assignment accepts the uncommitted records again, even those that were read ahead. */
  public void assign(SourcePartition partition) {
    offered.remove(partition);
  }

  private Set<Integer> offersIn(SourcePartition partition) {
    return offered.computeIfAbsent(partition, _ -> new HashSet<>());
  }

  /** The offers that no poll of the same assignment has followed. */
  int perhapsAccepted() {
    return unpolledOffers;
  }

  /** The process received the acknowledgement of a delivery. */
  public void deliver() {
    delivered++;
  }

  /** The process received the acknowledgement of a dead letter. */
  public void reject() {
    rejected++;
  }

  int accepted() {
    return accepted;
  }

  int delivered() {
    return delivered;
  }

  int rejected() {
    return rejected;
  }
}
