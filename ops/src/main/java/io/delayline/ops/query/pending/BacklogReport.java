package io.delayline.ops.query.pending;

import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.fact.topic.GroupOffsets;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.PartitionRange;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is waiting in a deployment.
 *
 * @param total the remaining records of all due times, and the overdue messages
 * @param lastDue the last minute with a count
 * @param promotion null before any replica has run
 * @param lag the delay topic partitions that have lag, largest first; null if Kafka failed
 * @param lagError why {@code lag} is null
 * @param cancelWarning names the first minute that has a second with too many cancels
 * @param purgeNote names the purges whose messages the counts may include
 */
public record BacklogReport(
    Instant asOf,
    long total,
    OverdueMessages overdue,
    List<BacklogSummary.BucketTotal> waiting,
    @Nullable Instant lastDue,
    @Nullable PromotionLag promotion,
    @Nullable List<LaggingPartition> lag,
    @Nullable String lagError,
    @Nullable String cancelWarning,
    @Nullable String purgeNote,
    String exactness) {

  /** The position of the slowest shard. */
  public record PromotionLag(Instant promotedBefore, long lagSeconds, @Nullable String warning) {
    static PromotionLag of(PromotionProgress progress) {
      return new PromotionLag(
          Instant.ofEpochSecond(progress.promotedBefore()),
          progress.maxLagSeconds(),
          progress.stallWarning().orElse(null));
    }
  }

  /**
   * A partition's unsettled offsets, and its committed offset if it has one.
   *
   * @param offsets those that the replicas can read
   * @param behindTransactions those that they cannot read until a transaction ends
   */
  public record LaggingPartition(
      String topic,
      int partition,
      long offsets,
      long behindTransactions,
      @Nullable Long committed) {
    static LaggingPartition of(GroupOffsets group, PartitionRange range) {
      long hidden = Math.min(group.lag(range), range.end() - range.stableEnd());
      GroupCommit commit = group.commits().get(range.partition());
      return new LaggingPartition(
          range.partition().topic(),
          range.partition().partition(),
          group.lag(range) - hidden,
          hidden,
          commit == null ? null : commit.offsets().next());
    }
  }
}
