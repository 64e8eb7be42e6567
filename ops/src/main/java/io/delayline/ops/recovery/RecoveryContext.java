package io.delayline.ops.recovery;

import io.delayline.app.TierFactory;
import io.delayline.checkpoint.ShardCountCache;
import io.delayline.config.Config;
import io.delayline.events.LifecycleEventRecorder;
import io.delayline.model.DelayedMessage;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.Host;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Tuning;
import io.delayline.tier.ObjectStore;
import io.delayline.tier.SliceSchedule;
import io.delayline.tier.TierMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * What every step of one recovery works with.
 *
 * @param startedAt replaces the clock wherever the plan and its execution must agree
 * @param copy the restored copy, unless there is none or it is the installation's table
 * @param tableIsCopy whether the installation's table is itself a restored copy
 */
public record RecoveryContext(
    ReplicaSettings settings,
    RecoveryOptions options,
    Instant startedAt,
    Optional<RecoveryTable> copy,
    boolean tableIsCopy,
    RecoveryKafka kafka,
    ObjectStore objects,
    Host host) {
  /** Covers deliveries that were a little late, and a time of the damage that is a little off. */
  static final Duration MARGIN = Duration.ofMinutes(5);

  Config config() {
    return settings.current();
  }

  Instant damagedAt() {
    return options.damagedAt();
  }

  /** Messages that were due and written before this time count as delivered. */
  Instant cutoff() {
    return damagedAt().minus(MARGIN);
  }

  ClockSkewMonitor clock() {
    return new ClockSkewMonitor(host.wall(), host.nanos(), config().service().maxClockSkew());
  }

  TierFactory tier(ShardCountCache shards) {
    var silent = new RateLimitedLogger(host.nanos(), _ -> {});
    var unread =
        new TierMetrics(
            new SimpleMeterRegistry(), LifecycleEventRecorder.NONE, silent, host.nanos());
    return new TierFactory(
        config(), objects, host, clock(), shards, unread, Tuning.MAX_SLICE_MEMORY);
  }

  SliceSchedule sliceSchedule() {
    return new SliceSchedule(config().shortDelay().limits(), host.wall());
  }

  /** How long before its due time a message can enter the delay queue, unless it overflows. */
  Duration queueRange() {
    return config().shortDelay().shortDelayMax().plus(config().shortDelay().lead());
  }

  /** Whether a surviving delay queue can have the message, if its row was promoted. */
  boolean isDueSoon(DelayedMessage message) {
    return message.due().isBefore(startedAt.plus(queueRange()));
  }

  /**
   * A copy of this time still has the rows of all messages that a lost delay queue held. By
   * default, it is 30 minutes before the damage.
   */
  Instant restoreTo() {
    return cutoff().minus(config().shortDelay().shortDelayMax()).minus(MARGIN.multipliedBy(2));
  }
}
