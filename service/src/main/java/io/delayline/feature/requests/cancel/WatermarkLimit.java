package io.delayline.feature.requests.cancel;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.Watermarks;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * The highest values to which this replica may raise the cancel watermarks. A request for a later
 * second may have been written in time and still be unread, so the messages of that second wait.
 * The limit of each target only rises. Thread-safe.
 */
public final class WatermarkLimit {
  /** Bounds the item of the watermarks, which every cancel reads. It usually has under 1 KB. */
  private static final int MAX_NAME_CHARS = 16_000;

  private final InstantSource wall;
  private final Duration window;
  private final long startSecond;
  private final AtomicReference<Watermarks> limits = new AtomicReference<>(Watermarks.NONE);

  /** Creates a limit that holds back every second until it is raised. */
  public WatermarkLimit(InstantSource wall, Duration cancelWindow) {
    this.wall = wall;
    this.window = cancelWindow;
    this.startSecond = wall.instant().getEpochSecond();
  }

  /** Returns a limit that holds nothing back, so that the clock alone closes seconds. */
  public static WatermarkLimit none() {
    var none = new WatermarkLimit(InstantSource.fixed(Instant.EPOCH), Duration.ZERO);
    none.raiseTo(Long.MAX_VALUE);
    return none;
  }

  /** Allows all earlier epoch seconds to be closed for all targets. */
  public void raiseTo(long second) {
    raiseTo(Lane.ALL, second);
  }

  /** Allows all earlier epoch seconds to be closed in a lane, unless there are too many lanes. */
  public void raiseTo(Lane lane, long second) {
    limits.updateAndGet(before -> {
      Watermarks raised = before.raise(lane, second).withoutPassedLanes();
      boolean addsLane = raised.lanes().size() > before.lanes().size();
      return addsLane && nameChars(raised) > MAX_NAME_CHARS ? before : raised;
    });
  }

  private static int nameChars(Watermarks watermarks) {
    return watermarks.lanes().keySet().stream().mapToInt(lane -> lane.name().length()).sum();
  }

  /** Waiting for a second that another replica has closed is useless. */
  void follow(Watermarks stored) {
    limits.updateAndGet(before -> before.max(stored).withoutPassedLanes());
  }

  long of(Lane lane) {
    return current().of(lane);
  }

  /** Returns the lane in which a second can be closed, or {@link Lane#ALL} if there is none. */
  Lane laneFor(String target, long second) {
    return current().widestPast(target, second).orElse(Lane.ALL);
  }

  /** Returns whether intake may not have read all requests for a target and an epoch second. */
  boolean keepsOpen(String target, long second) {
    return second >= current().of(target);
  }

  /** Returns whether an epoch second must stay open although its cancel window has begun. */
  public boolean holdsBack(String target, long second) {
    return keepsOpen(target, second) && hasWindowBegun(second);
  }

  /** Returns whether an epoch second is held back for at least one target. */
  public boolean holdsBackAnyTarget(long second) {
    return second >= current().ofAll() && hasWindowBegun(second);
  }

  public boolean holdsBackAnySecond() {
    return hasWindowBegun(current().ofAll());
  }

  private boolean hasWindowBegun(long second) {
    return second <= wall.instant().plus(window).getEpochSecond();
  }

  /** Returns the widest lane, other than that of all targets, whose messages are on time. */
  public Optional<Lane> punctualLane() {
    long now = wall.instant().getEpochSecond();
    return current().lanes().entrySet().stream()
        .filter(lane -> lane.getValue() > now)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns how long the earliest open second has been overdue while this replica has run. */
  public Duration waited() {
    return waitedFor(current().ofAll());
  }

  public Duration waited(String target) {
    return waitedFor(current().of(target));
  }

  /** Like {@link #waited()}, for the targets that wait least. */
  public Duration shortestWait() {
    return waitedFor(current().highest());
  }

  /** Returns a test for the targets that have waited at least this long at the moment. */
  public Predicate<String> targetsWaitingFor(Duration time) {
    Watermarks then = current();
    long overdue = wall.instant().minus(time).getEpochSecond();
    return target -> Math.max(startSecond, then.of(target)) <= overdue;
  }

  private Duration waitedFor(long second) {
    long since = Math.max(startSecond, second);
    return Duration.ofSeconds(Math.max(0, wall.instant().getEpochSecond() - since));
  }

  private Watermarks current() {
    return limits.get();
  }
}
