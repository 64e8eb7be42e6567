package io.delayline.ops.recovery.survey;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The purge rules after a recovery. They are not in the delay topic, so only the table knows the
 * purges and undos since its copy was taken.
 *
 * @param stored the table's rules; empty if they are malformed
 * @param added the copy's rules that the table has lost
 * @param ended the ended rules of the table and of its copy
 * @param isComplete whether the table's rules are known to include every purge and undo
 */
public record PurgeRecovery(
    Optional<PurgeRules> stored, List<PurgeRule> added, List<PurgeRule> ended, boolean isComplete) {

  public static PurgeRecovery of(RecoveryContext context, Optional<Table> table) {
    Optional<PurgeRules> stored =
        table.map(PurgeRecovery::read).orElse(Optional.of(PurgeRules.NONE));
    PurgeRules current = stored.orElse(PurgeRules.NONE);
    PurgeRules copied = context.copy().flatMap(PurgeRecovery::read).orElse(PurgeRules.NONE);
    List<PurgeRule> absent =
        without(copied, current)
            .filter(rule -> rule.expiresAt().isAfter(context.startedAt()))
            .toList();
    // Each purge and each undo raises the revision. Otherwise the item was lost and started anew.
    long changes = absent.size() + without(current, copied).count();
    boolean followsCopy =
        current.revision() > 0 && current.revision() - copied.revision() >= changes;
    // An earlier recovery also raises the revision, when it adds the copy's rules.
    boolean wasRestored =
        table.stream()
            .map(own -> own.stores().journal())
            .anyMatch(journal ->
                !journal.read(JournalEntry.PurgesRestored.class, context.damagedAt()).isEmpty());
    boolean isComplete = followsCopy && !wasRestored && !context.tableIsCopy();
    // An undo after the damage may repeat a lost one, after which the purge dropped nothing.
    Stream<PurgeRule> ended =
        current.ended().stream()
            .filter(rule -> isComplete || rule.expiresAt().isBefore(context.damagedAt()));
    return new PurgeRecovery(
        stored,
        followsCopy ? List.of() : absent,
        Stream.concat(copied.ended().stream(), ended).distinct().toList(),
        isComplete);
  }

  private static Optional<PurgeRules> read(Table table) {
    try {
      return Optional.of(table.stores().purges().read());
    } catch (InvalidPurgeRulesException _) {
      return Optional.empty();
    }
  }

  private static Stream<PurgeRule> without(PurgeRules rules, PurgeRules others) {
    return rules.rules().stream().filter(rule -> !others.rules().contains(rule));
  }

  public List<PurgeRule> rules() {
    return Stream.concat(stored.orElse(PurgeRules.NONE).rules().stream(), added.stream()).toList();
  }

  /** Returns the ended rules, and the others if they are certain to be in effect. */
  public PurgeRules known(boolean areCertain) {
    return new PurgeRules(0, areCertain ? rules() : List.of(), ended);
  }

  public void store(Table table, Instant now) {
    if (!added.isEmpty()) {
      table.stores().journal().put(new JournalEntry.PurgesRestored(now));
    }
    if (stored.isEmpty()) {
      table.maintenance().deletePurgeRules();
    }
    var next = new PurgeRules(stored.orElse(PurgeRules.NONE).revision() + 1, rules(), ended);
    PurgeStore store = table.stores().purges();
    if (!added.isEmpty() && !store.replace(next) && !store.read().equals(next)) {
      throw new ConfigurationException("The purge rules have changed since the plan was made.");
    }
  }
}
