package io.delayline.sim.harness.oracle;

import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.fault.Disruption;
import io.delayline.sim.harness.fault.Disruption.Cause;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Purges and undoes as an operator does, and knows which records that may drop and which it must.
 * The checks for lost records cover all others. All times are in seconds.
 */
public final class PurgeOracle {
  /** A purge of the records for one target that were written between two inclusive times. */
  public static final class PlannedPurge {
    private final String target;
    private final Instant from;
    private final Instant to;
    private final Instant addedAt;
    private final Instant effectiveAt;
    private Instant undoneAt = Instant.MAX;

    private PlannedPurge(String target, double from, double to, double addedAt) {
      this.target = target;
      this.from = SimEnvironment.instant(from);
      this.to = SimEnvironment.instant(to);
      this.addedAt = SimEnvironment.instant(addedAt);
      this.effectiveAt = this.addedAt.plus(PurgeMonitor.PROPAGATION_TIME);
    }

    private boolean covers(TrackedRecord record) {
      return record.target.equals(target)
          && !record.created.isBefore(from)
          && !record.created.isAfter(to);
    }

    @Override
    public String toString() {
      return "purge of %s from %s to %s, added at %s, undone at %s"
          .formatted(target, from, to, addedAt, undoneAt);
    }
  }

  private final SimEnvironment env;
  private final List<PlannedPurge> purges = new ArrayList<>();

  public PurgeOracle(SimEnvironment env) {
    this.env = env;
  }

  public PlannedPurge add(double at, String target, double from, double to) {
    var purge = new PlannedPurge(target, from, to, at);
    purges.add(purge);
    env.at(at, this::store);
    return purge;
  }

  public void undo(double at, PlannedPurge purge) {
    purge.undoneAt = SimEnvironment.instant(at);
    env.at(at, this::store);
  }

  private void store() {
    Instant time = env.scheduler().instant().plusMillis(1);
    List<PurgeRule> ended =
        purges.stream()
            .filter(purge -> !purge.undoneAt.isAfter(time))
            .map(purge -> ruleOf(purge).endedAt(purge.undoneAt))
            .toList();
    env.table().setPurges(rulesAt(time), ended);
  }

  /** Repeats the purges and undos that a damaged table has lost, with the present as their end. */
  public void repeat() {
    Instant now = env.scheduler().instant();
    List<PurgeRule> rules = rulesAt(now);
    PurgeRules stored = env.table().purges().read();
    Stream<PurgeRule> undone =
        stored.rules().stream().filter(rule -> !rules.contains(rule)).map(it -> it.endedAt(now));
    env.table().setPurges(rules, Stream.concat(stored.ended().stream(), undone).toList());
  }

  /** The rules that were stored just before this time. */
  public List<PurgeRule> rulesAt(Instant time) {
    return purges.stream()
        .filter(purge -> !purge.addedAt.isAfter(time) && purge.undoneAt.isAfter(time))
        .map(this::ruleOf)
        .toList();
  }

  private PurgeRule ruleOf(PlannedPurge purge) {
    Duration excess = Duration.ofSeconds(env.isDisabled(Safeguard.EXACT_PURGE_RANGE) ? 1 : 0);
    return new PurgeRule(
        "p" + purges.indexOf(purge),
        purge.target,
        purge.from,
        purge.to.plus(excess),
        purge.addedAt,
        purge.addedAt.plus(Duration.ofDays(407)));
  }

  /** A running replica keeps its last copy of the rules while the table fails. */
  private Instant effectiveAt(PlannedPurge purge) {
    double propagation = PurgeMonitor.PROPAGATION_TIME.toSeconds();
    double effective = SimEnvironment.seconds(purge.effectiveAt);
    for (Disruption failure :
        env.disruptions().stream()
            .filter(each -> each.cause() == Cause.TABLE_OUTAGE)
            .sorted(Comparator.comparingDouble(Disruption::from))
            .toList()) {
      if (failure.from() < effective) {
        effective = Math.max(effective, failure.to() + propagation);
      }
    }
    return SimEnvironment.instant(effective);
  }

  /** Whether any purge has covered the record, even one that was undone. */
  public boolean covers(TrackedRecord record) {
    return purges.stream().anyMatch(purge -> purge.covers(record));
  }

  /** Whether the record is due, and became due on a replica's clock before its purge was undone. */
  public boolean mayDrop(TrackedRecord record) {
    return !record.due.isAfter(env.scheduler().instant())
        && purges.stream()
            .anyMatch(purge ->
                purge.covers(record)
                    && !record.due.minus(env.fleet().fastestClock()).isAfter(purge.undoneAt));
  }

  /** A purge may have dropped the first copy on time, and a duplicate has no deadline. */
  boolean mayBeDuplicateAfterAnUndo(TrackedRecord record) {
    return record.allowedDuplicates > 0 && mayDrop(record);
  }

  /** Whether a purge was in effect from the record's due time until it reached a topic. */
  public boolean forbids(TrackedRecord record, Instant emittedAt) {
    return purges.stream()
        .anyMatch(purge ->
            purge.covers(record)
                && !record.due.isBefore(effectiveAt(purge))
                && emittedAt.isBefore(purge.undoneAt));
  }

  /** A record that becomes due while its purge is in effect reaches no topic before an undo. */
  public List<String> violations() {
    List<String> violations = new ArrayList<>();
    for (PlannedPurge purge : purges) {
      for (TrackedRecord record : env.ledger().entries()) {
        boolean emitted =
            record.delivered()
                ? record.firstDeliveredAt().isBefore(purge.undoneAt)
                : !record.rejectedBy.isEmpty() && purge.undoneAt.equals(Instant.MAX);
        if (emitted && purge.covers(record) && !record.due.isBefore(effectiveAt(purge))) {
          violations.add("not purged: %s by the %s".formatted(record, purge));
        }
      }
    }
    return violations;
  }
}
