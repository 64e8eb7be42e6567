package io.delayline.sim.harness.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A discrete-event scheduler with one clock, one event queue and one random source. It runs one
 * simulated thread at a time, until that thread blocks, so a seed always produces the same run. Run
 * it on a virtual thread, where a switch costs less than a microsecond.
 */
public final class EventScheduler {
  /** A full minute, so that ticks fall on round times. */
  public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  /** The maximum delay before a runnable thread runs. */
  private static final int DISPATCH_NANOS = 100_000;

  /** More events at one instant indicate a busy loop. */
  private static final int MAX_EVENTS_PER_INSTANT = 200_000;

  private record ScheduledEvent(long at, int tie, long order, Runnable action)
      implements Comparable<ScheduledEvent> {
    @Override
    public int compareTo(ScheduledEvent other) {
      int byTime = Long.compare(at, other.at);
      int byTie = byTime == 0 ? Integer.compare(tie, other.tie) : byTime;
      return byTie == 0 ? Long.compare(order, other.order) : byTie;
    }
  }

  private final PriorityQueue<ScheduledEvent> events = new PriorityQueue<>();
  private final Random random;
  private @Nullable Thread schedulerThread;
  private @Nullable SimThread running;
  private volatile boolean yielded;
  private @Nullable Throwable failure;
  private long now;
  private long scheduled;
  private long eventsAtThisInstant;

  public EventScheduler(long seed) {
    this.random = new Random(seed);
  }

  /** Nanoseconds since the start. */
  public long now() {
    return now;
  }

  /** True time, which no replica can see. */
  public Instant instant() {
    return START.plusNanos(now);
  }

  public Random random() {
    return random;
  }

  /** Schedules an action. A past time means now. */
  public void at(long when, Runnable action) {
    scheduled++;
    events.add(new ScheduledEvent(Math.max(when, now), random.nextInt(), scheduled, action));
  }

  public void after(Duration delay, Runnable action) {
    at(now + delay.toNanos(), action);
  }

  /** Returns the current time plus a random dispatch delay. */
  long soon() {
    return now + 1 + random.nextInt(DISPATCH_NANOS);
  }

  /** Processes all events up to the given time. */
  public void run(long until) {
    schedulerThread = Thread.currentThread();
    while (!events.isEmpty() && events.element().at() <= until) {
      ScheduledEvent event = events.remove();
      eventsAtThisInstant = event.at() == now ? eventsAtThisInstant + 1 : 0;
      if (eventsAtThisInstant > MAX_EVENTS_PER_INSTANT) {
        throw new IllegalStateException("simulated time does not advance at " + instant());
      }
      now = event.at();
      event.action().run();
    }
    now = Math.max(now, until);
  }

  /** Runs a thread until it blocks again. */
  void runUntilBlocked(SimThread thread) {
    running = thread;
    yielded = false;
    thread.resume();
    while (!yielded) {
      LockSupport.park(this);
    }
    running = null;
    Throwable error = failure;
    if (error != null) {
      throw new IllegalStateException(
          "the simulation failed at " + instant() + ": " + error, error);
    }
  }

  /** Called by the running thread when it blocks or ends. */
  void yieldControl() {
    yielded = true;
    LockSupport.unpark(schedulerThread);
  }

  public SimThread running() {
    SimThread thread = running;
    if (thread == null) {
      throw new IllegalStateException("blocking call outside a simulated thread");
    }
    return thread;
  }

  /** The running thread, if any, for diagnosing a hang. */
  @Nullable SimThread current() {
    return running;
  }

  /** Aborts the run because of an error that no injected fault explains. */
  public void fail(Throwable reason) {
    if (failure == null) {
      failure = reason;
    }
  }
}
