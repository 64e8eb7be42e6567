package io.delayline.feature.purge;

/**
 * The port for the purge rules. Both methods throw {@link
 * io.delayline.model.ServiceUnavailableException} if the call fails.
 */
public interface PurgeStore {
  /** The partition key of the item that holds the rules. IAM policies name it. */
  String PARTITION_KEY = "purges";

  /**
   * Reads the rules with strong consistency.
   *
   * @throws InvalidPurgeRulesException if they are malformed or of a newer format
   */
  PurgeRules read();

  /**
   * Stores the rules if the stored revision is the one before theirs, and otherwise returns false.
   * A write that threw may still have been applied.
   */
  boolean replace(PurgeRules next);
}
