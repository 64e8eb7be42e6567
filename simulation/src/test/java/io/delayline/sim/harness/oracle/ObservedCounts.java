package io.delayline.sim.harness.oracle;

import java.util.HashMap;
import java.util.Map;

/** The counts that the services observed for one process, which its metrics must match. */
public final class ObservedCounts {
  private final Map<Integer, Integer> offered = new HashMap<>();
  private int accepted;
  private int delivered;
  private int rejected;

  /** The process polled a valid record. */
  public void accept(int record) {
    accepted++;
    offered.computeIfPresent(record, (_, times) -> times == 1 ? null : times - 1);
  }

  /** The process read a valid deferrable record ahead. It accepts it now, or when it polls it. */
  public void offer(int record) {
    offered.merge(record, 1, Integer::sum);
  }

  /** The offers that no poll has followed. */
  int perhapsAccepted() {
    return offered.values().stream().mapToInt(Integer::intValue).sum();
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
