package io.delayline.ops.fact.withdrawal;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRules;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The purge rules for a query, which must also work if they are malformed or of a newer format.
 *
 * @param rules none if they are unreadable
 * @param note tells the operator that they are unreadable
 */
public record KnownPurges(PurgeRules rules, Optional<String> note) {
  public static KnownPurges read(Supplier<PurgeRules> store) {
    try {
      return new KnownPurges(store.get(), Optional.empty());
    } catch (InvalidPurgeRulesException e) {
      return new KnownPurges(
          PurgeRules.NONE, Optional.of("Purges are not applied to this result. " + e.getMessage()));
    }
  }
}
