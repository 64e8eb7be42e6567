package io.delayline.relay.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BatchSplitter;
import io.delayline.codec.BundleBase64;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DelayQueue.OutgoingBundle;
import io.delayline.relay.queue.DelayQueue.QueueLimits;
import io.delayline.relay.queue.DelayQueue.ReceivedMessage;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Random;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * An in-memory SQS delay queue on a test clock. Receives never wait. A call that violates an SQS
 * limit fails the test ({@link SqsRules}).
 */
public class FakeDelayQueue implements DelayQueue {
  /** The calls that can be made to fail and are recorded. */
  public enum QueueCall {
    SEND,
    RECEIVE,
    DELETE,
    CHANGE_VISIBILITY
  }

  /** A failure injected into one call. */
  public enum CallFault {
    /** The whole call is throttled and has no effect. */
    THROTTLED,
    /** The call has no effect, and its outcome is unknown to the caller. */
    LOST_REQUEST,
    /** The call takes effect, but its outcome is unknown to the caller. */
    LOST_RESPONSE,
    /** Entries at odd indexes fail with a retriable error. */
    PARTLY_REFUSED,
    /** Entries at odd indexes fail permanently. */
    PARTLY_REJECTED
  }

  /** Chooses the next message that a receive returns. */
  public interface ReceiveOrder {
    ReceiveOrder OLDEST_FIRST = NavigableSet::getFirst;
    ReceiveOrder NEWEST_FIRST = NavigableSet::getLast;

    /** Chooses any of the {@code oldest} messages that have been visible for longest. */
    static ReceiveOrder random(Random random, int oldest) {
      return visible -> {
        List<StoredMessage> candidates = new ArrayList<>();
        for (var each = visible.iterator(); each.hasNext() && candidates.size() < oldest; ) {
          candidates.add(each.next());
        }
        return candidates.get(random.nextInt(candidates.size()));
      };
    }

    StoredMessage choose(NavigableSet<StoredMessage> visible);
  }

  /** A message in the queue. */
  public record StoredMessage(
      long number, String body, Instant sent, Instant visible, int receives) {
    String id() {
      return "m" + number;
    }

    String receipt() {
      return id() + "#" + receives;
    }

    StoredMessage hiddenUntil(Instant until) {
      return new StoredMessage(number, body, sent, until, receives);
    }

    StoredMessage received(Instant until) {
      return new StoredMessage(number, body, sent, until, receives + 1);
    }
  }

  private static final Comparator<StoredMessage> BY_VISIBILITY =
      Comparator.comparing(StoredMessage::visible).thenComparingLong(StoredMessage::number);

  private final InstantSource clock;
  private final Map<String, StoredMessage> messages = new LinkedHashMap<>();
  private final NavigableSet<StoredMessage> byVisibility = new TreeSet<>(BY_VISIBILITY);

  /** The received messages. Those that have become visible again are removed lazily. */
  private final NavigableSet<StoredMessage> inFlight = new TreeSet<>(BY_VISIBILITY);

  private final FaultScript<QueueCall> script = new FaultScript<>();
  private volatile QueueLimits limits;
  private int successfulReceives;
  private int mostInFlight;
  private boolean expires;
  private long nextNumber;
  private int acceptedBytes = Integer.MAX_VALUE;

  /** A queue with the limits of AWS: 1 MiB. */
  public FakeDelayQueue(InstantSource clock) {
    this(clock, new QueueLimits(BatchSplitter.MAX_BATCH_BYTES, BatchSplitter.MAX_BATCH_BYTES));
  }

  public FakeDelayQueue(InstantSource clock, QueueLimits limits) {
    this.clock = clock;
    this.limits = limits;
  }

  /** Queues faults for the next calls of this kind, one per call. */
  public synchronized void fail(QueueCall call, CallFault... faults) {
    script.fail(call, faults);
  }

  /** Runs an action, such as advancing the clock, during each later call of this kind. */
  public synchronized void during(QueueCall call, Runnable action) {
    script.during(call, action);
  }

