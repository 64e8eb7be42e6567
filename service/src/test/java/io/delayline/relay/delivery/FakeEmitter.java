package io.delayline.relay.delivery;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.SendOutcome;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * In-memory target topics that acknowledge immediately by default. Thread-safe; callbacks run
 * outside the lock.
 */
public final class FakeEmitter implements Emitter {
  /** A sent message and the time of the send. */
  public record Emission(DelayedMessage message, Instant at) {}

  private record PausedSend(DelayedMessage message, Consumer<SendOutcome> callback) {}

  private final InstantSource clock;
  private final Map<String, Deque<SendOutcome>> queuedOutcomes = new HashMap<>();
  private final Map<String, SendOutcome> defaultOutcomes = new HashMap<>();
  private final List<Emission> attempts = new ArrayList<>();
  private final List<Emission> delivered = new ArrayList<>();
  private final Deque<PausedSend> waiting = new ArrayDeque<>();
  private final List<String> prefetched = new ArrayList<>();
  private boolean paused;

  public FakeEmitter(InstantSource clock) {
    this.clock = clock;
  }

  /** Sets the default outcome for a topic. */
  public synchronized void respondWith(String topic, SendOutcome outcome) {
    defaultOutcomes.put(topic, outcome);
  }

  /** Queues an outcome for one send to a topic. */
  public synchronized void respondOnceWith(String topic, SendOutcome outcome) {
    queuedOutcomes.computeIfAbsent(topic, name -> new ArrayDeque<>()).add(outcome);
  }

  /** Withholds responses until {@link #resumeResponses()}. */
  public synchronized void pauseResponses() {
    paused = true;
  }

  /** Completes the pending sends in order and responds immediately again. */
  public void resumeResponses() {
    List<PausedSend> due;
    synchronized (this) {
      paused = false;
      due = List.copyOf(waiting);
      waiting.clear();
    }
    due.forEach(entry -> entry.callback().accept(outcome(entry.message())));
  }

  @Override
  public synchronized void prefetchMetadata(String topic) {
    prefetched.add(topic);
  }

  public synchronized List<String> prefetched() {
    return List.copyOf(prefetched);
  }

  /** All sends in order, including failed ones. */
  public synchronized List<Emission> attempts() {
    return List.copyOf(attempts);
  }

  /** The acknowledged messages, in order of acknowledgement. */
  public synchronized List<Emission> delivered() {
    return List.copyOf(delivered);
  }

  /** The records that a consumer of the topic would read. */
  public synchronized List<WrittenRecord> written(String topic) {
    return delivered.stream()
        .filter(emission -> emission.message().target().topic().equals(topic))
        .map(FakeEmitter::asWritten)
        .toList();
  }

  @Override
  public PreparedSend prepare(DelayedMessage message, List<Header> headers) {
    return callback -> emit(message, callback);
  }

  void emit(DelayedMessage message, Consumer<SendOutcome> callback) {
    synchronized (this) {
      attempts.add(new Emission(message, clock.instant()));
      if (paused) {
        waiting.add(new PausedSend(message, callback));
        return;
      }
    }
    callback.accept(outcome(message));
  }

  private synchronized SendOutcome outcome(DelayedMessage message) {
    String topic = message.target().topic();
    Deque<SendOutcome> next = queuedOutcomes.get(topic);
    SendOutcome outcome =
        next == null || next.isEmpty()
            ? defaultOutcomes.getOrDefault(topic, SendOutcome.ACKNOWLEDGED)
            : next.removeFirst();
    if (outcome instanceof SendOutcome.Acknowledged) {
      delivered.add(new Emission(message, clock.instant()));
    }
    return outcome;
  }

  private static WrittenRecord asWritten(Emission emission) {
    DelayedMessage message = emission.message();
    DeliveryTarget target = message.target();
    Integer partition = target.partition();
    return new WrittenRecord(
        partition == null ? 0 : partition,
        emission.at(),
        message.source().key(),
        message.source().value(),
        OutgoingHeaders.delivered(message));
  }
}
