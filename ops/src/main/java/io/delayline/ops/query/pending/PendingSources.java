package io.delayline.ops.query.pending;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.config.Config;
import io.delayline.feature.tier.SliceSchedule;
import io.delayline.model.SourceRecord;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.settings.SettingsHistory;
import io.delayline.ops.fact.stored.BundleReader;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.recovery.RecoveryBucket;
import io.delayline.ops.source.table.TableMaintenance;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The places that a listing reads.
 *
 * @param config the replicas' settings
 * @param hasSlices whether the table can refer to the S3 tier
 * @param decoder decodes a delay topic record as the replicas did
 * @param kafka connects when it is called
 */
record PendingSources(
    Config config,
    DynamoStores table,
    TableMaintenance maintenance,
    BundleReader bundles,
    boolean hasSlices,
    Optional<PromotionProgress> progress,
    Withdrawals arrivals,
    Function<SourceRecord, DecodedRecord> decoder,
    Supplier<PendingKafka> kafka,
    InstantSource wall) {

  /** How far this machine's clock may differ from a replica's. */
  private static final Duration CLOCK_MARGIN = Duration.ofMinutes(1);

  static PendingSources of(DeploymentClient client) {
    SettingsHistory history = client.settingsHistory();
    List<Config> configs = new ArrayList<>(List.of(client.config()));
    configs.addAll(history.byStart().values());
    Config replicas = configs.getLast();
    return new PendingSources(
        replicas,
        client.table(),
        client.maintenance(client.table().name()),
        client.rows().bundles(),
        configs.stream().anyMatch(each -> each.tier().bucket().isPresent()),
        client.progress(),
        Withdrawals.forListing(
            client.asTable(), InstantSource.system(), replicas.parking().tickPeriod()),
        record -> history.decode(record).orElseGet(() -> client.decode(record)),
        () -> new ClusterForListing(client, replicas.topics().delayTopics()),
        InstantSource.system());
  }

  /** Returns sources that retry S3 for a minute or more, so that a long listing is not lost. */
  PendingSources withPatience() {
    var patient =
        new BundleReader(() -> new RecoveryBucket(bundles.objects().get(), Optional.empty()));
    return new PendingSources(
        config, table, maintenance, patient, hasSlices, progress, arrivals, decoder, kafka, wall);
  }

  SliceSchedule slices() {
    return new SliceSchedule(config.shortDelay().limits(), wall);
  }

  /** Returns how long before its due time a message can have entered SQS, unless it overflowed. */
  Duration queueRange() {
    return config
        .shortDelay()
        .shortDelayMax()
        .plus(config.shortDelay().lead())
        .plus(CLOCK_MARGIN)
        .plusSeconds(hasSlices ? slices().windowSeconds() : 0);
  }
}
