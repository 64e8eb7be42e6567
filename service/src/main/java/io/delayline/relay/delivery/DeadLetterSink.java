package io.delayline.relay.delivery;

import io.delayline.model.DeadLetter;
import io.delayline.model.SendOutcome;
import java.util.function.Consumer;

/**
 * The port to the dead-letter topics: one per delay topic, and any that a rejection names. Dead
 * letters are never replayed automatically.
 */
public interface DeadLetterSink {
  String topicOf(DeadLetter letter);

  /** Calls back exactly once, on any thread; with success after the broker's acknowledgement. */
  void send(DeadLetter letter, Consumer<SendOutcome> callback);
}
