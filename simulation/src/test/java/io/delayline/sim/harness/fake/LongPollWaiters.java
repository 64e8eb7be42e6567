package io.delayline.sim.harness.fake;

import io.delayline.sim.harness.engine.EventScheduler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The long polls that wait at a queue. */
public final class LongPollWaiters {
  /** Tries to receive messages. */
  interface ReceiveAttempt {
    /**
     * Returns whether the poll is complete.
     *
     * @param last whether this is the last attempt
     */
    boolean tryComplete(boolean last);
  }

  private static final class WaitingPoll {
    final ReceiveAttempt attempt;
    final Runnable then;
    boolean complete;

    WaitingPoll(ReceiveAttempt attempt, Runnable then) {
      this.attempt = attempt;
      this.then = then;
    }

    boolean attempt(boolean last) {
      complete = attempt.tryComplete(last);
      if (complete) {
        then.run();
      }
      return complete;
    }
  }

  private final EventScheduler scheduler;
  private final List<WaitingPoll> waiting = new ArrayList<>();

  public LongPollWaiters(EventScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Schedules the arrival of a long poll.
   *
   * @param then runs when the poll completes
   */
  void poll(long arrives, Duration wait, ReceiveAttempt attempt, Runnable then) {
    WaitingPoll poll = new WaitingPoll(attempt, then);
    scheduler.at(
        arrives,
        () -> {
          if (!poll.attempt(wait.isZero())) {
            waiting.add(poll);
            scheduler.after(wait, () -> expire(poll));
          }
        });
  }

  private void expire(WaitingPoll poll) {
    if (waiting.remove(poll)) {
      poll.attempt(true);
    }
  }

  /** Retries the waiting polls at a time when a message may become visible. */
  public void wakeAt(long when) {
    scheduler.at(when, this::wakePoll);
  }

  private void wakePoll() {
    for (WaitingPoll poll : List.copyOf(waiting)) {
      if (!poll.attempt(false)) {
        return; // there is nothing left for the others either
      }
      waiting.remove(poll);
    }
  }
}
