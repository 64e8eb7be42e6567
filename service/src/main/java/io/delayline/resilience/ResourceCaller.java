package io.delayline.resilience;

import io.delayline.health.ExternalCall;
import io.delayline.health.MonitoredResource;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.resilience.CallRetrier.Policy;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.Host;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls one queue, table or bucket with retries, and reports the result to the failure monitor. The
 * monitor sees only the result of the last attempt, so a failure that a retry fixes is not
 * reported. An optional circuit breaker likewise counts a call and its retries once.
 */
public final class ResourceCaller implements StoreCaller {
  private static final String BLOCKED = "DynamoDB is unavailable (circuit breaker open)";

  /** Calls of one API action and policy fail together, so they share their outage detection. */
  private record RetrierKey(String action, Policy policy) {}

  private final Host host;
  private final @Nullable MonitoredResource resource;
  private final Map<RetrierKey, CallRetrier> retriers;
  private final @Nullable CircuitBreaker breaker;

  private ResourceCaller(Host host, @Nullable MonitoredResource resource) {
    this.host = host;
    this.resource = resource;
    this.retriers = new ConcurrentHashMap<>();
    this.breaker = null;
  }

  private ResourceCaller(ResourceCaller original, CircuitBreaker breaker) {
    this.host = original.host;
    this.resource = original.resource;
    this.retriers = original.retriers;
    this.breaker = breaker;
  }

  /** Returns a caller for a replica. Each decorator needs its own. */
  public static ResourceCaller monitored(Host host, MonitoredResource resource) {
    return new ResourceCaller(host, resource);
  }

  /** Returns a caller for a command. Each decorator needs its own. */
  public static ResourceCaller unmonitored(Host host) {
    return new ResourceCaller(host, null);
  }

  /** Returns a caller of the same resource that detects outages on its own. */
  ResourceCaller copy() {
    return new ResourceCaller(host, resource);
  }

  /** Returns a view of a table's caller that fails at once while its own breaker is blocked. */
  @Override
  public ResourceCaller withBreaker() {
    return new ResourceCaller(this, new CircuitBreaker());
  }

  @Override
  public <T> Supplier<T> shared(Supplier<T> read) {
    return new SharedRead<>(host, read);
  }

  @Override
  public <T> T get(ExternalCall call, Policy policy, Supplier<T> action) {
    Supplier<T> retried = () -> retrier(call, policy).get(action);
    return guarded(
        () -> resource == null ? retried.get() : resource.get(call, retried),
        _ -> true,
        () -> {
          throw new ServiceUnavailableException(BLOCKED);
        });
  }

  /** For the breaker, the call has failed only if no entry was acknowledged. */
  @Override
  public <T> List<SendOutcome> batch(
      ExternalCall call,
      Policy policy,
      List<T> entries,
      Function<List<T>, List<SendOutcome>> action) {
    Supplier<List<SendOutcome>> retried = () -> retrier(call, policy).batch(entries, action);
    return guarded(
        () -> resource == null ? retried.get() : resource.batch(call, retried),
        outcomes -> outcomes.contains(SendOutcome.ACKNOWLEDGED),
        () -> Collections.nCopies(entries.size(), SendOutcome.notApplied(BLOCKED)));
  }

  private <T> T guarded(Supplier<T> call, Predicate<T> isSuccess, Supplier<T> ifBlocked) {
    if (breaker == null) {
      return call.get();
    }
    Optional<CircuitBreaker.CallPermit> permit = breaker.tryAcquire();
    if (permit.isEmpty()) {
      return ifBlocked.get();
    }
    try {
      T result = call.get();
      if (isSuccess.test(result)) {
        permit.get().onSuccess();
      }
      return result;
    } finally {
      permit.get().onFastFailure(); // Only a permit's first result counts.
    }
  }

  private CallRetrier retrier(ExternalCall call, Policy policy) {
    // Commands retry for longer: a timed-out call would end a command, whereas a replica's loop
    // repeats the call.
    boolean isIdempotent = policy == Policy.STANDARD || policy == Policy.BRIEF;
    Policy applied = resource == null && isIdempotent ? Policy.EXTENDED : policy;
    return retriers.computeIfAbsent(
        new RetrierKey(call.action(), applied), _ -> new CallRetrier(host, applied));
  }
}
