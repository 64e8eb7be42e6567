package io.delayline.feature.tier;

import io.delayline.model.SendOutcome;

/** The drain's claim on an SQS message that holds slice references. */
public interface SliceReferenceLease {
  /** Marks the message as in progress. Returns false if the lease has been given up. */
  boolean begin();

  /** Whether the message is certainly still invisible to other replicas. */
  boolean isHeld();

  /** Whether any replica may have worked on the message before. */
  boolean isPossibleDuplicate();

  /** Deletes the message if the outcome is acknowledged, and otherwise releases it for a retry. */
  void complete(SendOutcome outcome);
}
