package io.delayline.ops.query.overview;

import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.ops.source.QueueDepth;
import io.delayline.runtime.AwsPrices;
import io.delayline.runtime.MeterNames;
import io.delayline.telemetry.CostBreakdown;
import io.delayline.telemetry.CostCalculator;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The state of an installation.
 *
 * @param rates averages over the last minute; null until a replica has responded twice
 */
public record InstallationOverview(
    HealthVerdict health,
    Services services,
    ReplicaRateHistory.@Nullable Rates rates,
    List<ReplicaRateHistory.Point> history,
    ValueOrError<List<ReplicaSample>> replicas,
    Cost cost) {

  /** The findings under which messages can be overdue. */
  private static final Set<String> DELAYING =
      Set.of("not-ready", "late", "cancel-wait", "kafka-lag", "promotion-behind");

  /** Returns how late deliveries are as far as it is known, or empty if nothing suggests it. */
  Optional<Duration> lateness() {
    List<ReplicaSample> samples = replicas.optional().orElse(List.of());
    Double slowest = ReplicaSample.Lateness.worstOf(samples).max();
    Duration reported =
        samples.stream()
            .flatMap(sample -> sample.status().optional().stream())
            .map(status -> Duration.ofSeconds(status.cancelWaitSeconds()))
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO)
            .plusMillis(slowest == null ? 0 : slowest.longValue());
    boolean hasFinding =
        health.reasons().stream().anyMatch(reason -> DELAYING.contains(reason.runbook()));
    return Stream.concat(
            services.queue().optional().flatMap(QueueDepth::lateness).stream(),
            Stream.of(reported).filter(_ -> hasFinding))
        .max(Comparator.naturalOrder());
  }

  /**
   * What Kafka, DynamoDB and SQS report, independently of the replicas and of each other.
   *
   * @param consumerLag records in the delay topics beyond the committed offsets
   */
  record Services(
      ValueOrError<Long> consumerLag,
      ValueOrError<Promotion> promotion,
      ValueOrError<QueueDepth> queue,
      ValueOrError<QueueDepth> burstQueue,
      ValueOrError<Backlog> backlog) {}

  record Promotion(long lagSeconds, int shards) {}

  /**
   * Approximate counts of waiting records.
   *
   * @param remaining the records of all due times that are neither cancelled nor moved
   * @param waiting by the labels of {@link BacklogSummary}
   * @param cancelled those of the waiting records that are cancelled or moved
   */
  record Backlog(
      Instant asOf,
      long remaining,
      Map<String, Long> waiting,
      Map<String, Long> cancelled,
      @Nullable Instant lastDue) {
    static Backlog of(BacklogSummary summary) {
      Map<String, Long> waiting = new LinkedHashMap<>();
      Map<String, Long> cancelled = new LinkedHashMap<>();
      for (BacklogSummary.BucketTotal total : summary.amounts()) {
        waiting.put(total.due(), total.records());
        cancelled.put(total.due(), total.cancelled());
      }
      return new Backlog(
          summary.asOf(), summary.remaining(), waiting, cancelled, summary.last().orElse(null));
    }
  }

  /** The cost of AWS requests in USD. Each figure is null until it can be measured. */
  record Cost(
      @Nullable Double shortPerMillion,
      @Nullable Double parkedPerMillion,
      @Nullable Double indexPerMillion,
      @Nullable Double perMonth) {
    /** AWS bills a month as 730 hours. */
    private static final long SECONDS_PER_MONTH = 730 * 3600;

    static Cost of(
        List<ReplicaSample> replicas, ReplicaRateHistory.Activity recent, AwsPrices prices) {
      CounterValues totals = CounterValues.sum(replicas.stream().map(ReplicaSample::counters));
      CostBreakdown paths = new CostCalculator(totals, prices).cost(Duration.ZERO);
      return new Cost(
          paths.shortPath().usdPerMillion(),
          paths.longPath().usdPerMillion(),
          paths.idIndex().usdPerMillion(),
          recent.seconds() > 0 ? recent.perSecond(MeterNames.COST) * SECONDS_PER_MONTH : null);
    }
  }
}
