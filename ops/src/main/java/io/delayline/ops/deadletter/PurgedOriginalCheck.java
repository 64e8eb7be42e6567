package io.delayline.ops.deadletter;

import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.model.RejectReason;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Warns of dead letters whose original a purge covers. A copy has a new timestamp and escapes it.
 */
final class PurgedOriginalCheck {
  private static final Duration LOOKUP_TIME = Duration.ofSeconds(3);
  private static final String UNKNOWN =
      "A purge may cover the originals of these dead letters, which are gone or were not read"
          + " within 3 s";

  private PurgedOriginalCheck() {}

  static List<String> warnings(
      List<DeadLetterMetadata> letters, Supplier<PurgeRules> store, PositionLookup positions) {
    List<DeadLetterMetadata> messages =
        letters.stream().filter(letter -> !letter.record().isCancel()).toList();
    List<PurgeRule> rules;
    try {
      rules = messages.isEmpty() ? List.of() : store.get().rules();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      return List.of("It is not known whether a purge covers the originals. " + e.getMessage());
    }
    PositionLookup limited = positions.within(LOOKUP_TIME);
    Map<String, List<DeadLetterMetadata>> byWarning = new LinkedHashMap<>();
    for (DeadLetterMetadata letter : messages) {
      if (rules.stream().anyMatch(rule -> mayCover(rule, letter))) {
        warning(letter, rules, limited)
            .ifPresent(text -> byWarning.computeIfAbsent(text, _ -> new ArrayList<>()).add(letter));
      }
    }
    return byWarning.entrySet().stream()
        .flatMap(each -> ResendResult.warning(each.getKey(), each.getValue()).stream())
        .toList();
  }

  /** An unreadable bundle can hold messages for any target. */
  private static boolean mayCover(PurgeRule rule, DeadLetterMetadata letter) {
    return !letter.time().isBefore(rule.writtenFrom())
        && (letter.target().equals(rule.target())
            || letter.code().equals(RejectReason.UNREADABLE.name()));
  }

  /** The time of the rejection stands in for the due time, which may be invalid. */
  private static Optional<String> warning(
      DeadLetterMetadata letter, List<PurgeRule> rules, PositionLookup positions) {
    Optional<RecordPosition> written = positions.find(letter);
    if (written.isEmpty()) {
      return Optional.of(UNKNOWN);
    }
    return rules.stream()
        .filter(rule -> rule.covers(letter.target(), written.get().timestamp(), letter.time()))
        .findFirst()
        .map(rule ->
            "The purge %s of %s covers the originals of these dead letters, but will not drop them if they are resent"
                .formatted(rule.id(), rule.target()));
  }
}
