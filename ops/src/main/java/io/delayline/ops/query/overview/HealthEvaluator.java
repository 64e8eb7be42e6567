package io.delayline.ops.query.overview;

import static io.delayline.ops.query.overview.HealthVerdict.Level.CHECKING;
import static io.delayline.ops.query.overview.HealthVerdict.Level.CRITICAL;
import static io.delayline.ops.query.overview.HealthVerdict.Level.HEALTHY;
import static io.delayline.ops.query.overview.HealthVerdict.Level.WARNING;

import io.delayline.feature.requests.progress.WaitProblems;
import io.delayline.ops.query.overview.HealthVerdict.Level;
import io.delayline.ops.query.overview.HealthVerdict.Reason;
import io.delayline.ops.source.QueueDepth;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Derives the health verdict, with the thresholds of the alarms in terraform/alarms.tf. */
final class HealthEvaluator {
  private static final int MAX_LATENESS_MILLIS = 2_000;
  private static final int MAX_CONSUMER_LAG = 10_000;
  private static final int MAX_PROMOTION_LAG_SECONDS = 300;
  private static final int MAX_IN_FLIGHT_BUNDLES = 100_000;
  private static final int MAX_CLOCK_SKEW_SECONDS = 1;

  private final List<Reason> reasons = new ArrayList<>();
  private Level levelWithoutReasons = HEALTHY;

  private HealthEvaluator() {}

  /**
   * Evaluates all rules.
   *
   * @param lastMinute the increase of the counters
   * @param shortDelayMax the promotion lag above which parked records are late
   */
  static HealthVerdict evaluate(
      ValueOrError<List<ReplicaSample>> replicas,
      InstallationOverview.Services services,
      CounterValues lastMinute,
      Duration shortDelayMax) {
    var health = new HealthEvaluator();
    health.require(replicas, "not-ready").ifPresent(all -> health.checkReplicas(all, lastMinute));
    health.require(services.consumerLag(), "problems").ifPresent(health::checkConsumerLag);
    health
        .require(services.promotion(), "problems")
        .ifPresent(promotion -> health.checkPromotion(promotion.lagSeconds(), shortDelayMax));
    health.require(services.queue(), "problems").ifPresent(health::checkQueue);
    health.require(services.burstQueue(), "problems"); // a backlog is normal during a burst
    health.checkCounters(lastMinute);

    List<Reason> sorted =
        health.reasons.stream().sorted(Comparator.comparing(Reason::level).reversed()).toList();
    return new HealthVerdict(
        sorted.isEmpty() ? health.levelWithoutReasons : sorted.getFirst().level(), sorted);
  }

  /** An unreadable source is only a warning, because the fault may be on the console's side. */
  private <T> Optional<T> require(ValueOrError<T> reading, String runbook) {
    if (reading.error() != null) {
      add(WARNING, runbook, reading.error());
    } else if (reading.value() == null) {
      levelWithoutReasons = CHECKING;
    }
    return reading.optional();
  }

  private void checkReplicas(List<ReplicaSample> replicas, CounterValues lastMinute) {
    if (replicas.isEmpty()) {
      add(CRITICAL, "not-ready", "No replica is running: the consumer group has no members.");
    }
    Double p99 = ReplicaSample.Lateness.worstOf(replicas).p99();
    // Unlike the percentile, the counter omits the messages that wait for a healthy transaction.
    if (p99 != null && p99 > MAX_LATENESS_MILLIS && lastMinute.of(MeterNames.LATE) > 0) {
      add(
          CRITICAL,
          "late",
          "Deliveries are late: p99 was %.1f s in the last minute.".formatted(p99 / 1000));
    }
    var findings = new ReplicaFindings();
    for (ReplicaSample replica : replicas) {
      String error = replica.status().error();
      if (error != null) {
        findings.add(WARNING, "not-ready", replica.address(), error);
      }
      replica
          .status()
          .optional()
          .ifPresent(status -> checkReplica(replica.address(), status, findings));
    }
    reasons.addAll(findings.reasons());
  }

