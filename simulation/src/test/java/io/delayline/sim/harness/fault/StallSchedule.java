package io.delayline.sim.harness.fault;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.PartitionStall.Kind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Blocks partitions of the delay topics, and tells the oracles which ones and when. The stalls of
 * one partition must be added in order, and must not overlap. All times are in seconds.
 */
public final class StallSchedule {

  private final SimEnvironment env;
  private final List<PartitionStall> stalls = new ArrayList<>();

  public StallSchedule(SimEnvironment env) {
    this.env = env;
  }

  /** Opens a transaction in the partitions, and commits it at the later time. */
  public void transaction(Collection<SourcePartition> partitions, double from, double to) {
    block(
        new PartitionStall(Kind.OPEN_TRANSACTION, Set.copyOf(partitions), from, to),
        env.topics()::openTransaction);
  }

  public void offline(Collection<SourcePartition> partitions, double from, double to) {
    block(
        new PartitionStall(Kind.OFFLINE, Set.copyOf(partitions), from, to),
        env.topics()::takeOffline);
  }

  /** Only informs the oracles. The {@link CallFaultSchedule} loses the polls. */
  public void noteLostPolls(double from, double to) {
    stalls.add(new PartitionStall(Kind.LOST_POLLS, env.topics().partitions(), from, to));
  }

  private void block(PartitionStall stall, Consumer<SourcePartition> begin) {
    stalls.add(stall);
    env.at(stall.from(), () -> stall.partitions().forEach(begin));
    env.at(
        stall.to(),
        () -> {
          stall.partitions().forEach(env.topics()::unblock);
          env.wakeAllPolls();
        });
  }

  public List<PartitionStall> all() {
    return stalls;
  }
}
