package io.delayline.resilience;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.runtime.Backoff;
import io.delayline.runtime.Host;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Retries one kind of call on the caller's thread, with a short, jittered, exponential back-off.
 *
 * <p>After {@value #OUTAGE_CALLS} consecutive calls have failed despite their retries, each call
 * gets a single attempt until one succeeds. Retries therefore neither multiply the load during an
 * outage nor delay the caller's fallback. Thread-safe.
 */
public final class CallRetrier {
  public static final Backoff BACKOFF = new Backoff(Duration.ofMillis(10), Duration.ofMillis(160));
  private static final int OUTAGE_CALLS = 5;

  /** How often and for how long a call is retried. */
  public enum Policy {
    /**
     * For idempotent calls. At a failure rate of 20 %, all attempts fail for 4 calls in a billion.
     * A timeout exceeds the window and is not retried.
     */
    STANDARD(12, Duration.ofMillis(1_500), true),

    /** For idempotent calls whose failure causes a duplicate or a stall. Outlasts two timeouts. */
    EXTENDED(12, Duration.ofSeconds(8), true),

    /** For idempotent calls with a fallback, which an overloaded service must not delay. */
    BRIEF(3, Duration.ofMillis(250), true),

    /** Like {@link #BRIEF}, but retries only entries that certainly had no effect. */
    NOT_IDEMPOTENT(3, Duration.ofMillis(250), false),

    /** For calls whose caller must see every failure. */
    NONE(1, Duration.ZERO, false);

    private final int maxAttempts;
    private final Duration window;
    private final boolean idempotent;

    Policy(int maxAttempts, Duration window, boolean idempotent) {
      this.maxAttempts = maxAttempts;
      this.window = window;
      this.idempotent = idempotent;
    }
  }

  private final Host host;
  private final Policy policy;
  private final Retry retry;
  private final AtomicInteger consecutiveFailedCalls = new AtomicInteger();

  public CallRetrier(Host host, Policy policy) {
    this.host = host;
    this.policy = policy;
    this.retry =
        Retry.of(
            policy.name(),
            RetryConfig.<Duration>custom()
                .maxAttempts(policy.maxAttempts)
                .intervalFunction(failures -> BACKOFF.jittered(failures, host.random()).toMillis())
                .retryOnResult(this::mayRetryAfter)
                .build());
  }

  /** Makes an idempotent call of a command, which has no loop that would repeat it later. */
  public static <T> T forCommand(Supplier<T> call) {
    return new CallRetrier(Host.real(), Policy.EXTENDED).get(call);
  }

  private boolean mayRetryAfter(Duration elapsed) {
    return elapsed.compareTo(policy.window) < 0 && consecutiveFailedCalls.get() < OUTAGE_CALLS;
  }

  /**
   * Makes an idempotent call that returns a value.
   *
   * @throws ServiceUnavailableException the last failure, if no attempt succeeded
   */
  public <T> T get(Supplier<T> call) {
    Attempts attempts = new Attempts();
    while (true) {
      try {
        T result = call.get();
        consecutiveFailedCalls.set(0);
        return result;
      } catch (ServiceUnavailableException e) {
        if (isPermanent(e) || !attempts.awaitNext()) {
          throw e;
        }
      }
    }
  }

  /** Returns whether the failure is a malformed item, which a retry cannot fix. */
  public static boolean isPermanent(ServiceUnavailableException failure) {
    return failure instanceof InvalidCheckpointException
        || failure instanceof InvalidPurgeRulesException;
  }

  /** Makes a batch call and retries only its failed entries. Returns the outcomes in order. */
  <T> List<SendOutcome> batch(List<T> entries, Function<List<T>, List<SendOutcome>> call) {
    Attempts attempts = new Attempts();
    List<SendOutcome> outcomes = new ArrayList<>(noteSuccess(call.apply(entries)));
    List<Integer> failed = retriable(outcomes);
    while (!failed.isEmpty() && attempts.awaitNext()) {
      List<SendOutcome> retried =
          noteSuccess(call.apply(failed.stream().map(entries::get).toList()));
      for (int i = 0; i < failed.size(); i++) {
        int index = failed.get(i);
        outcomes.set(index, merge(outcomes.get(index), retried.get(i)));
      }
      failed = retriable(outcomes);
    }
    return outcomes;
  }

  private List<SendOutcome> noteSuccess(List<SendOutcome> outcomes) {
    if (outcomes.contains(SendOutcome.ACKNOWLEDGED)) {
      consecutiveFailedCalls.set(0);
    }
    return outcomes;
  }

  private List<Integer> retriable(List<SendOutcome> outcomes) {
    return IntStream.range(0, outcomes.size())
        .filter(i ->
            outcomes.get(i) instanceof SendOutcome.Retriable later
                && (policy.idempotent || !later.unknown()))
        .boxed()
        .toList();
  }

  /** A throttled retry does not show that an earlier attempt had no effect. */
  private static SendOutcome merge(SendOutcome earlier, SendOutcome latest) {
    boolean unknown = earlier instanceof SendOutcome.Retriable later && later.unknown();
    return unknown && latest instanceof SendOutcome.Retriable ? earlier : latest;
  }

  /** The attempts of one call. */
  private final class Attempts {
    private final long start = host.nanos().getAsLong();

    /** The asynchronous context returns each delay, so the wait can use the host's clock. */
    private final Retry.AsyncContext<Duration> context = retry.asyncContext();

    /** Waits before the next attempt. Returns false if there is to be none. */
    boolean awaitNext() {
      long delayMillis = context.onResult(elapsed());
      if (delayMillis < 0) {
        consecutiveFailedCalls.updateAndGet(calls -> Math.min(OUTAGE_CALLS, calls + 1));
        return false;
      }
      try {
        host.newSleeper().sleep(Duration.ofMillis(delayMillis));
        // Gives up if the process froze during the sleep, because the delay or lease that the
        // caller computed is then out of date.
        return elapsed().compareTo(policy.window.plus(BACKOFF.max())) < 0;
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }

    private Duration elapsed() {
      return Duration.ofNanos(host.nanos().getAsLong() - start);
    }
  }
}
