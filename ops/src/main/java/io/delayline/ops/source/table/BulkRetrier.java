package io.delayline.ops.source.table;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.resilience.CallRetrier;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Retries the idempotent calls of a command that would have to repeat hours of work. The calls
 * compete for capacity, so one of them can starve while the command advances. A call therefore
 * gives up only when no call at all has succeeded for some time. Calls must not be nested, because
 * the inner one would count as progress. Thread-safe.
 */
public final class BulkRetrier {
  /** The retrier of this process. */
  public static final BulkRetrier SHARED = new BulkRetrier(Host.real());

  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  /** DynamoDB charges a page after reading it, and then throttles until that debt is paid. */
  private static final Duration OVERLOAD_STALL_TIMEOUT = Duration.ofMinutes(5);

  /** How long the pauses of an overloaded call keep growing. */
  private static final Duration PAUSE_GROWTH = Duration.ofSeconds(12);

  /** The failure of a batch entry has only a text, and no exception of the SDK. */
  private static final Pattern TIMEOUT = Pattern.compile("(?i)timeout|timed out");

  private final Host host;
  private volatile long lastSuccess;

  public BulkRetrier(Host host) {
    this.host = host;
    this.lastSuccess = now();
  }

  /**
   * Makes a call.
   *
   * @throws ServiceUnavailableException with the last failure and its fix, if nothing advances
   */
  public <T> T get(Supplier<T> call) {
    long start = now();
    for (int failures = 1; ; failures++) {
      try {
        T result = call.get();
        lastSuccess = now();
        return result;
      } catch (ServiceUnavailableException e) {
        Duration elapsed = Duration.ofNanos(now() - start);
        throwUnlessRetriable(e, Duration.ofNanos(Math.min(elapsed.toNanos(), now() - lastSuccess)));
        Duration pause = CallRetrier.BACKOFF.jittered(failures, host.random());
        sleep(pause.plus(overloadPause(e, elapsed)), e);
      }
    }
  }

  /** Like {@link #get}, for a call without a result. */
  public void run(Runnable call) {
    var _ =
        get(() -> {
          call.run();
          return true;
        });
  }

  public static boolean isTimeout(ServiceUnavailableException failure) {
    return TIMEOUT.matcher(String.valueOf(failure.getMessage())).find();
  }

  private static void throwUnlessRetriable(ServiceUnavailableException failure, Duration stalled) {
    boolean throttled = failure instanceof ThrottledException;
    if (!throttled && !isTimeout(failure)) {
      if (CallRetrier.isPermanent(failure) || stalled.compareTo(STALL_TIMEOUT) >= 0) {
        throw failure;
      }
    } else if (stalled.compareTo(OVERLOAD_STALL_TIMEOUT) >= 0) {
      String fix =
          throttled
              ? "Switch the table or its copy to the billing mode PAY_PER_REQUEST."
              : "The network may be too slow. Run the command in the installation's region.";
      throw new ServiceUnavailableException(
          "No call has succeeded for %d minutes. %s The last error: %s"
              .formatted(OVERLOAD_STALL_TIMEOUT.toMinutes(), fix, failure.getMessage()),
          failure);
    }
  }

  /**
   * Calls that share a slow link all time out as long as they all retry at once. A random pause
   * that grows with the time spent leaves the link to a few of them. A throttled call uses no
   * capacity, so it pauses much less.
   */
  private Duration overloadPause(ServiceUnavailableException failure, Duration elapsed) {
    double factor = isTimeout(failure) ? 4 : failure instanceof ThrottledException ? 0.1 : 0;
    double longest = factor * Math.min(elapsed.toNanos(), PAUSE_GROWTH.toNanos());
    return Duration.ofNanos((long) (longest * host.random().nextDouble()));
  }

  private void sleep(Duration pause, ServiceUnavailableException failure) {
    try {
      host.newSleeper().sleep(pause);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw failure;
    }
  }

  private long now() {
    return host.nanos().getAsLong();
  }
}
