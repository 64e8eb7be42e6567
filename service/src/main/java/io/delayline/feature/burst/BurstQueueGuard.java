package io.delayline.feature.burst;

import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.relay.queue.QueueWriter;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.Host;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Keeps a failing burst queue from blocking the threads and the memory that its senders share with
 * the delay queue. It abandons sends that hang, and then refuses sends for a while. Thread-safe.
 */
final class BurstQueueGuard {
  /** An abandoned send may still succeed and cause duplicates, so a slow one gets this long. */
  private static final Duration MAX_SILENCE = Duration.ofSeconds(2);

  /** If SQS as a whole had stalled, both queues respond within this time of each other. */
  private static final Duration RESPONSE_GAP = Duration.ofMillis(250);

  private static final Duration PAUSE = Duration.ofSeconds(30);

  private final DelayQueue delayQueue;
  private final Host host;
  private final CircuitBreaker breaker;
  private volatile long respondedNanos;

  BurstQueueGuard(DelayQueue delayQueue, Host host) {
    this.delayQueue = delayQueue;
    this.host = host;
    this.respondedNanos = host.nanos().getAsLong();
    this.breaker = new CircuitBreaker(PAUSE, host.nanos());
  }

  /** Makes a call to the burst queue with this many entries, and returns their outcomes. */
  List<SendOutcome> send(int entries, Supplier<List<SendOutcome>> call) {
    return breaker
        .tryAcquire()
        .map(permit -> send(entries, call, permit))
        .orElseGet(() ->
            Collections.nCopies(entries, SendOutcome.notApplied("the burst queue is failing")));
  }

  private List<SendOutcome> send(
      int entries, Supplier<List<SendOutcome>> call, CircuitBreaker.CallPermit permit) {
    var outcomes = new AtomicReference<List<SendOutcome>>(List.of());
    List<SendOutcome> unknown =
        Collections.nCopies(
            entries, SendOutcome.unknownOutcome("the burst queue does not respond"));
    Sleeper sleeper = host.newSleeper();
    try (permit) {
      host.threads()
          .execute(() -> {
            try {
              outcomes.set(observe(call.get(), permit));
            } finally { // End the wait even after an Error.
              outcomes.updateAndGet(known -> known.isEmpty() ? unknown : known);
              sleeper.wake();
            }
          });
      boolean abandoned = false;
      while (outcomes.get().isEmpty() && !abandoned) {
        abandoned = hangs(sleeper, outcomes);
      }
    } catch (RejectedExecutionException e) {
      return call.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return outcomes.get().isEmpty() ? unknown : outcomes.get();
  }

  /** Waits for the call. Returns whether the delay queue responded meanwhile, but no burst send. */
  private boolean hangs(Sleeper sleeper, AtomicReference<List<SendOutcome>> outcomes)
      throws InterruptedException {
    long responded = respondedNanos;
    sleeper.sleep(MAX_SILENCE);
    if (!outcomes.get().isEmpty() || responded != respondedNanos) {
      return false;
    }
    try {
      delayQueue.probeClock();
    } catch (ServiceUnavailableException e) {
      return false;
    }
    sleeper.sleep(RESPONSE_GAP);
    return outcomes.get().isEmpty() && responded == respondedNanos;
  }

  /** The late response to an abandoned send does not close the breaker. */
  private List<SendOutcome> observe(List<SendOutcome> outcomes, CircuitBreaker.CallPermit permit) {
    if (outcomes.stream().anyMatch(QueueWriter::isKnown)) {
      respondedNanos = host.nanos().getAsLong();
      permit.onSuccess();
    } else {
      permit.onFastFailure();
    }
    return outcomes;
  }
}
