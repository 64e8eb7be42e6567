package io.delayline.feature.installation;

/**
 * Something that is wrong with a delay topic, a dead-letter topic or the events topic. {@link
 * TopicCheck} decides whether a replica starts with it.
 *
 * @param message names the cause and the fix
 */
public record TopicFault(Kind kind, String topic, String message) {
  public enum Kind {
    /** A delay topic does not exist. */
    MISSING_DELAY_TOPIC,
    /** A delay topic has a config with which messages can arrive early or be lost. */
    UNSAFE_DELAY_TOPIC,
    /** A delay topic may not be described. */
    DENIED_DELAY_TOPIC,
    /** A delay topic accepts records that the relay's producers cannot send. */
    OVERSIZED_DELAY_TOPIC,
    MISSING_DEAD_LETTER_TOPIC,
    /** Kafka gives this answer for a topic that was deleted together with its ACLs, too. */
    DENIED_DEAD_LETTER_TOPIC,
    /** A dead-letter topic rejects the largest records of a delay topic. */
    UNDERSIZED_DEAD_LETTER_TOPIC,
    /** The events topic does not exist, or may not be described. */
    UNAVAILABLE_EVENTS_TOPIC
  }

  boolean isDenial() {
    return kind == Kind.DENIED_DELAY_TOPIC || kind == Kind.DENIED_DEAD_LETTER_TOPIC;
  }
}
