package io.delayline.relay.promote;

import io.delayline.model.SendOutcome;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import io.delayline.relay.queue.FaultScript;
import io.delayline.relay.queue.SqsRules;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;

/**
 * An in-memory SQS FIFO queue on a test clock. Receives return immediately. A call that violates
 * the SQS limits fails the test ({@link FifoLimitAssertions}).
 */
public final class FakeTickQueue implements TickQueue {
  /** The calls that can be made to fail and are counted. */
  public enum TickQueueCall {
    POST,
    RECEIVE,
    DELETE,
    CHANGE_VISIBILITY
  }

  /** The SQS deduplication interval, which applies even after the message is deleted. */
  private static final Duration DEDUPLICATION = Duration.ofMinutes(5);

  /** The tick queue's configured retention period. */
  private static final Duration RETENTION = Duration.ofHours(1);

  private record StoredTick(
      String id, OutgoingTick posting, Instant sent, Instant visible, int receives) {
    StoredTick hiddenUntil(Instant until) {
      return new StoredTick(id, posting, sent, until, receives);
    }

    StoredTick received(Instant until) {
      return new StoredTick(id, posting, sent, until, receives + 1);
    }

    String receipt() {
      return id + "#" + receives;
    }
  }

  private final InstantSource clock;
  private final Map<String, StoredTick> messages = new LinkedHashMap<>();
  private final SequencedMap<String, Instant> seen = new LinkedHashMap<>();
  private final FaultScript<TickQueueCall> script = new FaultScript<>();
  private int nextId;

  public FakeTickQueue(InstantSource clock) {
    this.clock = clock;
  }

  /** Appends faults to the script. Each fails one call of this kind. */
  public synchronized void fail(TickQueueCall call, CallFault... faults) {
    script.fail(call, faults);
  }

  /** Discards the remaining scripted faults. */
  public synchronized void heal() {
    script.clearFaults();
  }

  /** How many calls of this kind have been made, the failed ones included. */
  public synchronized int calls(TickQueueCall call) {
    return script.calls(call);
  }

  /** The number of messages, including those in flight. */
  public synchronized int size() {
    expire();
    return messages.size();
  }

  @Override
  public synchronized SendOutcome send(OutgoingTick posting) {
    FifoLimitAssertions.checkPosting(posting);
    return settle(
        TickQueueCall.POST,
        posting,
        each -> {
          expire();
          Instant now = clock.instant();
          if (seen.putIfAbsent(each.deduplicationId(), now) == null) {
            String id = "t" + nextId++;
            messages.put(id, new StoredTick(id, each, now, now, 0));
          }
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  @Override
  public synchronized Optional<ReceivedTick> receive(Duration wait, Duration visibility) {
    SqsRules.checkReceive(wait, visibility);
    return script.call(TickQueueCall.RECEIVE, () -> first(clock.instant().plus(visibility)));
  }

  /** Receives the oldest message whose group has no message in flight. */
  private Optional<ReceivedTick> first(Instant until) {
    expire();
    Set<String> blocked = new HashSet<>();
    for (StoredTick each : List.copyOf(messages.values())) {
      if (isInFlight(each)) {
        blocked.add(each.posting().group());
      }
    }
    return List.copyOf(messages.values()).stream()
        .filter(each -> !blocked.contains(each.posting().group()))
        .findFirst()
        .map(each -> store(each.received(until)))
        .map(each -> new ReceivedTick(each.posting().body(), each.receipt(), each.receives()));
  }

  /** Unlike a standard queue, a FIFO queue rejects an expired receipt handle. */
  @Override
  public synchronized SendOutcome delete(ReceivedTick message) {
    return settle(
        TickQueueCall.DELETE,
        message,
        each -> {
          Optional<StoredTick> stored = find(each);
          if (stored.isPresent() && !isHeld(stored.get(), each)) {
            return FaultScript.permanentFailure("InvalidParameterValue");
          }
          stored.ifPresent(found -> messages.remove(found.id()));
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  @Override
  public synchronized SendOutcome changeVisibility(ReceivedTick message, Duration visibility) {
    SqsRules.checkVisibility(visibility);
    return settle(
        TickQueueCall.CHANGE_VISIBILITY,
        message,
        each -> {
          Optional<StoredTick> stored = find(each).filter(found -> isHeld(found, each));
          if (stored.isEmpty()) {
            return FaultScript.permanentFailure("MessageNotInflight");
          }
          store(stored.get().hiddenUntil(clock.instant().plus(visibility)));
          return SendOutcome.ACKNOWLEDGED;
        });
  }

  private <T> SendOutcome settle(TickQueueCall call, T entry, Function<T, SendOutcome> effect) {
    return script.batch(call, List.of(entry), effect).getFirst();
  }

  /** The message for which the receipt handle was issued, even if the handle has expired. */
  private Optional<StoredTick> find(ReceivedTick message) {
    expire();
    return messages.values().stream()
        .filter(each -> message.receipt().startsWith(each.id() + "#"))
        .findFirst();
  }

  /** Whether the message is in flight under this receipt handle. */
  private boolean isHeld(StoredTick stored, ReceivedTick message) {
    return stored.receipt().equals(message.receipt()) && isInFlight(stored);
  }

  private StoredTick store(StoredTick stored) {
    messages.put(stored.id(), stored);
    return stored;
  }

  private boolean isInFlight(StoredTick stored) {
    return stored.visible().isAfter(clock.instant());
  }

  private void expire() {
    Instant now = clock.instant();
    while (!seen.isEmpty() && !seen.firstEntry().getValue().plus(DEDUPLICATION).isAfter(now)) {
      seen.pollFirstEntry();
    }
    messages.values().removeIf(each -> !each.sent().plus(RETENTION).isAfter(now));
  }
}
