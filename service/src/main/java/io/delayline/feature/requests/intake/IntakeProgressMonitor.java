package io.delayline.feature.requests.intake;

import io.delayline.feature.requests.cancel.CancelPolicy;
import io.delayline.feature.requests.cancel.WatermarkLimit;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.SourcePartition;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.LoopStep;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Sleeper;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises this replica's {@link WatermarkLimit} as the consumer group advances, and reports why
 * messages wait. It calls AWS only while the limit holds a second back.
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
  private static final int MAX_NAMED = 5;

  private final MessageSource source;
  private final MarkerStore markers;
  private final BooleanSupplier hasJustCommitted;
  private final WatermarkLimit limit;
  private final Duration maxClockSkew;
  private final Duration maxWait;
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
  private volatile boolean hasStarted;
  private volatile List<String> problems = List.of();

  /**
   * @param maxWait counts only while this replica runs, so that no outage of the replicas uses it
   *     up
   */
  public IntakeProgressMonitor(
      MessageSource source,
      MarkerStore markers,
      BooleanSupplier hasJustCommitted,
      WatermarkLimit limit,
      CancelPolicy policy,
      Duration maxWait,
      ClockSkewMonitor clock,
      Host host,
      Sleeper sleeper) {
    this.source = source;
    this.markers = markers;
    this.hasJustCommitted = hasJustCommitted;
    this.limit = limit;
    this.maxClockSkew = policy.maxClockSkew();
    this.maxWait = maxWait;
    this.clock = clock;
    this.host = host;
    this.sleeper = sleeper;
    this.warnings = new RateLimitedLogger(host.nanos(), log::warn);
    long now = host.nanos().getAsLong();
    Duration stuckAfter =
        Collections.max(List.of(STUCK_AFTER, source.session().plus(REBALANCE_TIME)));
    this.group = new GroupProgress(policy.guaranteedMargin(), stuckAfter, now);
    this.createdAtNanos = now;
    this.runningSinceNanos = now;
    this.iteratedAtNanos = now;
    this.watermarkReadAtNanos = now - INTERVAL.toNanos();
  }

  @Override
  public boolean runOnce() throws InterruptedException {
    Instant now = host.wall().instant();
    long nanos = host.nanos().getAsLong();
    if (clock.isTrusted()) {
      hasStarted = !isStarting() || !source.groupHasMembers();
      String cause = readProgress(now);
      boolean hasWaitedTooLong = applyMaxWait(now, nanos);
      if (limit.holdsBackAnySecond()) {
        followWatermark(nanos);
      }
      problems =
          Stream.concat(describeWait(cause, hasWaitedTooLong).stream(), describeStuck().stream())
              .toList();
    }
    boolean isBriefWait = limit.holdsBackAnySecond() && limit.waited().compareTo(BRIEF_WAIT) < 0;
    sleeper.sleep(isBriefWait ? INTERVAL_WHILE_WAITING : INTERVAL);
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
      limit.raiseTo(
          group.update(readings, start, host.nanos().getAsLong(), hasJustCommitted.getAsBoolean()));
      return group
          .slowest()
          .map(partition -> "Intake is furthest behind in " + name(partition))
          .orElse("Intake is behind");
    } catch (ServiceUnavailableException e) {
      return String.valueOf(e.getMessage()).replaceFirst("\\.$", "");
    }
  }

  private boolean applyMaxWait(Instant now, long nanos) {
    if (nanos - iteratedAtNanos > FROZEN_AFTER.toNanos()) {
      runningSinceNanos = nanos;
    }
    iteratedAtNanos = nanos;
    long expired = now.minus(maxWait).getEpochSecond();
    boolean applies = nanos - runningSinceNanos >= maxWait.toNanos() && limit.holdsBack(expired);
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
              limit.raiseTo(markers.readWatermark());
            } catch (ServiceUnavailableException e) {
              // The store's decorator reports the failure.
            } finally {
              isReadingWatermark.set(false);
            }
          });
    }
  }

  private Optional<String> describeWait(String cause, boolean hasWaitedTooLong) {
    Duration waited = limit.waited();
    if (waited.compareTo(REPORTED_WAIT) < 0 && !hasWaitedTooLong) {
      return Optional.empty();
    }
    String outlook =
        hasWaitedTooLong
            ? "They are delivered anyway after DELAYLINE_CANCEL_MAX_WAIT, so their cancels may"
                + " fail."
            : "They are delivered when intake has caught up, or after DELAYLINE_CANCEL_MAX_WAIT.";
    return report(
        "wait",
        "Messages that can be cancelled have been waiting for up to %d s, because their cancels may be unread. %s. %s Fix any other problem first, or add replicas."
            .formatted(waited.toSeconds(), cause, outlook));
  }

  private Optional<String> describeStuck() {
    List<SourcePartition> stuck = group.stuck();
    if (stuck.isEmpty()) {
      return Optional.empty();
    }
    return report(
        "stuck",
        "Intake is stuck in %s%s. Messages no longer wait for such a partition, so its cancels may fail. Look for an open transaction, an offline partition, or a dead-letter topic that is not writable."
            .formatted(
                stuck.stream()
                    .limit(MAX_NAMED)
                    .map(IntakeProgressMonitor::name)
                    .collect(Collectors.joining(", ")),
                stuck.size() > MAX_NAMED ? " and " + (stuck.size() - MAX_NAMED) + " more" : ""));
  }

  private Optional<String> report(String kind, String problem) {
    warnings.log(kind, problem);
    return Optional.of(problem);
  }

  private static String name(SourcePartition partition) {
    return partition.topic() + "-" + partition.partition();
  }

  /** Thread-safe. */
  public List<String> problems() {
    return problems;
  }
}