  /** Keeps message ids unique across queues, as they are in SQS. */
  public synchronized void numberMessagesFrom(long first) {
    nextNumber = first;
  }

  /** Lowers the queue's MaximumMessageSize without changing the {@link #limits} that it reports. */
  public synchronized void refuseAbove(int messageBytes) {
    acceptedBytes = messageBytes;
  }

  /** The most messages that were in flight at the start of a receive. */
  public synchronized int mostInFlight() {
    return mostInFlight;
  }

  /** Scales the quota of in-flight messages, which {@link #limits} reports. */
  public synchronized void limitInFlight(int quota) {
    limits = new QueueLimits(limits.messageBytes(), limits.batchBytes(), quota, limits.retention());
  }

  /** Sets the retention that {@link #limits} reports. No message expires. */
  public synchronized void reportRetention(Duration retention) {
    limits = limits.withRetention(retention);
  }

  /** Like {@link #reportRetention}, but each receive deletes the messages that are older. */
  public synchronized void retainFor(Duration retention) {
    reportRetention(retention);
    expires = true;
  }

  /** How many messages are received and still invisible. Delayed messages do not count. */
  public synchronized int inFlight() {
    while (!inFlight.isEmpty() && isVisible(inFlight.getFirst())) {
      inFlight.removeFirst();
    }
    return inFlight.size();
  }

  public synchronized boolean isAtQuota() {
    return inFlight() >= limits.inFlight();
  }

  /** Clears the queued faults. */
  public synchronized void clearFaults() {
    script.clearFaults();
  }

  /** How many calls of this kind have been made, the failed ones included. */
  public synchronized int calls(QueueCall call) {
    return script.calls(call);
  }

  /** How many receives have returned a message. */
  public synchronized int successfulReceives() {
    return successfulReceives;
  }

  /** How many messages the queue has, the delayed and the received ones included. */
  public synchronized int size() {
    return messages.size();
  }

  public synchronized boolean contains(String messageId) {
    return messages.containsKey(messageId);
  }

  /** How many messages a receiver could get now. */
  public synchronized int visible() {
    return (int) byVisibility.stream().takeWhile(this::isVisible).count();
  }

  /** The bodies of all messages, oldest first. */
  public synchronized List<String> bodies() {
    return messages.values().stream().map(StoredMessage::body).toList();
  }

  /** Deletes all messages, as PurgeQueue does. */
  public synchronized void purge() {
    messages.clear();
    byVisibility.clear();
    inFlight.clear();
  }

  /** Enqueues an arbitrary body, bypassing validation and faults. */
  public synchronized void put(String body, Duration delay) {
    Instant now = clock.instant();
    store(new StoredMessage(nextNumber++, body, now, now.plus(delay), 0));
  }

  /** Loses the messages that match, and returns their bodies. */
  public synchronized List<String> lose(Predicate<StoredMessage> filter) {
    List<StoredMessage> lost = messages.values().stream().filter(filter).toList();
    lost.forEach(this::remove);
    return lost.stream().map(StoredMessage::body).toList();
  }

  /** Returns the messages that match later than they were due, as a queue with a backlog does. */
  public synchronized void postpone(Predicate<StoredMessage> filter, Duration delay) {
    messages.values().stream()
        .filter(filter)
        .toList()
        .forEach(stored -> store(stored.hiddenUntil(stored.visible().plus(delay))));
  }

  /** Makes a message visible early, as a standard queue may. */
  public synchronized void showEarly(String messageId, Instant visible) {
    StoredMessage stored = messages.get(messageId);
    if (stored != null) {
      store(stored.hiddenUntil(visible));
    }
  }

  /** Restores a deleted message, as a server of a standard queue that missed the delete does. */
  public synchronized void restore(ReceivedMessage deleted, String body) {
    long number = Long.parseLong(deleted.messageId().substring(1));
    store(
        new StoredMessage(number, body, deleted.sentAt(), clock.instant(), deleted.receiveCount()));
  }

  @Override
  public QueueLimits limits() {
    return limits;
  }

  @Override
  public void probeClock() {
    // The fake's responses have no date.
  }

