package io.delayline.relay.delivery;

import io.delayline.model.SendOutcome;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Captures the outcomes passed to a send callback on any thread. */
public final class OutcomeCaptor implements Consumer<SendOutcome> {
  /** Only detects a hang, so it exceeds the delivery timeout of every test. */
  private static final long TIMEOUT_SECONDS = 180;

  private final BlockingQueue<SendOutcome> outcomes = new LinkedBlockingQueue<>();

  @Override
  public void accept(SendOutcome outcome) {
    outcomes.add(outcome);
  }

  /** Waits for the next outcome. */
  public SendOutcome await() {
    try {
      SendOutcome outcome = outcomes.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (outcome == null) {
        throw new AssertionError("no outcome within " + TIMEOUT_SECONDS + " s");
      }
      return outcome;
    } catch (InterruptedException e) {
      throw new AssertionError("interrupted while waiting for an outcome", e);
    }
  }

  /** The number of outcomes not yet returned by {@link #await}. */
  public int pendingCount() {
    return outcomes.size();
  }
}
