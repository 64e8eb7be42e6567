package io.delayline.feature.purge;

import io.delayline.model.DelayedMessage;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All purge rules of an installation.
 *
 * @param revision the number of changes so far
 * @param ended the latest rules that were undone or have expired, each with that time as its
 *     expiry. Replicas ignore them.
 */
public record PurgeRules(long revision, List<PurgeRule> rules, List<PurgeRule> ended) {
  /** The rules of an installation that has never had a purge. */
  public static final PurgeRules NONE = new PurgeRules(0, List.of());

  public PurgeRules {
    rules = List.copyOf(rules);
    ended = List.copyOf(ended);
  }

  public PurgeRules(long revision, List<PurgeRule> rules) {
    this(revision, rules, List.of());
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
    return find(message.target().topic(), message.source().timestamp(), message.due());
  }

  public Optional<PurgeRule> find(String topic, Instant written, Instant due) {
    for (PurgeRule rule : rules) {
      if (rule.covers(topic, written, due)) {
        return Optional.of(rule);
      }
    }
    return Optional.empty();
  }

  /** Returns an ended rule that covered the message when it became due. */
  public Optional<PurgeRule> findEnded(String topic, Instant written, Instant due) {
    return ended.stream()
        .filter(rule -> rule.covers(topic, written, due) && !due.isBefore(rule.createdAt()))
        .findFirst();
  }
}
