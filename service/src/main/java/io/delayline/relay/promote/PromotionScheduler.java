package io.delayline.relay.promote;

import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.promote.TickMessage.Assignment;
import io.delayline.relay.promote.TickMessage.Tick;
import io.delayline.runtime.ClockSkewMonitor;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/**
 * Handles a tick: raises the frontier, then sends one assignment per shard. Idempotent.
 *
 * @param shortDelayMax how far ahead of the period's start the frontier is raised
 * @param maxClockSkew how far a clock may lag a tick before the tick counts for the previous period
 */
public record PromotionScheduler(
    CheckpointStore checkpoints,
    TickQueue queue,
    ShardCountCache shards,
    InstantSource wallClock,
    ClockSkewMonitor skewMonitor,
    TickPeriod tickPeriod,
    Duration shortDelayMax,
    Duration maxClockSkew) {

  /**
   * Schedules the current period.
   *
   * @return false if the lease ended first; the tick is then received again
   * @throws ServiceUnavailableException if a call fails; the tick is then received again
   */
  boolean schedule(Tick tick, TickLease lease) {
    if (!lease.mayContinue()) {
      return false;
    }
    Frontier frontier =
        checkpoints
            .frontier()
            .orElseThrow(() ->
                new ServiceUnavailableException(
                    "The table has no frontier yet. A replica creates it within seconds; otherwise"
                        + " run delayline inspect --control."));
    shards.update(frontier);
    Instant period = periodOf(tick.tick());
    long second = period.plus(shortDelayMax).getEpochSecond();
    if (second > frontier.second()) {
      checkpoints.raiseFrontier(second);
    }
    for (int shard = 0; shard < frontier.shards(); shard++) {
      if (!lease.mayContinue()) {
        return false;
      }
      post(new Assignment(period, shard));
    }
    return true;
  }

  /**
   * The start of the period to schedule. A late tick counts for the current period. A future tick
   * is capped by both local and AWS time: the frontier is never lowered, and every row written
   * below it would be diverted to the delay queue.
   */
  private Instant periodOf(Instant tick) {
    Instant awsNow =
        skewMonitor
            .serverTime()
            .orElseThrow(() ->
                new ServiceUnavailableException(
                    "No AWS response has confirmed the local clock yet. If this persists, check"
                        + " that responses from SQS have a Date header."));
    Instant localNow = wallClock.instant();
    Instant now = localNow.isBefore(awsNow) ? localNow : awsNow;
    Instant current = tickPeriod.startOf(now);
    Instant latestPlausible = tickPeriod.startOf(now.plus(maxClockSkew));
    if (tick.isBefore(current)) {
      return current;
    }
    return tick.isAfter(latestPlausible) ? latestPlausible : tick;
  }

  private void post(Assignment assignment) {
    switch (queue.send(assignment.encode())) {
      case SendOutcome.Settled _ -> {}
      case SendOutcome.Retriable failure -> throw sendFailed(assignment, failure.cause());
      case SendOutcome.PermanentFailure failure ->
          throw sendFailed(assignment, failure.rejection().detail());
    }
  }

  private static ServiceUnavailableException sendFailed(Assignment assignment, String cause) {
    return new ServiceUnavailableException(
        "Sending the assignment of shard %d to the tick queue failed: %s"
            .formatted(assignment.shard(), cause));
  }
}
