package io.delayline.sim;

/** The counts that the services observed for one process, which its metrics must match. */
final class ObservedCounts {
  private int accepted;
  private int delivered;
  private int rejected;

  /** The process polled a valid record. */
  void accept() {
    accepted++;
  }

  /** The process received the acknowledgement of a delivery. */
  void deliver() {
    delivered++;
  }

  /** The process received the acknowledgement of a dead letter. */
  void reject() {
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
