package io.delayline.sim.harness.fault;

import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Decides the fault of each send to a target topic, from time windows with probabilities. */
public final class TargetFaultSchedule {
  public enum TargetFault {
    NONE,
    /** The send fails with a retriable error and appends nothing. */
    RETRIABLE,
    /** The record is appended, but the send times out. */
    LOST_RESPONSE,
    /** The record is not appended, and the send times out. */
    LOST_REQUEST,
    /** The target rejects the record permanently. */
    PERMANENT,
    /** The broker denies the send, as if Write permission had been revoked. */
    DENIED,
    /** The send succeeds after up to 1.3 s. */
    SLOW,
    /**
     * A quota lets each producer write {@link #THROTTLED_RATE} records a second. The others expire
     * unsent, except those in flight, which are written long after the delivery timeout.
     */
    THROTTLED
  }

  public static final int THROTTLED_RATE = 2;

  /** Every target. */
  public static final String ALL = "*";

  private record TargetFaultWindow(long from, long to, String target, TargetFault mode, double p) {}

  private final EventScheduler scheduler;
  private final List<TargetFaultWindow> windows = new ArrayList<>();
  private long sendNanos;

  public TargetFaultSchedule(EventScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * Applies the fault with probability {@code p} between two times, in seconds. Later windows take
   * precedence.
   */
  public void add(double from, double to, String target, TargetFault mode, double p) {
    windows.addFirst(
        new TargetFaultWindow(
            SimEnvironment.nanos(from), SimEnvironment.nanos(to), target, mode, p));
  }

  /** Returns each window of faults as an outage of its target, or of the cluster. */
  public Stream<Disruption> outages() {
    return windows.stream()
        .map(window ->
            new Disruption(
                window.target().equals(ALL)
                    ? Disruption.Cause.BROKER_OUTAGE
                    : Disruption.Cause.TARGET_OUTAGE,
                window.from() / 1e9,
                window.to() / 1e9));
  }

  /**
   * Returns the faults of the dead-letter topic if the target rejects all records. An occurrence
   * for such a target is finished only by its dead letter.
   */
  public List<Disruption> waitsForDeadLetters(String target) {
    boolean rejectsAll =
        windows.stream()
            .anyMatch(it -> it.target().equals(target) && it.mode() == TargetFault.PERMANENT);
    return windows.stream()
        .filter(it -> rejectsAll && it.target().equals(SimEnvironment.DEAD_LETTER_TOPIC))
        .map(it -> new Disruption(Disruption.Cause.TARGET_OUTAGE, it.from() / 1e9, it.to() / 1e9))
        .toList();
  }

  /** Whether a fault is meant for this target in particular. */
  public boolean hasFaults(String target) {
    return windows.stream().anyMatch(window -> window.target().equals(target));
  }

  /** Limits each replica to this many records per second. By default there is no limit. */
  public void limitSendRate(int perSecond) {
    sendNanos = SimEnvironment.nanos(1.0 / perSecond);
  }

  /** The time for which one record occupies a replica's producer. */
  public long sendNanos() {
    return sendNanos;
  }

  public TargetFault draw(String target) {
    for (TargetFaultWindow window : windows) {
      if (window.from() <= scheduler.now()
          && scheduler.now() < window.to()
          && (window.target().equals(ALL) || window.target().equals(target))
          && scheduler.random().nextDouble() < window.p()) {
        return window.mode();
      }
    }
    return TargetFault.NONE;
  }

  /** Returns when the quota that is in force is lifted, in simulated nanoseconds. */
  public long throttledUntil() {
    return windows.stream()
        .filter(
            window -> window.mode() == TargetFault.THROTTLED && window.from() <= scheduler.now())
        .mapToLong(TargetFaultWindow::to)
        .max()
        .orElseThrow();
  }

  /** Whether the whole cluster is unavailable. */
  public boolean clusterDown() {
    return windows.stream()
        .anyMatch(window ->
            window.target().equals(ALL)
                && window.mode() != TargetFault.SLOW
                && window.mode() != TargetFault.THROTTLED
                && window.from() <= scheduler.now()
                && scheduler.now() < window.to());
  }
}
