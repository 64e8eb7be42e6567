package io.delayline.ops.recovery.context;

import io.delayline.app.TierFactory;
import io.delayline.config.Config;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.feature.tier.TierMetrics;
import io.delayline.model.DelayedMessage;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.TopicRetention;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.table.Table;
import io.delayline.order.DelayTopicLog;
import io.delayline.relay.checkpoint.ShardCountCache;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.delayline.runtime.RateLimitedLogger;
import io.delayline.runtime.Tuning;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What every step of one recovery works with.
 *
 * @param startedAt replaces the clock wherever the plan and its execution must agree
 * @param copy the restored copy, unless there is none or it is the installation's table
 * @param tableIsCopy whether the installation's table is itself a restored copy
 * @param queue opens the delay queue, which may not exist until the plan is confirmed
 */
public record RecoveryContext(
    SettingsTimeline settings,
    RecoveryOptions options,
    Instant startedAt,
    Optional<Table> copy,
    boolean tableIsCopy,
    Cluster cluster,
    RecoveryOffsets offsets,
    ObjectStore objects,
    Supplier<DelayQueue> queue,
    Host host) {
  /** Covers deliveries that were a little late, and a time of the damage that is a little off. */
  public static final Duration MARGIN = Duration.ofMinutes(5);

  /** The markers get an eighth of the heap, which is about a million of them for each GiB. */
  private static final int MARKER_HEAP_DIVISOR = 8;

  public Config config() {
    return settings.config();
  }

  public Instant damagedAt() {
    return options.damagedAt();
  }

  /** Messages that were due and written before this time count as delivered. */
  public Instant cutoff() {
    return damagedAt().minus(MARGIN);
  }

  /**
   * Messages that were due from this time on may still be in the queue, where they wait for intake.
   * They need their markers, although they count as delivered.
   */
  public Instant waitingFrom() {
    Config.CancelMode mode = config().cancellation().mode();
    return mode == Config.CancelMode.OFF
        ? cutoff()
        : cutoff().minus(config().cancellation().maxWait().orElse(config().parking().ttlGrace()));
  }

  public ClockSkewMonitor clock() {
    return new ClockSkewMonitor(host.wall(), host.nanos(), config().service().maxClockSkew());
  }

  public TierFactory tier(ShardCountCache shards) {
    var silent = new RateLimitedLogger(host.nanos(), _ -> {});
    var unread =
        new TierMetrics(
            new SimpleMeterRegistry(), LifecycleEventRecorder.NONE, silent, host.nanos());
    return new TierFactory(
        config(), objects, host, clock(), shards, unread, Tuning.MAX_SLICE_MEMORY);
  }

  public SliceSchedule sliceSchedule() {
    return new SliceSchedule(config().shortDelay().limits(), host.wall());
  }

  /** How long before its due time a message can enter the delay queue, unless it overflows. */
  public Duration queueRange() {
    return config().shortDelay().shortDelayMax().plus(config().shortDelay().lead());
  }

  /**
   * Returns whether the message was due or written at or after the cutoff. The time of writing
   * matters because a message can be written after its due time. A timestamp in the future is
   * ignored.
   */
  public boolean isAfterCutoff(DelayedMessage message) {
    Instant written = message.source().timestamp();
    return !message.due().isBefore(cutoff())
        || (!written.isBefore(cutoff()) && written.isBefore(startedAt));
  }

  public Instant now() {
    return host.wall().instant();
  }

  public void sleepUntil(Instant time) {
    try {
      if (time.isAfter(now())) {
        host.newSleeper().sleep(Duration.between(now(), time));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("The recovery was interrupted.", e);
    }
  }

  /**
   * For single messages, ask only {@link Withdrawals#isKnownCancelled}. A message whose cancel it
   * misses is restored, and a replica drops it at its due time. A cancelled occurrence is restored
   * to continue its series.
   */
  public Withdrawals withdrawals(Table table) {
    return Withdrawals.forMany(
        table, host.wall(), options.heapBytes() / MARKER_HEAP_DIVISOR, host::newSleeper);
  }

  public TopicRetention retention() {
    return new TopicRetention(cluster, host.wall());
  }

  /** Returns the time since which the delay topics have all records, if they have deleted any. */
  public Optional<Instant> oldestAfterDeletion() {
    return retention().oldestAfterDeletion(config().topics().delayTopics());
  }

  public int runningReplicas() {
    return cluster.members().addresses().size();
  }

  public SourceReader reader() {
    return new SourceReader(this, offsets::isSettled);
  }

  /**
   * Returns the logs that order the records after the recovery: those of the table, and for other
   * topics those of its copy. Without a copy, every record comes from the current log.
   */
  public List<DelayTopicLog> topicLogs(Optional<Table> table) {
    Stream<DelayTopicLog> restored =
        copy.map(RecoveryContext::topicLogsOf)
            .orElseGet(() ->
                config().topics().delayTopics().stream()
                    .map(topic ->
                        new DelayTopicLog(topic, DelayTopicLog.UNKNOWN_ID, Instant.EPOCH)));
    Map<String, DelayTopicLog> byTopic = new LinkedHashMap<>();
    Stream.concat(table.stream().flatMap(RecoveryContext::topicLogsOf), restored)
        .forEach(log -> byTopic.putIfAbsent(log.topic(), log));
    return List.copyOf(byTopic.values());
  }

  private static Stream<DelayTopicLog> topicLogsOf(Table table) {
    return table.stores().markerStore().readTopicLogs().stream();
  }

  /** Names the table, its copy and the delay topics. */
  public List<String> sources(Optional<Table> table) {
    return Stream.concat(
            Stream.concat(table.stream(), copy.stream())
                .map(each -> "table " + each.stores().name()),
            config().topics().delayTopics().stream().map(topic -> "topic " + topic))
        .toList();
  }

  public void requireNoReplicas(String reason) {
    int replicas = runningReplicas();
    if (replicas > 0) {
      throw new ConfigurationException(
          "This recovery needs all replicas stopped (running: %d), because %s. Stop them, keep auto scaling from starting new ones, and run the command again. A killed replica leaves the group after 10 s."
              .formatted(replicas, reason));
    }
  }

  /**
   * A copy of this time still has the rows of all messages that a lost delay queue held. By
   * default, it is 30 minutes before the damage.
   */
  public Instant restoreTo() {
    return cutoff().minus(config().shortDelay().shortDelayMax()).minus(MARGIN.multipliedBy(2));
  }
}
