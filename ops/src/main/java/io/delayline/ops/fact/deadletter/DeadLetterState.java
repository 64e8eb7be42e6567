package io.delayline.ops.fact.deadletter;

/** What has been done with a dead letter. */
public enum DeadLetterState {
  OPEN,
  RESENT,
  DISMISSED,

  /** The scan for its markers was incomplete, or its topic is not known as a dead-letter topic. */
  UNKNOWN
}