  private static void checkReplica(
      String address, ReplicaSample.Status status, ReplicaFindings findings) {
    String name = "Replica " + address;
    if (!status.whyNotReady().isEmpty()) {
      // A replica is also unready while a deployment starts or stops it.
      Level level = status.state().equals("RUNNING") ? CRITICAL : WARNING;
      status
          .whyNotReady()
          .forEach(
              cause -> findings.add(level, "not-ready", address, name + " is not ready: " + cause));
    }
    status.problems().stream()
        .filter(problem -> !status.whyNotReady().contains(problem))
        .forEach(problem -> {
          String text = name + " reports: " + problem;
          if (problem.startsWith(WaitProblems.WAITING)) {
            findings.addCancelWait(address, text, status.cancelWaitSeconds());
          } else {
            findings.add(WARNING, "problems", address, text);
          }
        });
    if (Math.abs(status.clockSkewSeconds()) > MAX_CLOCK_SKEW_SECONDS) {
      findings.add(
          WARNING,
          "clock-skew",
          address,
          "%s has a clock skew of %.1f s.".formatted(name, status.clockSkewSeconds()));
    }
  }

  private void checkConsumerLag(long lag) {
    if (lag > MAX_CONSUMER_LAG) {
      add(
          WARNING,
          "kafka-lag",
          "Consumer lag is %,d records, so short delays may be late.".formatted(lag));
    }
  }

  private void checkPromotion(long lagSeconds, Duration shortDelayMax) {
    boolean isLate = lagSeconds > shortDelayMax.toSeconds();
    if (isLate || lagSeconds > MAX_PROMOTION_LAG_SECONDS) {
      add(
          isLate ? CRITICAL : WARNING,
          "promotion-behind",
          "Promotion is %,d s behind. Above %d s, parked records are late."
              .formatted(lagSeconds, shortDelayMax.toSeconds()));
    }
  }

  private void checkQueue(QueueDepth depth) {
    if (depth.visible() > QueueDepth.MAX_VISIBLE_BUNDLES) {
      add(
          WARNING,
          "queue-backlog",
          "%,d due bundles wait in the delay queue.".formatted(depth.visible()));
    }
    if (depth.inFlight() > MAX_IN_FLIGHT_BUNDLES) {
      add(
          WARNING,
          "queue-in-flight",
          "%,d bundles are in flight, close to the SQS quota.".formatted(depth.inFlight()));
    }
  }

  private void checkCounters(CounterValues increase) {
    double keyRange = increase.of(MeterNames.DYNAMODB_THROTTLES, "cause", "key_range");
    double account = increase.of(MeterNames.DYNAMODB_THROTTLES, "cause", "account");
    double table = increase.of(MeterNames.DYNAMODB_THROTTLES) - keyRange - account;
    addIfAny(CRITICAL, "early", "Early deliveries", increase.of(MeterNames.EARLY));
    addIfAny(CRITICAL, "lost-slice", "Lost S3 slices", increase.of(MeterNames.SLICES_LOST));
    addIfAny(WARNING, "throttled-key-range", "DynamoDB throttles on a hot partition", keyRange);
    addIfAny(WARNING, "throttled-account", "DynamoDB throttles at an account quota", account);
    addIfAny(WARNING, "throttled-table", "DynamoDB throttles", table);
    addIfAny(WARNING, "problems", "SQS throttles", increase.of(MeterNames.SQS_THROTTLES));
    addIfAny(WARNING, "rejected", "New dead letters", increase.of(MeterNames.REJECTED));
    addIfAny(WARNING, "skipped-record", "Skipped records", increase.of(MeterNames.SKIPPED));
    addIfAny(
        WARNING,
        "tick-garbage",
        "Invalid tick queue messages",
        increase.of(MeterNames.TICKS_GARBAGE));
  }

  private void addIfAny(Level level, String runbook, String events, double count) {
    if (count > 0) {
      add(level, runbook, "%s in the last minute: %,.0f.".formatted(events, count));
    }
  }

  private void add(Level level, String runbook, String text) {
    reasons.add(new Reason(level, text, runbook));
  }
}
