package io.delayline.feature.purge;

import io.delayline.model.DelayedMessage;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All purge rules of an installation.
 *
 * @param revision the number of changes so far
 */
public record PurgeRules(long revision, List<PurgeRule> rules) {
  /** The rules of an installation that has never had a purge. */
  public static final PurgeRules NONE = new PurgeRules(0, List.of());

  public PurgeRules {
    rules = List.copyOf(rules);
  }

  /** Describes the rules for the log. */
  public String describe() {
    return rules.isEmpty()
        ? "empty"
        : rules.stream()
            .map(rule ->
                "%s (%s, written from %s to %s)"
                    .formatted(rule.id(), rule.target(), rule.writtenFrom(), rule.writtenTo()))
            .collect(Collectors.joining(", "));
  }

  /** Returns the first rule that covers the message. */
  public Optional<PurgeRule> find(DelayedMessage message) {
    for (PurgeRule rule : rules) {
      if (rule.covers(message)) {
        return Optional.of(rule);
      }
    }
    return Optional.empty();
  }
}