  @Override
  public synchronized List<SendOutcome> send(List<OutgoingBundle> entries) {
    SqsRules.checkSend(entries, limits);
    return script.batch(
        QueueCall.SEND,
        entries,
        entry -> {
          if (BundleBase64.size(entry.bundle().size()) > acceptedBytes) {
            return FaultScript.permanentFailure("InvalidParameterValue");
          }
          put(BundleBase64.of(entry.bundle()), Duration.ofSeconds(entry.delaySeconds()));
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  @Override
  public List<ReceivedMessage> receive(int maxMessages, Duration wait, Duration visibility) {
    SqsRules.checkReceive(wait, visibility);
    if (wait.isZero() && isAtQuota()) {
      throw new ServiceUnavailableException("OverLimit"); // A long poll ends without an error.
    }
    return receive(maxMessages, ReceiveOrder.OLDEST_FIRST, visibility);
  }

  public synchronized List<ReceivedMessage> receive(
      int maxMessages, ReceiveOrder order, Duration visibility) {
    assertThat(maxMessages).as("maximum number of messages").isBetween(1, MAX_BATCH);
    SqsRules.checkVisibility(visibility);
    return script.call(QueueCall.RECEIVE, () -> take(maxMessages, order, visibility));
  }

  private List<ReceivedMessage> take(int maxMessages, ReceiveOrder order, Duration visibility) {
    Instant now = clock.instant();
    if (expires) {
      lose(stored -> stored.sent().plus(limits.retention()).isBefore(now));
    }
    var visible = byVisibility.headSet(new StoredMessage(Long.MAX_VALUE, "", now, now, 0), true);
    List<StoredMessage> chosen = new ArrayList<>();
    mostInFlight = Math.max(mostInFlight, inFlight());
    int room = Math.min(maxMessages, limits.inFlight() - inFlight());
    while (chosen.size() < room && !visible.isEmpty()) {
      chosen.add(order.choose(visible));
      visible.remove(chosen.getLast());
    }
    successfulReceives += chosen.isEmpty() ? 0 : 1;
    return chosen.stream()
        .map(stored -> store(stored.received(now.plus(visibility))))
        .map(s -> new ReceivedMessage(s.id(), s.receipt(), s.body(), s.receives(), s.sent()))
        .toList();
  }

  @Override
  public synchronized List<SendOutcome> delete(List<ReceivedMessage> received) {
    SqsRules.checkBatch(received);
    return script.batch(
        QueueCall.DELETE,
        received,
        message -> {
          StoredMessage stored = messages.get(message.messageId());
          if (stored != null && !stored.receipt().equals(message.receiptHandle())) {
            return FaultScript.permanentFailure("ReceiptHandleIsInvalid");
          }
          if (stored != null) {
            remove(stored);
          }
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  @Override
  public synchronized List<SendOutcome> changeVisibility(
      List<ReceivedMessage> received, Duration visibility) {
    SqsRules.checkBatch(received);
    SqsRules.checkVisibility(visibility);
    return script.batch(
        QueueCall.CHANGE_VISIBILITY,
        received,
        message -> {
          StoredMessage stored = messages.get(message.messageId());
          if (stored == null
              || !stored.receipt().equals(message.receiptHandle())
              || isVisible(stored)) {
            return FaultScript.permanentFailure("MessageNotInflight");
          }
          store(stored.hiddenUntil(clock.instant().plus(visibility)));
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  private StoredMessage store(StoredMessage stored) {
    StoredMessage before = messages.put(stored.id(), stored);
    if (before != null) {
      byVisibility.remove(before);
      inFlight.remove(before);
    }
    byVisibility.add(stored);
    if (stored.receives() > 0) {
      inFlight.add(stored);
    }
    return stored;
  }

  private void remove(StoredMessage stored) {
    messages.remove(stored.id());
    byVisibility.remove(stored);
    inFlight.remove(stored);
  }

  private boolean isVisible(StoredMessage stored) {
    return !stored.visible().isAfter(clock.instant());
  }
}
