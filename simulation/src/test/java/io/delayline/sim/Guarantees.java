package io.delayline.sim;

/** The bounds of docs/guarantees.md, in seconds. No oracle has a bound of its own. */
final class Guarantees {
  /** The lateness without any failure. */
  static final double ON_TIME = 2;

  /** The lateness when a replica stops or starts. */
  static final double HANDOVER = 3;

  /** The same while SQS or DynamoDB is slow. */
  static final double SLOW_HANDOVER = 11;

  /** The lateness when a replica crashes or freezes, or when a response is lost. */
  static final double FAILOVER = 15;

  /** The lateness beyond the end of an outage. */
  static final double AFTER_OUTAGE = 30;

  /** How early a replica with a fast clock can deliver, by AWS's clock: {@code MAX_CLOCK_SKEW}. */
  static final double CLOCK_SKEW = 2;

  private Guarantees() {}
}
