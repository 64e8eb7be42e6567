package io.delayline.feature.events;

import io.delayline.model.SendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** An in-memory events topic that responds immediately unless paused. */
public final class FakeEventSink implements EventSink {
  private final List<LifecycleEvent> events = new ArrayList<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private SendOutcome outcome = SendOutcome.ACKNOWLEDGED;
  private boolean paused;

  /** Sets the outcome of later sends. Only acknowledged events are stored. */
  public void respondWith(SendOutcome next) {
    outcome = next;
  }

  /** Keeps later sends in flight until {@link #resumeResponses}. */
  public void pauseResponses() {
    paused = true;
  }

  /** Completes the sends in flight and responds immediately again. */
  public void resumeResponses() {
    paused = false;
    waiting.forEach(Runnable::run);
    waiting.clear();
  }

  public List<LifecycleEvent> events() {
    return List.copyOf(events);
  }

  @Override
  public void send(LifecycleEvent event, Consumer<SendOutcome> callback) {
    if (paused) {
      waiting.add(() -> send(event, callback));
      return;
    }
    if (outcome instanceof SendOutcome.Acknowledged) {
      events.add(event);
    }
    callback.accept(outcome);
  }
}
