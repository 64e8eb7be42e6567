package io.delayline.ops.query.pending;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.config.Config;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The places that one listing reads.
 *
 * @param hasSlices whether the table can refer to the S3 tier
 */
public record PendingSources(
    Table table,
    Cluster cluster,
    Host host,
    SettingsTimeline settings,
    boolean hasSlices,
    Optional<PromotionProgress> progress,
    Withdrawals withdrawals) {
  /** How far this machine's clock may differ from a replica's. */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  /** Reads the replicas' settings and the checkpoint. Kafka is not called yet. */
  public static PendingSources read(Table table, Cluster cluster, CommandSettings own, Host host) {
    SettingsTimeline settings = SettingsTimeline.require(table, own);
    return new PendingSources(
        table,
        cluster,
        host,
        settings,
        settings.all().anyMatch(each -> each.tier().bucket().isPresent()),
        PromotionProgress.read(table.checkpoints(), own.config(), host.wall().instant()),
        Withdrawals.forListing(table, host.wall(), settings.latest().parking().tickPeriod()));
  }

  /** Returns the replicas' settings. */
  Config config() {
    return settings.latest();
  }

  DynamoStores stores() {
    return table.stores();
  }

  InstantSource wall() {
    return host.wall();
  }

  SliceSchedule slices() {
    return new SliceSchedule(config().shortDelay().limits(), wall());
  }

  /** Returns how long before its due time a message can have entered SQS, unless it overflowed. */
  Duration queueRange() {
    return config()
        .shortDelay()
        .shortDelayMax()
        .plus(config().shortDelay().lead())
        .plus(CLOCK_MARGIN)
        .plusSeconds(hasSlices ? slices().windowSeconds() : 0);
  }
}
