package io.delayline.sim;

import io.delayline.park.ParkedStore.StoredRow;
import io.delayline.sim.CombinedRun.Feature;
import io.delayline.sim.CombinedRun.FleetChange;
import io.delayline.sim.CombinedRun.FleetEvent;
import io.delayline.sim.CombinedRun.Hang;
import io.delayline.sim.SimLedger.TrackedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds a {@link CombinedRun} to docs/guarantees.md. A bulk load excuses no other record. A hanging
 * service excuses only the records that need it. All times are in seconds.
 */
record CombinedOracle(
    SimEnvironment env,
    CombinedWorkload workload,
    Set<Feature> features,
    Hang hang,
    List<FleetEvent> events) {
  private static final double ON_TIME = 2;

  /** The rebalance after a stop or join, and the wait for calls that hang. */
  private static final double HANDOVER = 3;

  private static final double SLOW_HANDOVER = HANDOVER + 8;

  /** The session timeout, or a lease and its backoff. */
  private static final double FAILOVER = 20;

  /** The longest backoff after an outage. */
  private static final double RECOVERY = 30;

  /** The time for promotion to cross one second with few rows, at a latency of up to 50 ms. */
  private static final double READ_PER_SECOND = 0.025;

  /** The time within which the sweep continues a series. */
  private static final double SWEEP = 180;

  private static final String STORED_TOO_OFTEN = "stored too often";

  List<String> violations() {
    InvariantChecker invariants = new InvariantChecker(env);
    List<String> violations = unfinished();
    violations.addAll(invariants.early(Duration.ZERO));
    violations.addAll(invariants.altered());
    violations.addAll(invariants.duplicates());
    violations.addAll(env.cancelResults().violations());
    violations.addAll(env.purges().violations());
    var series = new SeriesOracle(env);
    violations.addAll(series.violations());
    violations.addAll(series.wrongCopyCounts());
    violations.addAll(
        series.late((definition, due) ->
            allowedLateness(
                definition.occurrence(due), definition.lostCopies.contains(due) ? SWEEP : 0)));
    violations.addAll(
        new IdIndexOracle(
                features.contains(Feature.ID_INDEX) ? workload.idRecords() : List.of(),
                env.cancelResults().resultsById(),
                EventScheduler.START)
            .violations());
    for (TrackedRecord record : env.ledger().entries()) {
      if (record.delivered()
          && !workload.isBulk(record)
          && InvariantChecker.seconds(record.lateness()) > allowedLateness(record, 0)) {
        violations.add("late: %s by %s".formatted(record, record.lateness()));
      }
    }
    workload
        .cancelRequests()
        .forEach((message, request) -> {
          if (message.delivered() && !isCancelExcused(message, request)) {
            violations.add("not cancelled: %s by %s".formatted(message, request));
          }
        });
    return violations;
  }

  /** Every record is delivered, dead-lettered, cancelled on request, or stored once until later. */
  List<String> unfinished() {
    List<String> violations = new InvariantChecker(env).uncommittedOffsets();
    violations.addAll(workload.consumer().violations());
    Map<Integer, Long> stored = storedCopies();
    for (TrackedRecord record : env.ledger().entries()) {
      long copies = stored.getOrDefault(record.number, 0L);
      boolean waits = record.due.isAfter(env.scheduler().instant());
      if (waits && copies > 1 + record.allowedDuplicates) {
        violations.add("%s: %s, %d times".formatted(STORED_TOO_OFTEN, record, copies));
      }
      if (!waits && copies > 0) {
        violations.add("left in a queue or the table: " + record);
      }
      if (!(waits && copies > 0) && !isFinished(record)) {
        violations.add("lost: " + record);
      }
    }
    return violations;
  }

  static boolean isStoredTooOften(String violation) {
    return violation.startsWith(STORED_TOO_OFTEN);
  }

  private boolean isFinished(TrackedRecord record) {
    boolean undeliverable = record.target.isEmpty() || record.target.equals("refusing");
    return record.delivered()
        || CancelIntent.cancels(record)
        || env.purges().mayDrop(record)
        || (undeliverable && !record.rejectedBy.isEmpty())
        || (workload.cancelRequests().containsKey(record)
            && env.cancelResults().isCancelled(record));
  }

  /** Includes the queues, where overflow waits for up to 15 minutes. */
  private Map<Integer, Long> storedCopies() {
    return Stream.concat(
            env.table().unpromoted().stream()
                .map(row -> env.catalog().recordsIn(((StoredRow) row).bundle())),
            Stream.concat(env.queue().bodies().stream(), env.burstQueue().bodies().stream())
                .map(env.catalog()::recordsInBody))
        .flatMap(List::stream)
        .collect(Collectors.groupingBy(number -> number, Collectors.counting()));
  }

  /**
   * @param sweep the time for the sweep to send a lost occurrence again, and otherwise 0
   */
  private double allowedLateness(TrackedRecord record, double sweep) {
    double created = seconds(record.created);
    double due = seconds(record.deliverableAt());
    double usual = Math.max(sweep, ON_TIME + handoverDelay(created, due));
    double recovery = Math.max(RECOVERY, catchUp(record));
    if (needsHangingService(record)
        && created < hang.to() + recovery
        && due + usual > hang.from()) {
      return Math.max(hang.to() - due, 0) + Math.max(sweep, RECOVERY + recovery);
    }
    return usual;
  }

  /** Promotion reads each second of the time for which it has stood still. */
  private double catchUp(TrackedRecord record) {
    boolean stopped =
        hang.service() == HangingService.TABLE || hang.service() == HangingService.QUEUE;
    return stopped && isStored(record) ? (hang.to() - hang.from()) * READ_PER_SECOND : 0;
  }

  private boolean isStored(TrackedRecord record) {
    return seconds(record.due) - seconds(record.created) > SimTimeScale.SCALED.shortDelayMax()
        || env.catalog().isLarge(record.number);
  }

  /** The delay that changes of the fleet may add to work that is pending between two times. */
  private double handoverDelay(double from, double to) {
    double delay = 0;
    for (FleetEvent event : events) {
      boolean hangs =
          (hang.service() == HangingService.TABLE || hang.service() == HangingService.BUCKET)
              && event.at() > hang.from() - HANDOVER
              && event.at() < hang.to() + HANDOVER;
      double pause = hangs ? SLOW_HANDOVER : HANDOVER;
      pause += event.change() == FleetChange.CRASH ? FAILOVER : 0;
      // A restart rebalances again when the replica is back.
      double end = event.at() + (event.change() == FleetChange.JOIN ? pause : 2 * pause);
      delay += to > event.at() - ON_TIME && Math.max(from, to - 2 * ON_TIME) < end ? pause : 0;
    }
    return delay;
  }

  private boolean needsHangingService(TrackedRecord record) {
    double delay = seconds(record.due) - seconds(record.created);
    boolean stored = isStored(record);
    boolean cancellable =
        (features.contains(Feature.CANCELLATION) && delay >= 5) || workload.isMove(record);
    return switch (hang.service()) {
      case NOTHING, BURST_QUEUE -> false;
      case TABLE ->
          stored || cancellable || env.series().includes(record) || env.purges().covers(record);
      case BUCKET -> // Records that are written after the first timeouts go to the table.
          features.contains(Feature.S3_TIER)
              && stored
              && (seconds(record.created) < hang.from() + 4 || delay < 10);
      case QUEUE, BROKER -> true;
      case TARGET -> record.target.equals(CombinedRun.HANGING_TARGET);
    };
  }

  /** A cancel has 5 s or more until its message's cancel window begins. */
  private boolean isCancelExcused(TrackedRecord message, TrackedRecord request) {
    double written = seconds(request.created);
    double deadline = seconds(message.due) - CancelGenerator.WINDOW;
    double applied = written + ON_TIME + handoverDelay(written, written + ON_TIME);
    boolean hangs =
        switch (hang.service()) {
          case TABLE -> deadline > hang.from();
          case BROKER -> applied > hang.from();
          case NOTHING, BUCKET, BURST_QUEUE, TARGET, QUEUE -> false;
        };
    return (hangs && written < hang.to() + RECOVERY) || applied > deadline;
  }

  private static double seconds(Instant time) {
    return InvariantChecker.seconds(Duration.between(EventScheduler.START, time));
  }
}
