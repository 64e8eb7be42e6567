package io.delayline.feature.requests.watermark;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.model.SourcePartition;
import io.delayline.model.TopicPatterns;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiPredicate;

/**
 * The highest values to which this replica may raise the cancel watermarks. A request for a later
 * second may have been written in time and still be unread, so the messages of that second wait.
 * The limit of each target only rises. Thread-safe.
 */
public final class WatermarkLimit {
  /**
   * Keeps the item of the watermarks, which every cancel reads, within one read unit of 4 KB. The
   * rest is for its key, and for lanes that are about to be removed.
   */
  private static final int MAX_LANE_BYTES = 3_700;

  /** Beyond this, new lanes get shorter names, so that room remains for later ones. */
  private static final int MAX_EXACT_LANE_BYTES = 2_800;

  /** The attribute's prefix and value. */
  private static final int BYTES_BESIDE_NAME = 16;

  private final InstantSource wall;
  private final Duration window;
  private final long startSecond;
  private final AtomicReference<Watermarks> limits = new AtomicReference<>(Watermarks.NONE);
  private final HeldPartitions partitions = new HeldPartitions(limits::get);

  private volatile Instant awaitedUntil = Instant.MIN;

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

  /** Returns the partitions whose messages wait although their seconds may be closed. */
  public HeldPartitions partitions() {
    return partitions;
  }

  /** Call this before raising a limit to this epoch second regardless of a stuck partition. */
  public void skipUpTo(long second) {
    limits.updateAndGet(before -> before.skipUpTo(second));
  }

  public long skippedBefore() {
    return current().skippedBefore();
  }

  /** Allows all earlier epoch seconds to be closed for all targets. */
  public void raiseTo(long second) {
    raiseTo(Lane.ALL, second);
  }

  /**
   * Allows all earlier epoch seconds to be closed in a lane. If the lane does not fit into the
   * item, this raises one with a shorter name and fewer targets, or none.
   */
  public void raiseTo(Lane lane, long second) {
    limits.updateAndGet(before -> {
      int used = bytesOf(before);
      Watermarks raised = before.raise(lane, second).withoutPassedLanes();
      if (bytesOf(raised) <= Math.max(used, MAX_EXACT_LANE_BYTES)) {
        return raised;
      }
      return lane.shorterForms()
          .filter(each ->
              before.lanes().containsKey(each) || bytesOf(each) <= (MAX_LANE_BYTES - used) / 2)
          .findFirst()
          .map(each -> before.raise(each, second).withoutPassedLanes())
          .orElse(before);
    });
  }

  private static int bytesOf(Watermarks watermarks) {
    return watermarks.lanes().keySet().stream().mapToInt(WatermarkLimit::bytesOf).sum();
  }

  private static int bytesOf(Lane lane) {
    return lane.name().length() + BYTES_BESIDE_NAME;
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
  public boolean keepsOpen(String target, long second) {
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

  /** Notes that a due message waits for the limit of a second whose window has not begun. */
  public void awaitFor(Duration time) {
    awaitedUntil = wall.instant().plus(time);
  }

  public boolean isAwaited() {
    return wall.instant().isBefore(awaitedUntil);
  }

  /** Returns the widest lane, other than that of all targets, whose messages are on time. */
  public Optional<Lane> punctualLane() {
    long now = wall.instant().getEpochSecond();
    return current().lanes().entrySet().stream()
        .filter(lane -> lane.getValue() > now)
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** Returns globs of the targets whose messages are overdue, or {@code *} if all are. */
  public List<String> waitingTargets() {
    return waited().isZero()
        ? List.of()
        : punctualLane().map(Lane::excepted).orElse(TopicPatterns.ALL).globs();
  }

  /** Returns the earliest epoch second that must stay open for any target. */
  public long firstOpenSecond() {
    return current().ofAll();
  }

  /** Returns how long the earliest open second has been overdue while this replica has run. */
  public Duration waited() {
    return waitedFor(current().ofAll());
  }

  public Duration waited(String target) {
    return waitedFor(current().of(target));
  }

  /** Like {@link #waited()}, for the messages that a stuck partition holds. */
  public Duration waited(SourcePartition partition) {
    return waitedFor(partitions.firstHeldSecond(partition));
  }

  /** Like {@link #waited()}, for the targets that wait least. */
  public Duration shortestWait() {
    return waitedFor(current().highest());
  }

  /** Returns a test for the targets and partitions that have now waited at least this long. */
  public BiPredicate<String, SourcePartition> waitingFor(Duration time) {
    Watermarks then = current();
    long overdue = wall.instant().minus(time).getEpochSecond();
    Set<SourcePartition> held = partitions.holding(overdue);
    return (target, partition) ->
        Math.max(startSecond, then.of(target)) <= overdue || held.contains(partition);
  }

  private Duration waitedFor(long second) {
    long since = Math.max(startSecond, second);
    return Duration.ofSeconds(Math.max(0, wall.instant().getEpochSecond() - since));
  }

  private Watermarks current() {
    return limits.get();
  }
}
