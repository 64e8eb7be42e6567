package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.local.drill.Arrival;
import io.delayline.local.drill.Lateness;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.local.drill.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/**
 * The result of a drill, including the checks common to all drills.
 *
 * @param inSlices the records that intake stored in slices of the S3 tier
 * @param problems the failed checks that hold on any machine, such as that nothing is lost
 * @param timingProblems the failed checks that hold only on an idle machine
 */
record DrillResult(
    String drill,
    Verdict verdict,
    long inSlices,
    List<String> problems,
    List<String> timingProblems) {
  /** Allows for lease expiry, backoff and consumer group timeouts. */
  private static final Duration DELIVERY_TIMEOUT = Duration.ofSeconds(150);

  /** Allows all stores to empty, including bundles that were delivered twice. */
  private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(60);

  private static final Duration DUPLICATE_WAIT = Duration.ofSeconds(2);

  /** Runs a drill and verifies its outcome. */
  static DrillResult of(Drill drill, LocalTestbed testbed, DrillScale size, boolean s3) {
    try (DrillContext context = new DrillContext(testbed, drill.name(), size)) {
      if (s3) {
        context.enableTier();
      }
      List<String> problems = new ArrayList<>();
      int faults = run(drill, context, problems);
      try (TargetTopicReader verifier =
          new TargetTopicReader(
              context.site().kafka(), List.of(context.target()), context.ledger())) {
        verifier.readUntilComplete(DELIVERY_TIMEOUT);
        awaitDrained(context, problems);
        verifier.readFor(DUPLICATE_WAIT);
      }
      Verdict verdict = context.ledger().verdict();
      problems.addAll(verdict.broken());
      checkCancelsWereTested(context, verdict);
      checkDuplicates(context, verdict, faults);
      drill.verify(context);
      long inSlices = context.tierRecords("stored");
      if (context.hasTier() && inSlices == 0) {
        problems.add("no record used the S3 tier");
      }
      problems.addAll(context.problems());
      problems.addAll(context.violations());
      return new DrillResult(
          drill.name(), verdict, inSlices, List.copyOf(problems), context.timingProblems());
    }
  }

  private static int run(Drill drill, DrillContext context, List<String> problems) {
    try {
      return drill.run(context);
    } catch (IllegalStateException | ConditionTimeoutException | AssertionError e) {
      problems.add("the drill was aborted: " + e.getMessage());
      return 1;
    }
  }

  private static void awaitDrained(DrillContext context, List<String> problems) {
    try {
      DrillContext.await("the backlog is drained", DRAIN_TIMEOUT, context::isDrained);
    } catch (ConditionTimeoutException e) {
      problems.add(
          "backlog not drained: %d messages in the queue, %d waiting rows, %.0f uncommitted:%s"
              .formatted(
                  context.site().queue().messages(),
                  context.site().rows().waiting().size(),
                  context.counters().sum("delayline_uncommitted"),
                  context.counters().report()));
    }
  }

  private static void checkCancelsWereTested(DrillContext context, Verdict verdict) {
    if (context.ledger().cancels() > 0 && verdict.timelyCancels() == 0) {
      context.reportTimingProblem("no cancel was written in time; rerun on a less busy machine");
    }
    if (Instant.now().isBefore(context.ledger().lastCancelledDue())) {
      context.reportProblem("the drill ended before its cancelled records were due");
    }
  }

  /** A call that times out on a busy machine can cause a duplicate that no counter explains. */
  private static void checkDuplicates(DrillContext context, Verdict verdict, int faults) {
    DuplicateAccounting.DuplicateAllowance allowance = context.duplicateAllowance();
    if (verdict.duplicates() > allowance.sum()) {
      context.reportTimingProblem(
          "%d duplicates, but in-flight records explain only %.0f (%s)"
              .formatted(verdict.duplicates(), allowance.sum(), allowance));
    }
    List<Arrival> mostDuplicated = context.ledger().mostCopied();
    if (mostDuplicated.size() > 1 + faults) {
      context.reportTimingProblem(
          "one record was delivered %d times after only %d faults: %s"
              .formatted(mostDuplicated.size(), faults, mostDuplicated));
    }
  }

  boolean isPassed() {
    return problems.isEmpty() && timingProblems.isEmpty();
  }

  @Override
  public String toString() {
    List<String> all = Stream.concat(problems.stream(), timingProblems.stream()).toList();
    return isPassed() ? figures() : figures() + "  FAILED: " + String.join("; ", all);
  }

  String figures() {
    Lateness late = verdict.lateness();
    String figures =
        "%-20s %6d sent, %6d delivered once, %4d duplicates, %d lost, %d early, lateness p50/p99/max %d/%d/%d ms"
            .formatted(
                drill,
                verdict.sent(),
                verdict.once(),
                verdict.duplicates(),
                verdict.lost().size(),
                verdict.early().size(),
                late.quantile(0.5),
                late.quantile(0.99),
                late.max());
    figures += ", with ids %d ms".formatted(verdict.latenessWithIds().max());
    if (verdict.timelyCancels() > 0) {
      figures += ", " + verdict.timelyCancels() + " cancelled in time";
    }
    if (inSlices > 0) {
      figures += ", " + inSlices + " in S3 slices";
    }
    return figures;
  }
}
