package io.delayline.model;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which topic names are valid targets, without checking that they exist. Applied at intake
 * and again at delivery, because the configuration may have changed.
 */
public final class TargetRules {
  /** Kafka's limit ({@code org.apache.kafka.common.internals.Topic}). */
  public static final int MAX_NAME = 249;

  private static final String INTERNAL_PREFIX = "__";

  private final Set<String> delayTopics;
  private final Set<String> deadLetterTopics;
  private final TopicPatterns allowed;
  private final Map<String, TopicPatterns> topicTargets;
  private final Optional<String> eventsTopic;

  /**
   * @param allowed globs of the topic names that may be written to: {@code *} stands for any
   *     characters, {@code ?} for one
   */
  public TargetRules(Set<String> delayTopics, Set<String> deadLetterTopics, List<String> allowed) {
    this(delayTopics, deadLetterTopics, allowed, Map.of(), Optional.empty());
  }

  /**
   * @param topicTargets the allow-list of each delay topic, which narrows {@code allowed}
   * @param eventsTopic is not a target for a delay topic with an allow-list, whatever its globs
   *     match: a producer could otherwise forge the results of another's cancels
   */
  public TargetRules(
      Set<String> delayTopics,
      Set<String> deadLetterTopics,
      List<String> allowed,
      Map<String, TopicPatterns> topicTargets,
      Optional<String> eventsTopic) {
    this.delayTopics = Set.copyOf(delayTopics);
    this.deadLetterTopics = Set.copyOf(deadLetterTopics);
    this.allowed = new TopicPatterns(allowed);
    this.topicTargets = Map.copyOf(topicTargets);
    this.eventsTopic = eventsTopic;
  }

  /** Whether a text is a name that Kafka accepts for a topic. */
  public static boolean isLegalName(String name) {
    for (int i = 0; i < name.length(); i++) { // runs several times per record, so no pattern
      char c = name.charAt(i);
      if ((c > 'z' || !Character.isLetterOrDigit(c)) && c != '.' && c != '_' && c != '-') {
        return false;
      }
    }
    return !name.isEmpty() && name.length() <= MAX_NAME && !name.equals(".") && !name.equals("..");
  }

  /**
   * Returns the rejection for a forbidden target; empty if the target is allowed.
   *
   * @param delayTopic the topic that the record was read from, never a value from its headers
   */
  public Optional<Rejection> validate(String delayTopic, String topic) {
    if (!isLegalName(topic)) {
      return badTarget(
          topic,
          "is not a topic name. Use 1 to 249 characters from a-z, A-Z, 0-9, '.', '_' and '-'");
    }
    if (topic.startsWith(INTERNAL_PREFIX)) {
      return badTarget(
          topic, "is internal to Kafka (prefix '__'). Set delay-topic to another topic");
    }
    if (delayTopics.contains(topic)) {
      return badTarget(
          topic, "is a delay topic, which would create a loop. Set delay-topic to another topic");
    }
    if (deadLetterTopics.contains(topic)) {
      return badTarget(topic, "is a dead-letter topic. Set delay-topic to another topic");
    }
    if (eventsTopic.filter(topic::equals).isPresent() && topicTargets.containsKey(delayTopic)) {
      return badTarget(topic, "is the events topic. Set delay-topic to another topic");
    }
    if (!allowed.matches(topic)) {
      return Optional.of(notAllowed(topic));
    }
    return Optional.ofNullable(topicTargets.get(delayTopic))
        .filter(targets -> !targets.matches(topic))
        .map(targets -> notListed(delayTopic, topic, targets));
  }

  /**
   * Whether a delay topic's own allow-list admits a topic. One that this replica does not consume
   * has no list: its waiting messages were checked by the replica that read them.
   */
  public boolean isListed(String delayTopic, String topic) {
    TopicPatterns targets = topicTargets.get(delayTopic);
    return targets == null || targets.matches(topic);
  }

  /** Whether a rejection may name this topic for the dead letters of a delay topic. */
  public boolean allowsDeadLetters(String delayTopic, String topic) {
    return deadLetterTopics.contains(topic) && isListed(delayTopic, topic);
  }

  private static Rejection notListed(String delayTopic, String topic, TopicPatterns targets) {
    String detail =
        "The target %s is not allowed for the delay topic %s. Write to another delay topic, or add the target to this one's list in DELAYLINE_TOPIC_TARGETS, currently: %s."
            .formatted(PrintableText.quoted(topic), delayTopic, targets);
    return new Rejection(RejectReason.TARGET_NOT_ALLOWED, detail + targets.regexHint(topic));
  }

  private Rejection notAllowed(String topic) {
    String detail =
        "The target %s is outside the configured allow-list. Use another topic or add it to DELAYLINE_TARGETS_ALLOWED, currently: %s."
            .formatted(PrintableText.quoted(topic), allowed);
    return new Rejection(RejectReason.TARGET_NOT_ALLOWED, detail + allowed.regexHint(topic));
  }

  private static Optional<Rejection> badTarget(String topic, String problem) {
    String detail = "The target %s %s.".formatted(PrintableText.quoted(topic), problem);
    return Optional.of(new Rejection(RejectReason.BAD_TARGET, detail));
  }
}
