package io.delayline.ops.fact.settings;

import io.delayline.config.Config;
import io.delayline.model.Rejection;
import io.delayline.model.TargetRules;
import java.util.Optional;
import java.util.Set;

/** Chooses the delay topic through which a command reaches a target. */
public final class DelayTopicSelector {
  private final Set<String> delayTopics;
  private final TargetRules rules;

  public DelayTopicSelector(Config config) {
    this.delayTopics = config.topics().delayTopics();
    this.rules = config.targetRules();
  }

  /** Returns the first delay topic that allows the target, or the first of all if none does. */
  public String select(String target) {
    return delayTopics.stream()
        .filter(topic -> allows(topic, target))
        .findFirst()
        .orElse(delayTopics.iterator().next());
  }

  /** Like {@link #select}, but throws {@link IllegalArgumentException} if none allows it. */
  public String require(String target) {
    rejection(target)
        .ifPresent(rejection -> {
          throw new IllegalArgumentException(rejection.detail());
        });
    return select(target);
  }

  /** Returns empty if a delay topic allows the target. */
  public Optional<Rejection> rejection(String target) {
    return rules.validate(select(target), target);
  }

  /** Whether this is one of the delay topics, and allows the target. */
  public boolean allows(String delayTopic, String target) {
    return delayTopics.contains(delayTopic) && rules.validate(delayTopic, target).isEmpty();
  }
}
