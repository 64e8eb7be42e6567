package io.delayline.ops.action.purge;

import io.delayline.config.Config;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Lists and changes the purge rules. A change is one conditional write, which also ends the expired
 * rules. It is repeated on the new rules if another operator has changed them meanwhile.
 *
 * @param lifetime how long a new rule is kept
 */
public record PurgeEditor(PurgeStore store, InstantSource clock, Duration lifetime) {
  /** Keeps the item, which every replica reads every few seconds, at about 10 KB. */
  static final int MAX_RULES = 100;

  private static final int MAX_ENDED = 50;
  private static final int MAX_ATTEMPTS = 50;

  /** The default horizon. It applies if the command lacks the replicas' settings. */
  private static final Duration MIN_HORIZON = Duration.ofDays(400);

  /** The purges that have not expired, oldest first. */
  public record PurgeList(List<PurgeView> purges) {}

  /**
   * A stored purge.
   *
   * @param revision the revision of the rules that a replica needs in order to have the purge
   */
  public record AddedPurge(PurgeView purge, long revision) {}

  /**
   * A removed purge.
   *
   * @param undoneAt the messages that are due after this time are delivered
   * @param overlapping the remaining purges that cover a part of the same range
   */
  public record UndoResult(PurgeView purge, Instant undoneAt, List<PurgeView> overlapping) {}

  /** Returns a lifetime that outlasts every message that waits now. */
  public static Duration lifetime(Config config) {
    return Collections.max(List.of(config.rules().horizon(), MIN_HORIZON))
        .plus(config.parking().ttlGrace());
  }

  public PurgeList list() {
    return new PurgeList(unexpired(store.read()).stream().map(PurgeView::of).toList());
  }

  /**
   * Adds a purge, or returns the existing one for the same range.
   *
   * @throws ConfigurationException if there are too many purges
   */
  public AddedPurge add(PurgeRange range) {
    PurgeRules stored =
        change(rules -> find(rules, range).isPresent() ? rules : with(rules, range));
    return new AddedPurge(
        PurgeView.of(find(stored.rules(), range).orElseThrow()), stored.revision());
  }

  private static Optional<PurgeRule> find(List<PurgeRule> rules, PurgeRange range) {
    return rules.stream().filter(rule -> PurgeRange.of(rule).equals(range)).findFirst();
  }

  private List<PurgeRule> with(List<PurgeRule> rules, PurgeRange range) {
    if (rules.size() >= MAX_RULES) {
      throw new ConfigurationException(
          "There are already %d purges, which is the limit, so nothing was purged. Undo one whose messages are all past their due time; 'delayline purge list' shows them."
              .formatted(rules.size()));
    }
    Instant now = now();
    List<PurgeRule> more = new ArrayList<>(rules);
    more.add(
        new PurgeRule(
            range.id(),
            range.topic(),
            range.writtenFrom(),
            range.writtenTo(),
            now,
            now.plus(lifetime)));
    return more;
  }

  /**
   * Removes a purge.
   *
   * @throws ConfigurationException if there is no purge with this id
   */
  public UndoResult undo(String id) {
    PurgeRule undone =
        unexpired(store.read()).stream()
            .filter(rule -> rule.id().equals(id))
            .findFirst()
            .orElseThrow(() ->
                new ConfigurationException(
                    "There is no purge %s, so nothing was changed. 'delayline purge list' shows the ids."
                        .formatted(PrintableText.quoted(id))));
    PurgeRules stored =
        change(rules -> rules.stream().filter(rule -> !rule.equals(undone)).toList());
    return new UndoResult(
        PurgeView.of(undone),
        now(),
        stored.rules().stream()
            .filter(rule -> PurgeRange.of(rule).overlaps(PurgeRange.of(undone)))
            .map(PurgeView::of)
            .toList());
  }

  /** The edit must be idempotent, because a write can take effect and still report a conflict. */
  private PurgeRules change(UnaryOperator<List<PurgeRule>> edit) {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      PurgeRules stored = store.read();
      List<PurgeRule> before = unexpired(stored);
      List<PurgeRule> after = edit.apply(before);
      if (after.equals(before)) {
        return new PurgeRules(stored.revision(), before);
      }
      var next = new PurgeRules(stored.revision() + 1, after, ended(stored, after));
      if (replace(next)) {
        return next;
      }
    }
    throw new ServiceUnavailableException(
        "Others keep changing the purges, so this change was not stored. Try again.");
  }

  /**
   * Keeps the removed rules, so that a recovery does not restore what they have dropped. The
   * short-lived rules of smoke tests must not displace them.
   */
  private List<PurgeRule> ended(PurgeRules stored, List<PurgeRule> kept) {
    List<PurgeRule> ended = new ArrayList<>(stored.ended());
    stored.rules().stream()
        .filter(rule -> !kept.contains(rule))
        .filter(rule -> !rule.expiresAt().isBefore(rule.createdAt().plus(MIN_HORIZON)))
        .forEach(rule -> ended.add(rule.endedAt(now())));
    return ended.subList(Math.max(0, ended.size() - MAX_ENDED), ended.size());
  }

  private boolean replace(PurgeRules next) {
    try {
      return store.replace(next);
    } catch (ServiceUnavailableException e) {
      throw new ServiceUnavailableException(
          "The change was not confirmed; 'delayline purge list' shows whether it was stored. It"
              + " needs the permission dynamodb:UpdateItem. "
              + e.getMessage(),
          e);
    }
  }

  private List<PurgeRule> unexpired(PurgeRules stored) {
    Instant now = now();
    return stored.rules().stream().filter(rule -> rule.expiresAt().isAfter(now)).toList();
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }
}
