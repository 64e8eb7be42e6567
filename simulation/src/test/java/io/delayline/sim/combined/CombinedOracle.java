package io.delayline.sim.combined;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.sim.combined.CombinedSettings.Feature;
import io.delayline.sim.combined.RandomFaultInjector.FaultKind;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.DeliveryDeadlines;
import io.delayline.sim.harness.oracle.Guarantees;
import io.delayline.sim.harness.oracle.IdIndexOracle;
import io.delayline.sim.harness.oracle.InvariantChecker;
import io.delayline.sim.harness.oracle.MetricsChecker;
import io.delayline.sim.harness.oracle.SeriesOracle;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.oracle.TimelyRequestOracle;
import io.delayline.sim.harness.workload.CancelGenerator;
import io.delayline.sim.harness.workload.SeriesWorkload;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Holds a {@link CombinedRun} to docs/developer/guarantees.md. All times are in seconds. */
record CombinedOracle(
    SimEnvironment env,
    CombinedSettings settings,
    CombinedWorkload workload,
    Set<FaultKind> faults) {
  /** With only these faults, a replica knows of every possible duplicate. */
  private static final Set<FaultKind> VISIBLE_FAULTS =
      EnumSet.of(
          FaultKind.FAILING_BATCH_ENTRIES, FaultKind.FAILING_TARGET, FaultKind.EARLY_REDELIVERY);

  List<String> violations() {
    var invariants = new InvariantChecker(env);
    List<String> violations = unfinished();
    violations.addAll(env.deadLetters().violations());
    violations.addAll(invariants.early(clockError()));
    violations.addAll(invariants.altered());
    violations.addAll(invariants.duplicates());
    violations.addAll(env.cancelResults().violations());
    violations.addAll(env.purges().violations());
    violations.addAll(new SeriesOracle(env, clockError()).violations());
    violations.addAll(late());
    violations.addAll(new TimelyRequestOracle(env, workload.cancelRequests()).violations());
    if (settings.has(Feature.ID_INDEX)) {
      workload.teams().forEach(team -> violations.addAll(team.violationsOfResults()));
      var results = env.cancelResults().resultsById();
      violations.addAll(env.cancelResults().violationsWithIndex());
      violations.addAll(new IdIndexOracle(workload.idRecords(), results, Instant.MIN).violations());
      violations.addAll(
          new IdIndexOracle(
                  workload.skewedIdRecords(),
                  results,
                  Instant.MIN,
                  Comparator.comparingInt(record -> record.number))
              .violations());
    }
    if (!faults.contains(FaultKind.CLOCK_JUMP)) { // A replica discards a poll during a jump.
      violations.addAll(new MetricsChecker(env).checkEachProcess());
    }
    if (VISIBLE_FAULTS.containsAll(faults)) {
      violations.addAll(new MetricsChecker(env).checkDuplicatesCounted());
    }
    return violations;
  }

  private Duration clockError() {
    boolean wrong = settings.has(Feature.REPLICA_CLOCKS) || faults.contains(FaultKind.CLOCK_JUMP);
    return Duration.ofNanos(SimEnvironment.nanos(wrong ? Guarantees.CLOCK_SKEW : 0));
  }

  private List<String> late() {
    var deadlines =
        new DeliveryDeadlines(env, settings.config(), env.disruptions(), workload.bulk()::overload);
    var series = new SeriesOracle(env, clockError());
    BiFunction<SeriesWorkload.Request, Instant, Double> ofOccurrence =
        (definition, due) ->
            deadlines.allowedLateness(definition.occurrence(due), needsSweep(definition, due));
    List<String> violations = series.late(ofOccurrence);
    violations.addAll(series.skipped(ofOccurrence));
    violations.addAll(deadlines.late());
    boolean heavy =
        settings.has(Feature.BULK_LOAD)
            || settings.has(Feature.LAGGING_BULK)
            || settings.has(Feature.HUGE_RECORDS);
    workload
        .cancelRequests()
        .forEach((message, request) -> {
          if (message.delivered()
              && deadlines.appliedBy(request, message, heavy)
                  < seconds(message.due) - CancelGenerator.WINDOW) {
            violations.add("not cancelled: %s by %s".formatted(message, request));
          }
        });
    return violations;
  }

  /** A lost retry is not sent again, so the sweep continues with the next occurrence. */
  private static boolean needsSweep(SeriesWorkload.Request definition, Instant due) {
    return definition.lostCopies.contains(due)
        || definition.lostRetries.stream()
            .filter(due::isAfter)
            .anyMatch(lost ->
                definition.outputs.stream()
                    .noneMatch(output -> output.due().isAfter(lost) && output.due().isBefore(due)));
  }

  /** Every record is delivered, dead-lettered, cancelled on request, or stored once until later. */
  List<String> unfinished() {
    var invariants = new InvariantChecker(env);
    List<String> violations = invariants.uncommittedOffsets();
    violations.addAll(invariants.tableRegressions());
    violations.addAll(new SeriesOracle(env).wrongCopyCounts());
    if (!settings.has(Feature.BULK_LOAD)) { // The payloads of a backfill stay for days.
      boolean deletes = "delete".equals(settings.config().variables().get("CLEANUP"));
      violations.addAll(invariants.orphanedChunks(deletes && VISIBLE_FAULTS.containsAll(faults)));
    }
    violations.addAll(workload.consumer().violations());
    Map<Integer, Long> stored = storedCopies();
    for (TrackedRecord record : env.ledger().entries()) {
      long copies = stored.getOrDefault(record.number, 0L);
      boolean waits = record.due.isAfter(env.scheduler().instant());
      if (waits && copies > 1 + record.allowedDuplicates) {
        violations.add("stored too often: %s, %d times".formatted(record, copies));
      }
      if (!waits && copies > 0) {
        violations.add("left in a queue or the table: " + record);
      }
      if (!(waits && copies > 0) && !invariants.isFinished(record)) {
        violations.add("lost: " + record);
      }
    }
    return violations;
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
}
