package io.delayline.sim.harness.fault;

import io.delayline.relay.park.ParkedStore.RowPage;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.queue.FakeDelayQueue.ReceiveOrder;
import java.util.List;
import java.util.Optional;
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

  /** Sorts before the key of every row. */
  private static final String LOWEST_SORT_KEY = " ";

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

  /**
   * Shortens a query page. Only a missing last evaluated key marks the end of a query: a page with
   * that key can be short, empty, or hold the last row.
   */
  public RowPage page(RowPage full, Optional<String> after) {
    List<StoredItem> rows = full.rows();
    if (oneIn(20)) {
      return new RowPage(List.of(), Optional.of(after.orElse(LOWEST_SORT_KEY)));
    }
    if (rows.isEmpty() || !oneIn(3)) {
      return full;
    }
    List<StoredItem> first = rows.subList(0, 1 + random.nextInt(rows.size()));
    return new RowPage(first, Optional.of(first.getLast().sortKey()));
  }

  /**
   * Decides whether a page of a {@code SimQuery} ends early, with a last evaluated key.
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
