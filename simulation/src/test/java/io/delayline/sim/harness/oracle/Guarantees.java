package io.delayline.sim.harness.oracle;

/**
 * The bounds of docs/developer/guarantees.md and docs/operator/limits.md, in seconds. No oracle has
 * a bound of its own.
 */
public final class Guarantees {
  /** The lateness without any failure. */
  public static final double ON_TIME = 2;

  /** The lateness when a replica stops or starts. */
  public static final double HANDOVER = 3;

  /** The same while SQS or DynamoDB is slow. */
  public static final double SLOW_HANDOVER = 11;

  /** The lateness when a replica crashes or freezes, or when a response is lost. */
  public static final double FAILOVER = 15;

  /** A call that takes longer can make a record late, if the record needs several in a row. */
  public static final double SLOW_CALL = 0.5;

  /** SQS counts a delay from its receipt of the message, so a send adds its time beyond this. */
  public static final double SLOW_SEND = 1;

  /** The lateness beyond the end of an outage. */
  public static final double AFTER_OUTAGE = 30;

  /** How early a replica with a fast clock can deliver, by AWS's clock: {@code MAX_CLOCK_SKEW}. */
  public static final double CLOCK_SKEW = 2;

  /** The time for promotion to cross one second of an outage, at a latency of up to 50 ms. */
  public static final double PROMOTION_PER_SECOND = 0.025;

  /** The time within which a lost occurrence of a series is sent again. */
  public static final double SWEEP = 180;

  /** How long a failed replica can block promotion: {@code TICK_VISIBILITY}. */
  public static final double BLOCKED_PROMOTION = 300;

  /** A message with a shorter delay does not wait for DynamoDB. */
  public static final double UNCANCELLABLE_DELAY = 5;

  /** A request that is in the delay topic this long before the due time always takes effect. */
  public static final double TIMELY_REQUEST = 30;

  /** Records of an id that are this close have no known order across partitions. */
  public static final double UNKNOWN_ORDER = 2;

  /** A message that is written this close to its due time, or later, can be a possible repeat. */
  public static final double POSSIBLE_REPEAT = 40;

  /** How long after a possible repeat a cancel by id still takes effect. */
  public static final double REPEATED_CANCEL = 10;

  /** The lateness of a possible repeat that no cancel follows. */
  public static final double REPEAT_WAIT = 18;

  /** A possible repeat that is written this long before its due time is on time. */
  public static final double PUNCTUAL_REPEAT = 20;

  /**
   * The lateness of a message that can be cancelled, until the replicas give up a stuck partition.
   */
  public static final double STUCK_PARTITION = 60;

  /** The cancels of a partition that is stuck for this long may fail. */
  public static final double STUCK_AFTER = 50;

  /** The same behind an open transaction, without lists of targets. New replicas count afresh. */
  public static final double STUCK_BEHIND_A_TRANSACTION = 16 * 60;

  /** The lateness of a message that can be cancelled while intake lags for another target. */
  public static final double BESIDE_A_BULK = 5;

  /** The lateness while DynamoDB refuses one replica, and answers the others. */
  public static final double REPLICA_WITHOUT_TABLE = 60;

  /** The lateness of a message that can be cancelled while intake works through long delays. */
  public static final double BESIDE_A_BACKFILL = 20;

  /** Messages that can be cancelled wait once intake is this far behind. */
  public static final double LAG_WITHOUT_WAIT = 25;

  /** The longest that SQS hides a message which waited for intake, after its replica has failed. */
  public static final double ABANDONED_WAIT = 300;

  /** The share of throttled calls that causes neither lateness nor duplicates. */
  public static final double HARMLESS_THROTTLING = 0.2;

  /** With limits of up to this many records, a few waiting records can delay all others. */
  public static final int TOO_FEW_IN_FLIGHT = 2_000;

  private Guarantees() {}
}
