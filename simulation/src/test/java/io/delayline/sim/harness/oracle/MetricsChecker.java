package io.delayline.sim.harness.oracle;

import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimReplica;
import io.micrometer.core.instrument.Counter;
import java.util.ArrayList;
import java.util.List;

/** Checks the replicas' metrics against the events that the services observed. */
public final class MetricsChecker {
  private final SimEnvironment env;

  public MetricsChecker(SimEnvironment env) {
    this.env = env;
  }

  private static double count(SimReplica member, String meter) {
    return member.registry().find(meter).counters().stream().mapToDouble(Counter::count).sum();
  }

  private double sum(String meter) {
    return env.fleet().all().stream().mapToDouble(member -> count(member, meter)).sum();
  }

  public List<String> checkEachProcess() {
    List<String> violations = new ArrayList<>();
    for (SimReplica member : env.fleet().all()) {
      ObservedCounts seen = member.observed();
      check(violations, member, MeterNames.DELIVERED, seen.delivered());
      check(violations, member, MeterNames.REJECTED, seen.rejected());
      check(
          violations,
          member,
          MeterNames.ACCEPTED,
          Math.clamp(
              (long) count(member, MeterNames.ACCEPTED),
              seen.accepted(),
              seen.accepted() + seen.perhapsAccepted()));
    }
    return violations;
  }

  private static void check(List<String> violations, SimReplica member, String meter, int seen) {
    double counted = count(member, meter);
    if (counted != seen) {
      violations.add(
          "counters: %s of %s is %.0f instead of %d"
              .formatted(meter, member.process(), counted, seen));
    }
  }

  private List<SimLedger.TrackedRecord> duplicated() {
    return env.ledger().entries().stream().filter(entry -> entry.appends.size() > 1).toList();
  }

  /**
   * Every duplicate was counted as a possible redelivery. Holds only if no replica lost its state.
   */
  public List<String> checkDuplicatesCounted() {
    int duplicateCount =
        env.ledger().entries().stream()
            .mapToInt(entry -> Math.max(0, entry.appends.size() - 1))
            .sum();
    double marked = sum(MeterNames.REDELIVERED);
    return duplicateCount > marked
        ? List.of(
            "counters: %d duplicates, %.0f marked; %s"
                .formatted(duplicateCount, marked, duplicated()))
        : List.of();
  }
}
