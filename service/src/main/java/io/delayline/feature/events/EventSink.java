package io.delayline.feature.events;

import io.delayline.model.SendOutcome;
import java.util.function.Consumer;

/** The port to the events topic. */
public interface EventSink {
  /** Acknowledges and discards every event. Used when no events topic is configured. */
  EventSink NONE = (event, callback) -> callback.accept(SendOutcome.ACKNOWLEDGED);

  /**
   * Calls back exactly once, on any thread, within the delivery timeout. May block for a second.
   */
  void send(LifecycleEvent event, Consumer<SendOutcome> callback);
}
