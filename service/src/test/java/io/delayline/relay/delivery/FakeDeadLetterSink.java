package io.delayline.relay.delivery;

import io.delayline.model.DeadLetter;
import io.delayline.model.SendOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/** In-memory dead-letter topics that acknowledge immediately by default. Thread-safe. */
public final class FakeDeadLetterSink implements DeadLetterSink {
  private final List<DeadLetter> letters = new ArrayList<>();
  private final Deque<SendOutcome> queuedOutcomes = new ArrayDeque<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private SendOutcome defaultOutcome = SendOutcome.ACKNOWLEDGED;
  private Runnable callHook = () -> {};
  private boolean paused;
  private int attempts;

  /** Sets the default outcome. */
  public synchronized void respondWith(SendOutcome outcome) {
    defaultOutcome = outcome;
  }

  /** Queues an outcome for one send. */
  public synchronized void respondOnceWith(SendOutcome outcome) {
    queuedOutcomes.add(outcome);
  }

  /** Runs an action during each later send. */
  public synchronized void during(Runnable action) {
    callHook = action;
  }

  /** Withholds responses until {@link #resumeResponses()}. */
  public synchronized void pauseResponses() {
    paused = true;
  }

  /** Completes the pending sends in order and responds immediately again. */
  public void resumeResponses() {
    List<Runnable> due;
    synchronized (this) {
      paused = false;
      due = List.copyOf(waiting);
      waiting.clear();
    }
    due.forEach(Runnable::run);
  }

  /** The number of sends, including failed ones. */
  public synchronized int attempts() {
    return attempts;
  }

  /** The acknowledged dead letters, in order. */
  public synchronized List<DeadLetter> letters() {
    return List.copyOf(letters);
  }

  @Override
  public String topicOf(DeadLetter letter) {
    return letter.rejection().topic().orElse(letter.delayTopic() + ".dlt");
  }

  @Override
  public void send(DeadLetter letter, Consumer<SendOutcome> callback) {
    Runnable action;
    synchronized (this) {
      action = callHook;
      attempts++;
    }
    action.run();
    synchronized (this) {
      if (paused) {
        waiting.add(() -> callback.accept(outcome(letter)));
        return;
      }
    }
    callback.accept(outcome(letter));
  }

  private synchronized SendOutcome outcome(DeadLetter letter) {
    SendOutcome outcome = queuedOutcomes.isEmpty() ? defaultOutcome : queuedOutcomes.removeFirst();
    if (outcome instanceof SendOutcome.Acknowledged) {
      letters.add(letter);
    }
    return outcome;
  }
}
