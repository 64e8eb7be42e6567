package io.delayline.feature.requests.progress;

import io.delayline.feature.requests.marker.Watermarks;
import io.delayline.feature.requests.watermark.CancelPolicy;
import io.delayline.feature.requests.watermark.CancelWatermark;
import io.delayline.feature.requests.watermark.WatermarkLimit;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.intake.MessageSource;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises this replica's {@link WatermarkLimit} as the consumer group advances, and reports why
 * messages wait. It calls AWS only during and just after a lag.
 */
public final class IntakeProgressMonitor implements LoopStep {
  private static final Logger log = LoggerFactory.getLogger(IntakeProgressMonitor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(2);
  private static final Duration INTERVAL_WHILE_WAITING = Duration.ofMillis(250);

  /** Covers the wait for a failover, whose end must be noticed quickly. */
  private static final Duration BRIEF_WAIT = Duration.ofSeconds(30);

  /** Keeps the messages of the other partitions less than a minute late, even on a new replica. */
  private static final Duration STUCK_AFTER = Duration.ofSeconds(50);

  /** With a long session timeout, a crashed replica's partitions get this much more time. */
  private static final Duration REBALANCE_TIME = Duration.ofSeconds(30);

  /** A longer iteration shows that the process was frozen. */
  private static final Duration FROZEN_AFTER = Duration.ofSeconds(30);

  /** A group without lag commits a record within about two seconds. */
  private static final Duration MAX_START_TIME = Duration.ofSeconds(5);

  private static final Duration REPORTED_WAIT = Duration.ofSeconds(10);

  private final MessageSource source;
  private final CancelWatermark watermark;
  private final TableAccess table;
  private final BooleanSupplier hasJustCommitted;
  private final WatermarkLimit limit;
  private final TransactionWaits transactionWaits;
  private final Duration maxClockSkew;
  private final Optional<Duration> maxWait;
  private final ClockSkewMonitor clock;
  private final Host host;
  private final Sleeper sleeper;
  private final GroupProgress group;
  private final RateLimitedLogger warnings;
  private final AtomicBoolean isReadingWatermark = new AtomicBoolean();
  private final long createdAtNanos;
  private long runningSinceNanos;
  private long iteratedAtNanos;
  private long watermarkReadAtNanos;
  private long membersCheckedAtNanos;
  private boolean membersSupportLanes;
  private volatile boolean hasStarted;
  private volatile List<String> problems = List.of();
  private volatile List<String> notices = List.of();

  /**
   * @param maxWait counts only while this replica runs, so that no outage of the replicas uses it
   *     up
   */
  public IntakeProgressMonitor(
      MessageSource source,
      CancelWatermark watermark,
      TableAccess table,
      BooleanSupplier hasJustCommitted,
      WatermarkLimit limit,
      TransactionWaits transactionWaits,
      CancelPolicy policy,
      Optional<Duration> maxWait,
      Map<String, TopicPatterns> topicTargets,
      ClockSkewMonitor clock,
      Host host,
      Sleeper sleeper) {
    this.source = source;
    this.watermark = watermark;
    this.table = table;
    this.hasJustCommitted = hasJustCommitted;
    this.limit = limit;
    this.transactionWaits = transactionWaits;
    this.maxClockSkew = policy.maxClockSkew();
    this.maxWait = maxWait;
    this.clock = clock;
    this.host = host;
    this.sleeper = sleeper;
    this.warnings = new RateLimitedLogger(host.nanos(), log::warn);
    long now = host.nanos().getAsLong();
    Duration stuckAfter =
        Collections.max(List.of(STUCK_AFTER, source.session().plus(REBALANCE_TIME)));
    this.group = new GroupProgress(policy.guaranteedMargin(), stuckAfter, topicTargets, now);
    this.createdAtNanos = now;
    this.runningSinceNanos = now;
    this.iteratedAtNanos = now;
    this.watermarkReadAtNanos = now - INTERVAL.toNanos();
    this.membersCheckedAtNanos = watermarkReadAtNanos;
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    Instant now = host.wall().instant();
    long nanos = host.nanos().getAsLong();
    if (clock.isTrusted()) {
      hasStarted = !isStarting() || source.groupSize() == 0;
      String cause = readProgress(now);
      boolean hasWaitedTooLong = applyMaxWait(now, nanos);
      if (limit.holdsBackAnySecond() || table.needsReads() || watermark.hasPassedLanes()) {
        followWatermark(nanos);
      }
      if (table.isCutOff() && source.groupSize() == 0) {
        table.rejoin(); // Messages without ids need no table.
      }
      List<TopicPatterns> normallyWaiting = hasWaitedTooLong ? List.of() : normallyWaiting(now);
      transactionWaits.update(normallyWaiting, limit.firstOpenSecond(), nanos);
      Optional<String> wait = describeWait(cause, hasWaitedTooLong);
      notices = wait.filter(_ -> !normallyWaiting.isEmpty()).stream().toList();
      problems = findProblems(wait.filter(_ -> normallyWaiting.isEmpty()));
    }
    boolean isBriefWait = limit.holdsBackAnySecond() && limit.waited().compareTo(BRIEF_WAIT) < 0;
    sleeper.sleep(isBriefWait || limit.isAwaited() ? INTERVAL_WHILE_WAITING : INTERVAL);
    return true;
  }

  /**
   * Returns whether this new replica should leave the partitions to the other members for now. It
   * can close no second until the group has passed its first reading. The running members commit
   * those offsets quickly, whereas a replica whose code is not compiled yet can take many seconds.
   * Thread-safe.
   */
  public boolean isStarting() {
    return !hasStarted
        && limit.holdsBackAnySecond()
        && host.nanos().getAsLong() - createdAtNanos < MAX_START_TIME.toNanos();
  }

  /** Returns what keeps the limit from rising further. */
  private String readProgress(Instant now) {
    // The clock may be fast by the tolerated skew, or by more until AWS's responses prove it.
    Instant start = clock.capped(now).minus(maxClockSkew);
    try {
      var readings = source.readGroupProgress();
      table.update(readings.values());
      Watermarks closable =
          group.update(readings, start, host.nanos().getAsLong(), hasJustCommitted.getAsBoolean());
      if (limit.isAwaited()) {
        closable = closable.max(group.laneWithoutLag()).withoutPassedLanes();
      }
      limit.partitions().update(group.byPartition());
      if (!group.stuck().isEmpty()) {
        limit.skipUpTo(closable.highest());
      }
      limit.raiseTo(closable.ofAll());
      String cause =
          group
              .slowest()
              .map(laggard -> WaitProblems.cause(laggard, group.hasList(laggard.partition())))
              .orElse("Intake is behind.");
      if (!closable.lanes().isEmpty() && !membersSupportLanes()) {
        return cause + " " + WaitProblems.MIXED_GROUP;
      }
      closable.lanes().forEach(limit::raiseTo);
      return cause;
    } catch (ServiceUnavailableException e) {
      return String.valueOf(e.getMessage()).replaceFirst("\\.?$", ".");
    }
  }

  /** A member that ignores lanes would report a delivered message as cancelled. */
  private boolean membersSupportLanes() {
    long nanos = host.nanos().getAsLong();
    if (nanos - membersCheckedAtNanos >= INTERVAL.toNanos()) {
      membersCheckedAtNanos = nanos;
      membersSupportLanes = source.membersSupportLanes();
    }
    return membersSupportLanes;
  }

  private boolean applyMaxWait(Instant now, long nanos) {
    if (nanos - iteratedAtNanos > FROZEN_AFTER.toNanos()) {
      runningSinceNanos = nanos;
    }
    iteratedAtNanos = nanos;
    if (maxWait.filter(max -> nanos - runningSinceNanos >= max.toNanos()).isEmpty()) {
      return false;
    }
    long expired = now.minus(maxWait.get()).getEpochSecond();
    limit.partitions().release(expired);
    boolean applies = limit.holdsBackAnyTarget(expired);
    if (applies) {
      limit.raiseTo(expired);
    }
    return applies;
  }

  /** Waiting for a closed second is useless, and a replica with older readings closes sooner. */
  private void followWatermark(long nanos) {
    if (nanos - watermarkReadAtNanos >= INTERVAL.toNanos() && !isReadingWatermark.getAndSet(true)) {
      watermarkReadAtNanos = nanos;
      host.urgentThreads()
          .execute(() -> {
            try {
              watermark.read();
              table.onRead();
              watermark.removePassedLanes();
            } catch (ServiceUnavailableException e) {
              // The store's decorator reports the failure.
            } finally {
              isReadingWatermark.set(false);
            }
          });
    }
  }

  /**
   * Returns the targets that wait for the next commit of a transactional producer with its own
   * delay topic. Returns none if that commit is overdue, or if anything else makes messages wait.
   */
  private List<TopicPatterns> normallyWaiting(Instant now) {
    return limit.waited().compareTo(MessageSource.LONG_TRANSACTION) < 0
            && limit.shortestWait().compareTo(REPORTED_WAIT) < 0
        ? group.listsBehindTransactions(now.minus(REPORTED_WAIT).getEpochSecond())
        : List.of();
  }

  private Optional<String> describeWait(String cause, boolean hasWaitedTooLong) {
    Duration waited = limit.waited();
    return waited.compareTo(REPORTED_WAIT) >= 0 || hasWaitedTooLong
        ? Optional.of(WaitProblems.waiting(waited, limit.punctualLane(), cause, hasWaitedTooLong))
        : Optional.empty();
  }

  private List<String> findProblems(Optional<String> wait) {
    Map<String, String> byKind = new LinkedHashMap<>();
    wait.ifPresent(text -> byKind.put("wait", text));
    List<SourcePartition> stuck = group.stuck();
    if (!stuck.isEmpty()) {
      byKind.put("stuck", WaitProblems.stuck(stuck));
    }
    if (table.isCutOff()) {
      byKind.put("cut off", WaitProblems.CUT_OFF);
    }
    byKind.forEach(warnings::log);
    return List.copyOf(byKind.values());
  }

  /** Thread-safe. */
  public List<String> problems() {
    return problems;
  }

  /** Describes a wait that needs no operator. Thread-safe. */
  public List<String> notices() {
    return notices;
  }
}
