package io.delayline.ops.find;

import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;

/** A reason why the result of a search may be incomplete. Its JSON form is its text. */
@JsonSerialize(using = ToStringSerializer.class)
public record FindWarning(Kind kind, String text) {
  /** What the later steps of a search need to know of a warning. */
  public enum Kind {
    /** Kafka is unavailable, so no further step tries it. */
    NO_KAFKA,
    /** The target topic does not exist, which explains why a message is absent. */
    MISSING_TARGET,
    OTHER
  }

  static FindWarning of(String text) {
    return new FindWarning(Kind.OTHER, text);
  }

  static FindWarning noKafka(RuntimeException cause) {
    return new FindWarning(
        Kind.NO_KAFKA, "Topics and replicas were not checked: " + cause.getMessage());
  }

  static FindWarning unchecked(String source, RuntimeException cause) {
    return of("Could not check " + source + ": " + cause.getMessage());
  }

  static FindWarning missingTarget(String topic) {
    return new FindWarning(Kind.MISSING_TARGET, "Topic " + topic + " does not exist.");
  }

  @Override
  public String toString() {
    return text;
  }
}
