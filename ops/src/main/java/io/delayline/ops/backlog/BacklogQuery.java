package io.delayline.ops.backlog;

import io.delayline.adapter.kafka.admin.ConsumerGroupLag;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.feature.backlog.CancelForecast;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.ReplicaRules;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads a deployment's backlog counts and consumer lag. */
public record BacklogQuery(DeploymentClient client) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Sums pending records and bytes by due time. */
  public BacklogSummary summary(Instant now) {
    return BacklogSummary.of(minutesFrom(now), now);
  }

  private List<BacklogMinute> minutesFrom(Instant now) {
    return client.table().backlog().read(now.getEpochSecond(), Long.MAX_VALUE);
  }

  /** Returns the delay topic partitions that have lag, largest lag first. */
  public List<ConsumerGroupLag.PartitionLag> laggingPartitions() {
    var topics = client.config().topics();
    return ConsumerGroupLag.of(client.kafka(), client.groupId(), topics.delayTopics(), TIMEOUT)
        .stream()
        .filter(partition -> partition.lag() > 0)
        .sorted(Comparator.comparingLong(ConsumerGroupLag.PartitionLag::lag).reversed())
        .toList();
  }

  /**
   * Counts the records due in a range, reading at most one item per hour.
   *
   * @throws IllegalArgumentException unless the range has 1 to 1,500 steps of whole minutes
   */
  public DueHistogram histogram(Instant from, Instant to, Duration step) {
    return DueHistogram.read(client.table().backlog(), from, to, step, Instant.now());
  }

  /** Combines counts, promotion and consumer lag. A Kafka failure affects only the lag. */
  public BacklogReport report(Instant now) {
    List<BacklogMinute> minutes = minutesFrom(now);
    BacklogSummary summary = BacklogSummary.of(minutes, now);

    List<BacklogReport.LaggingPartition> lag = null;
    String lagError = null;
    try {
      lag = laggingPartitions().stream().map(BacklogReport.LaggingPartition::of).toList();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      lagError = e.getMessage();
    }
    return new BacklogReport(
        now,
        summary.amounts(),
        summary.last().orElse(null),
        client.progress().map(BacklogReport.PromotionLag::of).orElse(null),
        lag,
        lagError,
        cancelWarning(minutes, now).orElse(null),
        BacklogSummary.ACCURACY_NOTE);
  }

  /**
   * Reads the replicas' cancel mode only if the lower limit is exceeded. The rules are not closed,
   * because they hold nothing but this client's table.
   */
  private Optional<String> cancelWarning(List<BacklogMinute> minutes, Instant now) {
    return CancelForecast.SINGLE_MARKERS
        .warning(minutes, now)
        .flatMap(_ ->
            ReplicaRules.read(client).client().config().cancelForecast().warning(minutes, now));
  }
}
