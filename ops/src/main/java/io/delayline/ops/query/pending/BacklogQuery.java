package io.delayline.ops.query.pending;

import io.delayline.config.Config;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.feature.backlog.BurstForecast;
import io.delayline.feature.backlog.CancelForecast;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** Reads a deployment's backlog counts and consumer lag. */
public record BacklogQuery(
    Table table, Cluster cluster, Config config, PendingCounter counter, InstantSource wall) {
  private static final Duration FORECAST_RANGE = Duration.ofDays(31);

  /** Sums pending records and bytes by due time. */
  public BacklogSummary summary(Instant now) {
    return BacklogSummary.of(minutesFrom(now), now);
  }

  private List<BacklogMinute> minutesFrom(Instant now) {
    return minutes(now.getEpochSecond(), Long.MAX_VALUE);
  }

  private List<BacklogMinute> minutes(long from, long to) {
    return table.stores().backlog().read(from, to);
  }

  /** Returns whether any record is counted in a minute that ends after this time. */
  public boolean hasRecordsAfter(Instant time) {
    return summary(time).last().isPresent();
  }

  /** Returns the delay topic partitions that have unsettled records, largest lag first. */
  public List<BacklogReport.LaggingPartition> laggingPartitions() {
    GroupOffsets offsets = GroupOffsets.read(cluster, config.topics().delayTopics());
    return offsets.ranges().values().stream()
        .filter(range -> offsets.lag(range) > 0)
        .map(range -> BacklogReport.LaggingPartition.of(offsets, range))
        .sorted(Comparator.comparingLong(BacklogReport.LaggingPartition::offsets).reversed())
        .toList();
  }

  /**
   * Finds the minutes of the next month that so many replicas cannot deliver on time.
   *
   * @param replicaRate the messages that one replica delivers in a second
   */
  public BurstForecast bursts(int replicas, int replicaRate) {
    Instant now = wall.instant();
    long end = now.plus(FORECAST_RANGE).getEpochSecond();
    return BurstForecast.of(minutes(now.getEpochSecond(), end), now, replicas, replicaRate);
  }

  /**
   * Counts the records due in a range, reading at most one item per hour.
   *
   * @throws IllegalArgumentException unless the range has 1 to 1,500 steps of whole minutes
   */
  public DueHistogram histogram(Instant from, Instant to, Duration step) {
    return DueHistogram.read(this::minutes, from, to, step, wall.instant())
        .withSeries(hasSeries(Optional.empty()));
  }

  private boolean hasSeries(Optional<String> topic) {
    return !table.stores().idIndex().list(topic, Optional.empty(), 1).isEmpty();
  }

  /** Like the other method, for one target. The counts have no targets, so it reads messages. */
  public DueHistogram histogram(Instant from, Instant to, Duration step, String topic) {
    Instant now = wall.instant();
    List<String> warnings = new ArrayList<>();
    BiFunction<Long, Long, List<BacklogMinute>> search =
        (first, end) -> {
          Instant start = Instant.ofEpochSecond(Math.max(first, now.getEpochSecond()));
          var filter = new PendingFilter(start, Instant.ofEpochSecond(end), topic, null);
          var counts = counter.byMinute(filter);
          warnings.addAll(counts.notes());
          return counts.minutes();
        };
    return DueHistogram.read(search, from, to, step, now)
        .searched(warnings)
        .withSeries(hasSeries(Optional.of(topic)));
  }

  /**
   * Combines counts, overdue messages, promotion and consumer lag. A Kafka failure affects only the
   * lag and the overdue messages.
   *
   * @param queueLateness returns a value if the delay queue shows that deliveries are late
   */
  public BacklogReport report(Instant now, Supplier<Optional<Duration>> queueLateness) {
    List<BacklogMinute> minutes = minutesFrom(now);
    BacklogSummary summary = BacklogSummary.of(minutes, now);

    List<BacklogReport.LaggingPartition> lag = null;
    String lagError = null;
    try {
      lag = laggingPartitions();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      lagError = e.getMessage();
    }
    Optional<PromotionProgress> progress = PromotionProgress.read(table.checkpoints(), config, now);
    Optional<Duration> lateness = queueLateness.get();
    boolean mayBeStalled =
        (lag != null && lag.stream().anyMatch(partition -> partition.offsets() > 0))
            || progress
                .filter(it ->
                    it.stallWarning().isPresent() || it.promotedBefore() < now.getEpochSecond())
                .isPresent();
    OverdueMessages overdue =
        lagError == null && (mayBeStalled || lateness.isPresent())
            ? counter.overdue(null, lateness)
            : OverdueMessages.NONE;
    return new BacklogReport(
        now,
        summary.remaining() + overdue.messages(),
        overdue,
        summary.amounts(),
        summary.last().orElse(null),
        progress.map(BacklogReport.PromotionLag::of).orElse(null),
        lag,
        lagError,
        CancelForecast.warning(minutes, now).orElse(null),
        summary
            .last()
            .flatMap(_ -> purgeNote(KnownPurges.read(table.stores().purges()::read)))
            .orElse(null),
        BacklogSummary.ACCURACY_NOTE);
  }

  /** The counts have no targets or timestamps, so a purge cannot be subtracted from them. */
  static Optional<String> purgeNote(KnownPurges purges) {
    List<PurgeRule> rules = purges.rules().rules();
    if (rules.isEmpty()) {
      return purges.note();
    }
    PurgeRule latest = Collections.max(rules, Comparator.comparing(PurgeRule::createdAt));
    return Optional.of(
        "'remaining' includes any messages that purge %s of %s%s will drop."
            .formatted(
                latest.id(),
                latest.target(),
                rules.size() == 1 ? "" : " and %d more".formatted(rules.size() - 1)));
  }
}
