package io.delayline.sim.harness.oracle;

/** The counts that the services observed for one process, which its metrics must match. */
public final class ObservedCounts {
  private int accepted;
  private int delivered;
  private int rejected;

  /** The process polled a valid record. */
  public void accept() {
    accepted++;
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
