package io.delayline.sim.harness.fault;

import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Decides the fault and the latency of each remote call, from time windows with probabilities. */
public final class CallFaultSchedule {
  public enum CallFault {
    /** The call has no effect, and the caller knows that. */
    THROTTLE,
    /** An immediate 5xx response. The call has no effect, but the caller cannot know that. */
    SERVER_ERROR,
    /** The call takes effect, and the connection is reset in place of the response. */
    CONNECTION_RESET,
    /** The call has no effect and times out. */
    LOST_REQUEST,
    /** The call takes effect and times out. */
    LOST_RESPONSE,
    /** The call takes up to 10 s, so it may take effect after its timeout. */
    SLOW,
    /** The call takes up to 3 s, within its timeout. */
    SLOW_WITHIN_TIMEOUT,
    NONE
  }

  /**
   * The fault and the latency drawn for one call.
   *
   * @param nanos the time until the response
   */
  public record CallPlan(CallFault mode, long nanos) {
    public boolean takesEffect() {
      return mode != CallFault.THROTTLE
          && mode != CallFault.LOST_REQUEST
          && mode != CallFault.SERVER_ERROR;
    }

    /** Whether the call fails without a timeout and leaves its outcome unknown. */
    public boolean failsFast() {
      return mode == CallFault.SERVER_ERROR || mode == CallFault.CONNECTION_RESET;
    }

    public boolean responds() {
      return mode != CallFault.LOST_REQUEST && mode != CallFault.LOST_RESPONSE;
    }
  }

  private record CallFaultWindow(
      long from, long to, Set<RemoteOperation> operations, CallFault mode, double p) {}

  private static final double NANOS_PER_MILLI = 1e6;

  /** One call in a hundred takes twenty times the usual latency. */
  private static final double TAIL_PROBABILITY = 0.01;

  private static final double TAIL_FACTOR = 20;

  private final EventScheduler scheduler;
  private final Set<RemoteOperation> throttleNext = EnumSet.noneOf(RemoteOperation.class);
  private final List<CallFaultWindow> calls = new ArrayList<>();
  private final List<CallFaultWindow> entries = new ArrayList<>();
  private final Map<String, List<CallFaultWindow>> byReplica = new HashMap<>();
  private double tailFactor = TAIL_FACTOR;
  private int awsMillis;
  private long serviceNanos;
  private long busyUntil;

  public CallFaultSchedule(EventScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Applies the fault to the operations with probability {@code p} between two times, in seconds.
   */
  public void add(
      double from, double to, Set<RemoteOperation> operations, CallFault mode, double p) {
    calls.add(window(from, to, operations, mode, p));
  }

  /** Like {@link #add}, for every call that one replica makes. It is not among the outages. */
  public void addForReplica(
      String name, double from, double to, Set<RemoteOperation> operations, CallFault mode) {
    byReplica
        .computeIfAbsent(name, _ -> new ArrayList<>())
        .add(window(from, to, operations, mode, 1));
  }

  /** Between two times single entries of batch calls are refused with probability {@code p}. */
  public void addPartial(double from, double to, Set<RemoteOperation> operations, double p) {
    entries.add(window(from, to, operations, CallFault.THROTTLE, p));
  }

  private static CallFaultWindow window(
      double from, double to, Set<RemoteOperation> operations, CallFault mode, double p) {
    return new CallFaultWindow(
        SimEnvironment.nanos(from), SimEnvironment.nanos(to), EnumSet.copyOf(operations), mode, p);
  }

  /** Returns each window of faults as an outage of its services. */
  public Stream<Disruption> outages() {
    return Stream.concat(calls.stream(), entries.stream())
        .flatMap(window ->
            window.operations().stream()
                .map(operation -> Disruption.Cause.outageOf(operation.service()))
                .distinct()
                .map(cause -> new Disruption(cause, window.from() / 1e9, window.to() / 1e9)));
  }

  /** Throttles the next call of the operation, so that a rare operation fails at least once. */
  public void throttleNext(RemoteOperation operation) {
    throttleNext.add(operation);
  }

  public boolean isThrottlePending() {
    return !throttleNext.isEmpty();
  }

  public CallPlan draw(RemoteOperation operation, String replica) {
    for (CallFaultWindow window : byReplica.getOrDefault(replica, List.of())) {
      if (isOpen(window, operation)) {
        return new CallPlan(window.mode(), nanos(window.mode(), operation));
      }
    }
    return draw(operation);
  }

  public CallPlan draw(RemoteOperation operation) {
    if (throttleNext.remove(operation)) {
      return new CallPlan(CallFault.THROTTLE, latency(operation.service()));
    }
    for (CallFaultWindow window : calls) {
      if (applies(window, operation)) {
        return new CallPlan(window.mode(), nanos(window.mode(), operation));
      }
    }
    return new CallPlan(CallFault.NONE, latency(operation.service()));
  }

  private long nanos(CallFault mode, RemoteOperation operation) {
    return switch (mode) {
      case SLOW -> SimEnvironment.nanos(0.3 + 9.7 * scheduler.random().nextDouble());
      case SLOW_WITHIN_TIMEOUT -> SimEnvironment.nanos(0.3 + 2.6 * scheduler.random().nextDouble());
      case THROTTLE, SERVER_ERROR, CONNECTION_RESET, LOST_REQUEST, LOST_RESPONSE, NONE ->
          latency(operation.service());
    };
  }

  public boolean refusesEntry(RemoteOperation operation) {
    return entries.stream().anyMatch(window -> applies(window, operation));
  }

  private boolean applies(CallFaultWindow window, RemoteOperation operation) {
    return isOpen(window, operation) && scheduler.random().nextDouble() < window.p();
  }

  private boolean isOpen(CallFaultWindow window, RemoteOperation operation) {
    return window.from() <= scheduler.now()
        && scheduler.now() < window.to()
        && window.operations().contains(operation);
  }

  /** Sets the usual latency of SQS and DynamoDB calls, in place of each service's default. */
  public void awsLatency(int millis) {
    awsMillis = millis;
  }

  /** Keeps every call near its usual latency. */
  public void withoutLatencyTail() {
    tailFactor = 1;
  }

  /** Makes SQS and DynamoDB share one server, which also works on calls that have timed out. */
  public void awsCapacity(int callsPerSecond) {
    serviceNanos = SimEnvironment.nanos(1.0 / callsPerSecond);
  }

  public long latency(RemoteOperation.RemoteService service) {
    if (serviceNanos > 0 && service != RemoteOperation.RemoteService.KAFKA) {
      busyUntil = Math.max(busyUntil, scheduler.now()) + serviceNanos;
      return busyUntil - scheduler.now();
    }
    int millis =
        awsMillis > 0 && service != RemoteOperation.RemoteService.KAFKA
            ? awsMillis
            : service.millis();
    double factor = scheduler.random().nextDouble() < TAIL_PROBABILITY ? tailFactor : 1;
    return (long) (millis * NANOS_PER_MILLI * (0.5 + scheduler.random().nextDouble()) * factor);
  }
}
