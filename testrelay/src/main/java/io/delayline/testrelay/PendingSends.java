package io.delayline.testrelay;

import io.delayline.model.DeadLetter;
import io.delayline.model.SendOutcome;
import io.delayline.relay.delivery.DeadLetterSink;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The sends that Kafka has not answered yet, and the time that the replica's classes see.
 *
 * <p>That time stands still while a record is processed, so nothing expires because an advance is
 * slow. Sends overlap, but their callbacks run in order, on the thread that calls {@link
 * #awaitAll}, and at the time of their send. Not thread-safe.
 */
final class PendingSends implements InstantSource {
  private record Send(
      Instant time, CompletableFuture<SendOutcome> outcome, Consumer<SendOutcome> callback) {}

  private final Queue<Send> sends = new ArrayDeque<>();
  private Instant time = Instant.EPOCH;

  @Override
  public Instant instant() {
    return time;
  }

  void setTime(Instant time) {
    this.time = time;
  }

  int size() {
    return sends.size();
  }

  /** Also waits for the sends that callbacks start. Every port answers within its timeout. */
  void awaitAll() {
    for (Send send = sends.poll(); send != null; send = sends.poll()) {
      time = send.time();
      send.callback().accept(send.outcome().join());
    }
  }

  /** Returns ports whose sends this object tracks. */
  OutputPorts track(OutputPorts ports) {
    return new OutputPorts(
        (message, headers) ->
            callback -> start(ports.emitter().prepare(message, headers)::send, callback),
        track(ports.deadLetters()),
        (event, callback) -> start(done -> ports.events().send(event, done), callback),
        ports.topics());
  }

  private DeadLetterSink track(DeadLetterSink sink) {
    return new DeadLetterSink() {
      @Override
      public String topicOf(DeadLetter letter) {
        return sink.topicOf(letter);
      }

      @Override
      public void send(DeadLetter letter, Consumer<SendOutcome> callback) {
        start(done -> sink.send(letter, done), callback);
      }
    };
  }

  private void start(Consumer<Consumer<SendOutcome>> send, Consumer<SendOutcome> callback) {
    var outcome = new CompletableFuture<SendOutcome>();
    send.accept(outcome::complete);
    sends.add(new Send(time, outcome, callback));
  }
}
