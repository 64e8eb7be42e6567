package io.delayline.sim.harness.fault;

import io.delayline.relay.queue.FakeDelayQueue.ReceiveOrder;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Random;

/**
 * What healthy services may do according to their documentation. Unlike faults, this applies to
 * every run, and the relay must keep all its guarantees.
 */
public final class ServiceBehavior {
  /** The response to a long poll while messages are visible. */
  public enum PollResponse {
    MESSAGES,
    EMPTY_AT_ONCE,
    EMPTY_AFTER_WAIT
  }

  /** DynamoDB's documentation gives no bound, but most reads are less than a second behind. */
  public static final Duration MAX_STALENESS = Duration.ofSeconds(30);

  /** Bounds the work of a random receive from a long queue. */
  private static final int SHUFFLED_MESSAGES = 300;

  private final Random random;
  private int minReceive = 1;
  private int maxReceive = 3;
  private ReceiveOrder order;
  private boolean shortPages = true;
  private boolean partiQl = true;
  private boolean missedDeletes = true;
  private boolean emptyReceives = true;

  public ServiceBehavior(Random random) {
    this.random = random;
    this.order = ReceiveOrder.random(random, SHUFFLED_MESSAGES);
  }

  /** Sets how many of the visible messages a receive returns; by default one to three. */
  public void receiveBetween(int min, int max) {
    minReceive = min;
    maxReceive = max;
  }

  /** Replaces the default, a random order. */
  public void receiveOrder(ReceiveOrder newOrder) {
    order = newOrder;
  }

  /** Lets {@link #shortPage} end no page early, for a test that counts calls. */
  public void withoutShortPages() {
    shortPages = false;
  }

  /** Lets no deleted SQS message return, for a test that allows no duplicate at all. */
  public void withoutMissedDeletes() {
    missedDeletes = false;
  }

  /** Refuses shared reads of the id index, as with the IAM role of an earlier release. */
  public void withoutPartiQl() {
    partiQl = false;
  }

  public boolean allowsPartiQl() {
    return partiQl;
  }

  /** Lets no long poll overlook a visible message. */
  public void withoutEmptyReceives() {
    emptyReceives = false;
  }

  public ReceiveOrder receiveOrder() {
    return order;
  }

  public int receiveSize(int requested) {
    return Math.min(requested, random.nextInt(minReceive, maxReceive + 1));
  }

  public PollResponse pollResponse() {
    if (!oneIn(50) || !emptyReceives) {
      return PollResponse.MESSAGES;
    }
    return oneIn(10) ? PollResponse.EMPTY_AFTER_WAIT : PollResponse.EMPTY_AT_ONCE;
  }

  /** Whether a server that missed the delete of a message returns its copy. */
  public boolean returnsAfterDelete() {
    return oneIn(1_000) && missedDeletes;
  }

  /** Like {@link #shortPage}, but far more often, and never with more rows than the limit. */
  public OptionalInt shortRowPage(int rows, int limit) {
    if (oneIn(20)) {
      return OptionalInt.of(0);
    }
    if (rows > 0 && oneIn(3)) {
      return OptionalInt.of(1 + random.nextInt(Math.min(rows, limit)));
    }
    return rows >= limit ? OptionalInt.of(limit) : OptionalInt.empty();
  }

  /** Like {@link #shortPage}, but more often. */
  public OptionalInt shortMarkerPage(int items) {
    return items > 0 && oneIn(8) ? OptionalInt.of(1 + random.nextInt(items)) : shortPage(items);
  }

  /** How far an eventually consistent read is behind the writes. */
  public Duration staleness() {
    return Duration.ofMillis(random.nextLong(oneIn(4) ? MAX_STALENESS.toMillis() : 1_000));
  }

  /**
   * Decides whether a page ends early. Only a missing last evaluated key marks the end of a query:
   * a page with that key can be short, empty, or hold the last item.
   *
   * @return how many of the items the page then holds, from none to all
   */
  public OptionalInt shortPage(int items) {
    return shortPages && oneIn(20)
        ? OptionalInt.of(random.nextInt(items + 1))
        : OptionalInt.empty();
  }

  /** The number of records that a Kafka poll returns at most. It can be zero. */
  public int pollSize(int maxPollRecords) {
    if (oneIn(20)) {
      return 0;
    }
    return oneIn(3) ? 1 + random.nextInt(maxPollRecords) : maxPollRecords;
  }

  private boolean oneIn(int calls) {
    return random.nextInt(calls) == 0;
  }
}
